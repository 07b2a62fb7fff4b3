package io.echofield.swarmkit.feature.collect;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.setting.SettingValues;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;

/** Starts and stops a node's sources and its receiver, and hands notes to them. Thread-safe. */
final class CollectService implements AutoCloseable {
  /**
   * Maximum number of queued notes. Further notes are dropped, and sources resend their reports.
   */
  private static final int NOTES_MAX = 1_024;

  private final CollectEnvironment environment;
  private final Carriers carriers;
  private final Worker timer = new Worker("collect", this::run);
  private final Queue<SignedNote> notes = new LinkedBlockingQueue<>(NOTES_MAX);
  private final Map<String, RunningSource> runnerByName = new ConcurrentSkipListMap<>();
  private final SourceLog log = new SourceLog();
  private volatile Optional<ReceiverRunner> receiver = Optional.empty();
  private volatile Optional<Situation> situation = Optional.empty();
  private volatile boolean started;

  private final RetiredSources retired;

  @GuardedBy("this")
  private Optional<Situation> applied = Optional.empty();

  @GuardedBy("this")
  private boolean closed;

  @GuardedBy("this")
  private Optional<PublisherRunner> publisher = Optional.empty();

  /**
   * The node state that determines which sources run, and whether the receiver runs.
   *
   * @param base the contact with the base; empty while the base is unreachable
   */
  record Situation(
      SettingValues settings, int rosterItems, boolean isBase, Optional<BaseContact> base) {}

  private record SignedNote(Author author, Bytes bytes) {}

  CollectService(CollectEnvironment environment, Carriers carriers) {
    this.carriers = carriers;
    this.environment = environment;
    this.retired = new RetiredSources(environment);
  }

  /**
   * Schedules an update of the sources and the receiver if the node state has changed. Never
   * blocks.
   */
  void update(Situation now) {
    if (!situation.equals(Optional.of(now))) {
      situation = Optional.of(now);
      timer.schedule(0);
    }
  }

  /** Queues an unverified note. Never blocks. */
  void onNote(Author author, Bytes signed) {
    if (notes.offer(new SignedNote(author, signed))) {
      timer.schedule(0);
    }
  }

  /** Returns the state of each source of this node, in the order of their names. Never blocks. */
  Map<SourceSetting, KnownSource> ownSources() {
    Map<SourceSetting, KnownSource> states = new LinkedHashMap<>();
    runnerByName.values().forEach(runner -> states.put(runner.source(), runner.status()));
    return states;
  }

  /** Returns the sources that report to this node. Never blocks. */
  List<KnownSource> receivedSources() {
    return receiver.map(ReceiverRunner::sources).orElse(List.of());
  }

  <T> Optional<T> runner(String source, Class<T> kind) {
    return Optional.ofNullable(runnerByName.get(source)).filter(kind::isInstance).map(kind::cast);
  }

  <T> List<T> runners(Class<T> kind) {
    return runnerByName.values().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /**
   * Returns the publisher of messages, and starts it if necessary; empty unless the receiver runs.
   */
  synchronized Optional<PublisherRunner> publisher() {
    if (publisher.isEmpty() && !closed) {
      publisher = receiver.map(owner -> new PublisherRunner(environment, owner));
      publisher.ifPresent(runner -> runner.thread().start());
    }
    return publisher;
  }

  Optional<ReceiverRunner> receiver() {
    return receiver;
  }

  /** Returns what carriers can take from this node. Never blocks. */
  List<Shipment> shipments(Optional<Author> base) {
    List<Shipment> all = new ArrayList<>();
    if (base.isPresent()) {
      runners(SourceRunner.class)
          .forEach(runner -> all.add(new SourceShipment(runner, base.get())));
      all.addAll(retired.shipments(base.get()));
    }
    receiver.ifPresent(runner -> all.addAll(runner.receipts()));
    return all;
  }

  boolean hasStarted() {
    return started;
  }

  SourceLog log() {
    return log;
  }

  private synchronized void run() throws IOException {
    Optional<Situation> now = situation;
    if (closed || now.isEmpty()) {
      return;
    }
    if (!now.equals(applied)) {
      boolean sourcesReady = adaptSources(now.get().settings().get(CollectModule.SOURCES));
      boolean receiverReady = adaptReceiver(now.get().isBase()) && stopOutdatedPublisher();
      applied = sourcesReady && receiverReady ? now : Optional.empty();
      if (applied.isEmpty()) {
        timer.schedule(WorkerThread.RETRY_MILLIS);
      }
      retired.findAllExcept(runnerByName.keySet());
      started = true;
      carriers.wake();
    }
    while (!notes.isEmpty()) {
      SignedNote signed = notes.remove();
      Optional<CollectEnvironment.Verified> note =
          environment.verify(signed.author(), signed.bytes());
      if (note.isPresent()) {
        dispatch(note.get());
      }
    }
    if (now.get().base().isPresent()) {
      retired.report(now.get().base().get()).ifPresent(timer::schedule);
    }
  }

  /**
   * Starts and stops sources to match the settings. Returns false while a changed source's old
   * thread is still running, which delays its replacement.
   */
  private boolean adaptSources(List<SourceSetting> wanted) {
    runnerByName
        .values()
        .removeIf(
            runner ->
                (!wanted.contains(runner.source()) || runner.thread().isStopping())
                    && runner.thread().stop());
    for (SourceSetting source : wanted) {
      if (!runnerByName.containsKey(source.name())) {
        RunningSource runner =
            source instanceof TopicSource topics
                ? new TopicRunner(topics, environment, () -> situation.orElseThrow())
                : new SourceRunner(
                    (CollectSource) source, environment, () -> situation.flatMap(Situation::base));
        runnerByName.put(source.name(), runner);
        runner.thread().start();
      }
    }
    runnerByName.values().forEach(runner -> runner.thread().wake(0));
    return runnerByName.values().stream().noneMatch(runner -> runner.thread().isStopping());
  }

  /**
   * Starts or stops the receiver as needed. Returns false while an outdated receiver's thread is
   * still running.
   */
  private boolean adaptReceiver(boolean isBase) {
    if (receiver.isPresent()) {
      ReceiverRunner running = receiver.get();
      if (!isBase
          || running.thread().isStopping()
          || !running.folder().equals(environment.collectedFolder())) {
        if (!running.thread().stop()) {
          return false;
        }
        receiver = Optional.empty();
      }
    }
    if (isBase && receiver.isEmpty()) {
      receiver = Optional.of(new ReceiverRunner(environment));
      receiver.get().thread().start();
    }
    receiver.ifPresent(ReceiverRunner::onRosterChange);
    return true;
  }

  /**
   * Stops a publisher whose settings have changed. Returns false while its thread is still running.
   */
  @GuardedBy("this")
  private boolean stopOutdatedPublisher() {
    if (publisher.isPresent() && !publisher.get().isCurrent(environment.collectedBroker())) {
      if (!publisher.get().thread().stop()) {
        return false;
      }
      publisher = Optional.empty();
    }
    return true;
  }

  @GuardedBy("this")
  private void dispatch(CollectEnvironment.Verified verified) throws IOException {
    CollectNote note = verified.note();
    if (note.getReport().getSummary().hasMessages()) {
      publisher().ifPresent(runner -> runner.onReport(verified));
    } else if (note.hasReport()) {
      receiver.ifPresent(runner -> runner.onReport(verified));
    } else if (verified.author().hasAuthority()) {
      Optional.ofNullable(runnerByName.get(note.getSource()))
          .ifPresent(runner -> runner.onReceipt(verified));
      retired.onReceipt(note);
    }
  }

  @Override
  public void close() {
    timer.close();
    synchronized (this) {
      closed = true;
      runnerByName.values().forEach(runner -> runner.thread().stop());
      publisher.ifPresent(runner -> runner.thread().stop());
      receiver.ifPresent(runner -> runner.thread().stop());
    }
  }
}
