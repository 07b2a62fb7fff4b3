package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.link.LinkThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Runs the base's side for messages, on a thread of its own, so that neither a slow broker holds up
 * files, nor large files hold up messages.
 */
final class PublisherRunner {
  /**
   * Maximum number of queued reports. Further reports are dropped, and their sources resend them.
   */
  private static final int REPORTS_MAX = 1_024;

  private static final long CALL_MILLIS_MAX = 600_000;
  private static final long TIDY_MILLIS = 60_000;
  private static final long IDLE_MILLIS = 86_400_000;

  private final ReceiverRunner registryOwner;
  private final Optional<LinkName> link;
  private final FileTree tree;
  private final BrokerOutlet outlet;
  private final MessageSink receiver;
  private final CarriedBatches carried;
  private final WorkerThread thread =
      new WorkerThread("collect-publisher", this::step, this::cleanUp);
  private final CallQueue<CarriedBatches> calls =
      new CallQueue<>(thread, CALL_MILLIS_MAX, "the broker for collected messages does not answer");
  private final Queue<CollectEnvironment.Verified> reports = new LinkedBlockingQueue<>(REPORTS_MAX);
  private final Queue<Runnable> downloads = new ConcurrentLinkedQueue<>();

  PublisherRunner(CollectEnvironment environment, ReceiverRunner registryOwner) {
    this.registryOwner = registryOwner;
    this.link = environment.collectedBroker();
    this.tree = RealFileTree.creating(environment.positionsFolder());
    this.outlet = new BrokerOutlet(environment, link);
    SourceRegistry registry = registryOwner.registry();
    BatchPublishers publishers =
        new BatchPublishers(tree, outlet, registry, LinkThread::monoMillis);
    this.receiver =
        new MessageSink(
            tree,
            publishers,
            registry,
            environment.transport(),
            environment,
            this::onDownloaded,
            LinkThread::monoMillis);
    this.carried = new CarriedBatches(publishers, registry);
  }

  WorkerThread thread() {
    return thread;
  }

  /** Whether this runner can continue with this value of {@code collected.broker}. */
  boolean isCurrent(Optional<LinkName> broker) {
    return link.equals(broker) && !thread.isStopping() && !registryOwner.thread().isStopping();
  }

  /** Queues a report. Never blocks. */
  void onReport(CollectEnvironment.Verified report) {
    if (reports.offer(report)) {
      thread.wake(0);
    }
  }

  private void onDownloaded(Runnable work) {
    downloads.add(work);
    thread.wake(0);
  }

  /** Runs work for a carrier on this thread, and waits for it. */
  <R> R carry(CallQueue.Work<CarriedBatches, R> call) throws IOException {
    return calls.call(call);
  }

  private long step() {
    try (tree) {
      for (int left = reports.size(); left > 0; left--) {
        CollectEnvironment.Verified report = reports.remove();
        receiver.onReport(report.author().author(), report.author().name(), report.note());
      }
      // Publish only one large batch, so that new messages do not wait for other stations'
      // backlogs.
      Optional.ofNullable(downloads.poll()).ifPresent(Runnable::run);
      calls.runAll(carried);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // That thread saves the registry.
    registryOwner.thread().wake(MessageSpool.SYNC_MILLIS);
    if (!downloads.isEmpty()) {
      return 0;
    }
    return receiver.stopAbandoned() ? TIDY_MILLIS : IDLE_MILLIS;
  }

  private void cleanUp() {
    receiver.close();
    calls.failAll(new IOException("collect is stopping"));
    outlet.close();
  }
}
