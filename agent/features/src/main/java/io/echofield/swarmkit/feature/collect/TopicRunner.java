package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.MessageCounts;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Runs one source of messages on the real disk and broker, on a thread of its own. */
final class TopicRunner implements RunningSource {
  /** How often an idle source checks its time limits. */
  private static final long CHECK_MILLIS = 10_000;

  private static final long HUNG_MILLIS = 300_000;

  /**
   * Maximum number of queued receipts. Further receipts are dropped, and the report is repeated.
   */
  private static final int RECEIPTS_MAX = 16;

  private static final long CALL_MILLIS_MAX = 10_000;

  private final TopicSource source;
  private final CollectEnvironment environment;
  private final Supplier<CollectService.Situation> situation;
  private final FileTree tree;
  private final WorkerThread thread;
  private final CallQueue<CarriedSpool> calls;
  private final Queue<CollectEnvironment.Verified> receipts =
      new ArrayBlockingQueue<>(RECEIPTS_MAX);

  // Read by other threads.
  private volatile SourceSummary summary =
      SourceSummary.newBuilder().setMessages(MessageCounts.getDefaultInstance()).build();
  private volatile long lastArrivalMillis;
  private volatile long lastStepMillis = LinkThread.monoMillis();

  // Confined to the source's thread.
  private Optional<Session> session = Optional.empty();
  private long retryMillis = Long.MIN_VALUE;

  private record Session(
      MessageSpool spool, TopicSubscription subscription, MessageSource sender) {}

  TopicRunner(
      TopicSource source,
      CollectEnvironment environment,
      Supplier<CollectService.Situation> situation) {
    this.source = source;
    this.environment = environment;
    this.situation = situation;
    this.tree = RealFileTree.creating(environment.stateFolder().resolve(source.name()));
    this.thread = new WorkerThread("collect-" + source.name(), this::step, this::close);
    this.calls =
        new CallQueue<>(thread, CALL_MILLIS_MAX, "still reading the spool of " + source.name());
  }

  @Override
  public TopicSource source() {
    return source;
  }

  @Override
  public WorkerThread thread() {
    return thread;
  }

  @Override
  public void onReceipt(CollectEnvironment.Verified receipt) {
    if (receipt.note().hasBatchReceipt() && receipts.offer(receipt)) {
      thread.wake(0);
    }
  }

  @Override
  public KnownSource status() {
    long stalled = LinkThread.monoMillis() - lastStepMillis;
    return KnownSource.newBuilder()
        .setSource(source.name())
        .setLastArrival(lastArrivalMillis)
        .setSummary(
            stalled < HUNG_MILLIS
                ? summary
                : summaryWith(
                    SourceFaults.of(
                        SourceFault.Kind.HUNG, stalled / 1_000, tree.locate("").toString())))
        .build();
  }

  private SourceSummary summaryWith(SourceFault fault) {
    return summary.toBuilder().clearFaults().addFaults(fault).build();
  }

  /** Runs work for a carrier on the source's thread, and waits for it. */
  <R> R carry(CallQueue.Work<CarriedSpool, R> call) throws IOException {
    return calls.call(call);
  }

  private long step() {
    lastStepMillis = LinkThread.monoMillis();
    if (lastStepMillis < retryMillis) {
      return retryMillis - lastStepMillis;
    }
    try {
      if (session.isEmpty()) {
        session = Optional.of(open());
      }
      return work(session.get());
    } catch (IOException e) {
      summary = summaryWith(SourceFaults.notRecorded(tree, e));
      calls.failAll(e);
      if (!thread.isStopping()) {
        close();
      }
      retryMillis = lastStepMillis + WorkerThread.RETRY_MILLIS;
      return WorkerThread.RETRY_MILLIS;
    }
  }

  private Session open() throws IOException {
    tree.delete(RetiredSources.MARKER);
    RandomGenerator random = new SecureRandom();
    MessageSpool spool =
        new MessageSpool(tree, source.spoolBytes(), LinkThread::monoMillis, random);
    return new Session(
        spool,
        new TopicSubscription(source, environment, tree, spool, () -> thread.wake(0)),
        new MessageSource(source, spool, environment.transport(), environment, random));
  }

  private long work(Session open) throws IOException {
    MessageSource sender = open.sender();
    CollectService.Situation now = situation.get();
    sender.update(now.base(), open.subscription().step());
    while (!receipts.isEmpty()) {
      CollectEnvironment.Verified receipt = receipts.remove();
      sender.onReceipt(receipt.author().author(), receipt.note());
    }
    calls.runAll(new CarriedSpool(open.spool(), sender));
    if (sender.pollArrival()) {
      lastArrivalMillis = System.currentTimeMillis();
    }
    long pauseMillis = Math.min(sender.step(), open.spool().syncIfDue());
    summary = sender.summary();
    return Math.min(pauseMillis, CHECK_MILLIS);
  }

  private void close() {
    Optional<Session> ended = session;
    session = Optional.empty();
    try (tree) {
      if (ended.isPresent()) {
        ended.get().sender().close();
        try (MessageSpool spool = ended.get().spool()) {
          spool.sync();
          ended.get().subscription().finish();
        } finally {
          ended.get().subscription().close();
        }
      }
    } catch (IOException e) {
      // The next start performs crash recovery.
    }
  }
}
