package io.echofield.swarmkit.feature.collect;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.VerifiedNote;
import io.echofield.swarmkit.data.delivery.base.SinkRunner;
import io.echofield.swarmkit.data.delivery.station.BaseContact;
import io.echofield.swarmkit.data.delivery.station.RetiredSources;
import io.echofield.swarmkit.data.delivery.station.RunningSource;
import io.echofield.swarmkit.data.delivery.station.SourceRunner;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.collect.home.Holdings;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.collect.status.SourceLog;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.setting.SettingValues;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;

/** Starts and stops a node's sources and its sinks, and hands notes to them. Thread-safe. */
final class CollectService implements AutoCloseable {
  /**
   * Maximum number of queued notes. Further notes are dropped, and sources resend their reports.
   */
  private static final int NOTES_MAX = 1_024;

  private final CollectEnvironment environment;
  private final Carriers carriers;
  private final Worker timer = new Worker("collect", this::run);
  private final Queue<SignedNote> notes = new LinkedBlockingQueue<>(NOTES_MAX);
  private final Map<SourceSetting, SourceRunner> runners =
      new ConcurrentSkipListMap<>(Comparator.comparing(SourceSetting::name));
  private final SourceLog log = new SourceLog();
  private volatile Optional<BaseSinks> sinks = Optional.empty();
  private volatile Optional<Situation> situation = Optional.empty();
  private volatile boolean started;

  private final RetiredSources retired;
  private final RemovedStations removedStations;
  private final Holdings holdings;

  @GuardedBy("this")
  private Optional<Situation> applied = Optional.empty();

  @GuardedBy("this")
  private boolean closed;

  /**
   * The node state that determines which sources run, and whether the sinks run.
   *
   * @param base the contact with the base; empty while the base is unreachable
   */
  record Situation(
      SettingValues settings,
      boolean hasSharedSettings,
      boolean acceptsSharedTopics,
      int rosterRevision,
      boolean isBase,
      Optional<BaseContact> base) {}

  private record SignedNote(Author author, Bytes bytes) {}

  CollectService(CollectEnvironment environment, Carriers carriers) {
    this.carriers = carriers;
    this.environment = environment;
    this.removedStations = new RemovedStations(environment.settings());
    this.holdings = new Holdings(environment::collectedTree, environment::arrivalLogs);
    this.retired = new RetiredSources(environment::stateOf, environment, LinkThread::monoMillis);
  }

  /** Schedules an update of the sources and sinks if the node state has changed. Never blocks. */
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
    runners.forEach((source, runner) -> states.put(source, runner.status()));
    return states;
  }

  /** Returns the sources that report to this node. Never blocks. */
  List<KnownSource> receivedSources() {
    return sinks.map(running -> running.registry().all()).orElse(List.of());
  }

  List<RunningSource> sources() {
    return List.copyOf(runners.values());
  }

  List<Shipment> retirements(Author base) {
    return retired.shipments(base);
  }

  /** Returns a sink, and starts it if necessary; empty unless this node is a base. */
  synchronized Optional<SinkRunner> sink(SourceKind kind) {
    return closed ? Optional.empty() : sinks.map(running -> running.of(kind));
  }

  Optional<SourceRunner> runner(String name) {
    return runners.values().stream().filter(one -> one.options().name().equals(name)).findFirst();
  }

  boolean hasStarted() {
    return started;
  }

  RemovedStations removedStations() {
    return removedStations;
  }

  /** Schedules an update although the node state is the same. */
  synchronized void applyAgain() {
    applied = Optional.empty();
    timer.schedule(0);
  }

  Holdings holdings() {
    return holdings;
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
      List<SourceSetting> wanted =
          WantedSources.of(now.get(), environment.sourcesWithState(), environment::stateOf);
      boolean sourcesReady = adaptSources(wanted);
      boolean sinksReady = adaptSinks(now.get().isBase());
      applied = sourcesReady && sinksReady ? now : Optional.empty();
      if (applied.isEmpty()) {
        timer.schedule(Worker.RETRY_MILLIS);
      }
      retired.setInactive(
          environment.sourcesWithState().stream().filter(name -> runner(name).isEmpty()).toList(),
          RemovedSourceReader.beside(wanted));
      started = true;
      carriers.wake();
    }
    while (!notes.isEmpty()) {
      SignedNote signed = notes.remove();
      Optional<VerifiedNote> note = environment.verify(signed.author(), signed.bytes());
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
    boolean stopped =
        Worker.stopOutdated(runners, SourceRunner::worker, source -> !wanted.contains(source));
    for (SourceSetting source : wanted) {
      if (runner(source.name()).isEmpty()) {
        runners.put(
            source,
            environment.newRunner(
                source,
                () -> situation.flatMap(Situation::base),
                () -> timer.execute(this::applyAgain)));
      }
    }
    runners.values().forEach(runner -> runner.worker().schedule(0));
    return stopped;
  }

  /** Like {@link #adaptSources}, for the sinks. */
  private boolean adaptSinks(boolean isBase) {
    if (sinks.isPresent() && (!isBase || sinks.get().isStopping())) {
      if (!sinks.get().stop()) {
        return false;
      }
      sinks = Optional.empty();
    }
    if (isBase && sinks.isEmpty()) {
      sinks = Optional.of(new BaseSinks(environment));
    }
    return sinks.map(running -> running.adapt(removedStations.discarded())).orElse(true);
  }

  @GuardedBy("this")
  private void dispatch(VerifiedNote verified) throws IOException {
    CollectNote note = verified.note();
    if (note.hasReport()) {
      sink(SourceKind.of(note.getReport())).ifPresent(runner -> runner.onReport(verified));
    } else if (verified.author().hasAuthority()) {
      runner(note.getSource()).ifPresent(runner -> runner.onReceipt(verified));
      retired.onReceipt(note);
    }
  }

  @Override
  public void close() {
    timer.close();
    holdings.close();
    synchronized (this) {
      closed = true;
      runners.values().forEach(runner -> runner.worker().stop());
      sinks.ifPresent(BaseSinks::stop);
    }
  }
}
