package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Turn;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Scoring;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.context.IncarnationDetector;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.core.node.peer.PeerClocks;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.core.sync.engine.Announcements.HealthNews;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Starts this node's health checks, publishes the report, and applies the rules to it.
 *
 * <p>A read-only store adds a critical reading immediately. No action starts then, since none could
 * be recorded; rules whose conditions still hold start theirs afterwards.
 */
final class HealthReporter {
  /** Maximum age of a health report that is used to compare clocks. */
  private static final long FRESH_SECONDS = 5;

  /** Longest time until the next cycle while an action's effect is checked. */
  private static final long VERIFY_LOOK_MILLIS = 2_000;

  /** Tolerance when comparing the end times of two pauses, which are reported in whole minutes. */
  private static final long PAUSE_MILLIS = 90_000;

  /**
   * Delay between a ledger change and the update of the health documents, because changes come in
   * bursts.
   */
  private static final long LEDGER_MILLIS = 25_000;

  /** Delay before the health documents are updated again if the ledger statistics were outdated. */
  private static final long LEDGER_AGAIN_MILLIS = 5_000;

  /** Name of the reading for the number of links that are up. */
  static final String LINKS_UP = "links_up";

  // Set at construction.
  private final LedgerNumbers numbers;
  private final LedgerWriter writer;
  private final NodeContext node;
  private final RepairRecorder repairs;

  // In-memory state.
  private Optional<HealthReport> report = Optional.empty();
  private Findings found = Findings.of(List.of());
  private List<String> faults = List.of();
  private final PeerClocks clocks = new PeerClocks();
  private boolean checking;
  private boolean hasChecked;
  private boolean clockWasSet;
  private boolean complete = true;
  private long begunMono;
  private long dueMono;
  private final SortedMap<LinkName, Published> published = new TreeMap<>();
  private final SortedMap<LinkName, OwnDocumentRepair> replaced = new TreeMap<>();
  private long ledgerChangedMono;
  private long ledgerDueMono = Long.MAX_VALUE;

  /** The last health document on a link. */
  private record Published(HealthReport report, long atMono) {}

  HealthReporter(NodeContext node, LedgerWriter writer, RepairRecorder repairs) {
    this.node = node;
    this.numbers = new LedgerNumbers(node.ledger);
    this.writer = writer;
    this.repairs = repairs;
  }

  /** Returns the newest report; empty before the first cycle has ended. */
  Optional<HealthReport> report() {
    return report;
  }

  /** Returns what the checks found in the newest cycle, with reasons and details. */
  Findings found() {
    return found;
  }

  /**
   * Schedules a health report after this node's clock was set, so that peers can clear their clock
   * warnings.
   */
  void clockSet() {
    clocks.clockSet();
    clockWasSet = true;
    checkSoon(node.now);
  }

  /** Returns the checks that failed to run in the newest cycle, one line each. */
  List<String> faults() {
    return faults;
  }

  /**
   * Returns the newest report with current ledger statistics, so that peers notice equal ledgers
   * soon.
   */
  Optional<HealthReport> current(Now now) {
    if (report.isPresent() && numbers.look(now.monoMillis())) {
      report = report.map(this::fresh);
    }
    return report;
  }

  /** Notes that a peer holds the same task states now, whatever it reported last. */
  void agreed(Author author) {
    current(node.now).ifPresent(own -> node.board.agreed(author, own));
  }

  /**
   * Handles a peer's health report. A report delayed by a feed is still used for the repair turn,
   * but not to compare clocks.
   */
  void heard(Author author, HealthReport theirs, long ageSeconds) {
    repairs.guard().heard(author, theirs, node.now.monoMillis() - 1_000 * ageSeconds);
    if (ageSeconds < FRESH_SECONDS) {
      compareClocks(author, theirs);
    }
  }

  /**
   * Uses retained beacons and beacons without a report to compare clocks. After this node restarts,
   * idle peers send no new report for minutes.
   */
  void beacon(Author author, Optional<HealthReport> theirs, boolean live) {
    if (!live) {
      theirs.ifPresent(old -> clocks.retained(author, old, node.now));
    } else if (theirs.isEmpty()) {
      clocks.confirmed(author, node.now).ifPresent(recent -> compareClocks(author, recent));
    }
  }

  private void compareClocks(Author author, HealthReport theirs) {
    if (clocks.heard(author, theirs, node.now)) {
      checkSoon(node.now);
    }
  }

  private HealthReport fresh(HealthReport old) {
    return new HealthReport(
        old.state(),
        old.score(),
        old.time(),
        old.readings(),
        old.uptimeSeconds(),
        node.engine.pending(),
        numbers.openTasks(),
        numbers.hashPrefix(),
        old.peers(),
        old.confidential());
  }

  /** Whether at least one health cycle has finished. */
  boolean hasChecked() {
    return hasChecked;
  }

  /** Whether a health check is running, including one that has outlasted its cycle. */
  boolean checking() {
    return checking || !complete;
  }

  /** Returns when the next health cycle is due; {@link Long#MAX_VALUE} while one is running. */
  long dueMono() {
    if (checking) {
      return Long.MAX_VALUE;
    }
    return repairs.guard().wantsLook() ? begunMono : dueMono;
  }

  /** Returns when {@link #pump} has something to do. */
  long wakeMono(Now now) {
    long wake = Math.min(dueMono(), ledgerDueMono);
    for (OwnDocumentRepair repair : replaced.values()) {
      wake = Math.min(wake, repair.dueMono());
    }
    return numbers.isFolding() ? now.monoMillis() : wake;
  }

  void checkSoon(Now now) {
    dueMono = Math.min(dueMono, now.monoMillis());
  }

  /** Starts a health cycle and republishes health documents when they are due. */
  void pump(Now now, boolean tick) {
    if (tick) {
      numbers.foldNext();
    }
    followLedger(now);
    replaced.forEach(
        (link, repair) -> {
          if (now.monoMillis() >= repair.dueMono()) {
            publish(link, report, now.monoMillis());
          }
        });
    if (now.monoMillis() >= dueMono()) {
      checking = true;
      begunMono = now.monoMillis();
      dueMono = now.monoMillis() + node.settings.healthMillis();
      node.out.job(new Job.RunChecks());
    }
  }

  /** Republishes health documents whose ledger hash is outdated, on links where that is cheap. */
  private void followLedger(Now now) {
    long mono = now.monoMillis();
    long changedMono = mono - node.engine.quietMillis(mono);
    if (changedMono != ledgerChangedMono) {
      ledgerChangedMono = changedMono;
      ledgerDueMono = Math.min(ledgerDueMono, mono + LEDGER_MILLIS);
    }
    if (mono >= ledgerDueMono) {
      current(now).ifPresent(newest -> publishLedger(newest, mono));
      ledgerDueMono = Long.MAX_VALUE;
      awaitNumbers(mono);
    }
  }

  private void awaitNumbers(long nowMono) {
    if (report.isPresent() && ledgerDueMono == Long.MAX_VALUE && !numbers.isCurrent()) {
      ledgerDueMono = nowMono + LEDGER_AGAIN_MILLIS;
    }
  }

  private void publishLedger(HealthReport newest, long nowMono) {
    for (LinkView link : node.engine.views()) {
      Published last = published.get(link.name());
      boolean same = last != null && last.report().ledgerPrefix() == newest.ledgerPrefix();
      if (link.up() && !same && node.engine.reach().documentsFollowLedger(link.name())) {
        publish(link.name(), Optional.of(newest), nowMono);
      }
    }
  }

  /** Applies the rules and publishes the new health after a cycle or a late check ended. */
  void checked(Event.CheckFinished checked, long uptimeSeconds) {
    checking &= checked.late();
    complete = checked.complete();
    hasChecked = true;
    faults = checked.faults();
    Findings own = clocks.found(checked.now());
    found = checked.findings().and(own);
    if (node.mode.writable()) {
      own = own.and(Findings.of(ownReadings()));
      repairs.observe(
          checked.findings().and(own),
          checked.late() ? checked.fresh() : checked.fresh().and(own),
          checked.late(),
          checked.late() ? checked.begunMono() : begunMono,
          writer,
          checked.now());
    }
    if (repairs.healer().verifies()) {
      dueMono = Math.min(dueMono, checked.now().monoMillis() + VERIFY_LOOK_MILLIS);
    }
    report(uptimeSeconds, checked.now());
    writer.runner().waiting().lookAgain();
  }

  /**
   * Takes over the report of the instance that this one replaces, until the next health cycle ends.
   */
  void resume(HealthReporter earlier) {
    report = earlier.report;
    found = earlier.found;
    faults = earlier.faults;
  }

  /** Publishes a new report with the last measurements. */
  void report(long uptimeSeconds, Now now) {
    numbers.look(now.monoMillis());
    HealthReport newer = make(readings(now), uptimeSeconds, now.wallMillis());
    HealthNews news = report.map(before -> news(before, newer)).orElse(HealthNews.STATE);
    if (clockWasSet && news == HealthNews.NONE) {
      news = HealthNews.READING;
    }
    clockWasSet = false;
    report = Optional.of(newer);
    publish(report, now.monoMillis());
    awaitNumbers(now.monoMillis());
    node.engine.announce().healthReported(news, now.monoMillis());
  }

  private static HealthNews news(HealthReport before, HealthReport after) {
    if (Turn.of(before) != Turn.of(after)) {
      return HealthNews.TURN;
    } else if (isCritical(before) != isCritical(after) || !samePause(before, after)) {
      return HealthNews.STATE;
    } else if (before.state() != after.state()) {
      return HealthNews.DEGRADED;
    }
    return before.troubles().equals(after.troubles()) ? HealthNews.NONE : HealthNews.READING;
  }

  private static boolean isCritical(HealthReport report) {
    return report.state() == HealthState.CRITICAL;
  }

  private static boolean samePause(HealthReport before, HealthReport after) {
    OptionalLong end = after.pauseEndMillis();
    OptionalLong last = before.pauseEndMillis();
    return end.isPresent() == last.isPresent()
        && Math.abs(end.orElse(0) - last.orElse(0)) <= PAUSE_MILLIS;
  }

  private List<Reading> readings(Now now) {
    List<Reading> readings = new ArrayList<>(found.readings());
    readings.addAll(ownReadings());
    readings.addAll(new DueRepairs(node, repairs).readings(readings, now));
    readings.addAll(repairs.readings(now));
    return readings;
  }

  /** Returns the node's internal readings, which do not come from a health check. */
  private List<Reading> ownReadings() {
    List<Reading> readings = new ArrayList<>(links());
    readings.addAll(node.limits.readings());
    if (node.incarnations.elsewhere(node.now)) {
      readings.add(IncarnationDetector.DUPLICATE);
    }
    node.mode
        .readOnly()
        .map(why -> new Reading(why.cause().reading(), 1_000, HealthState.CRITICAL))
        .ifPresent(readings::add);
    return readings;
  }

  /**
   * Publishes the health document on every link where it is due. An empty report means that the
   * node is offline, and is published on every link that is up.
   */
  void publish(Optional<HealthReport> shown, long nowMono) {
    for (LinkView link : node.engine.views()) {
      if (link.up() && shown.map(newest -> isDue(link.name(), newest, nowMono)).orElse(true)) {
        publish(link.name(), shown, nowMono);
      }
    }
  }

  private boolean isDue(LinkName link, HealthReport newest, long nowMono) {
    Published last = published.get(link);
    return last == null
        || nowMono - last.atMono()
            >= node.engine
                .reach()
                .documentMillis(link, news(last.report(), newest) != HealthNews.NONE);
  }

  private void publish(LinkName link, Optional<HealthReport> shown, long nowMono) {
    node.out.send(new Send.OfHealth(link, node.engine.session(), shown));
    shown.ifPresent(newest -> published.put(link, new Published(newest, nowMono)));
    Optional.ofNullable(replaced.get(link)).ifPresent(OwnDocumentRepair::published);
  }

  /** Handles a message on this node's own health topic. {@link #linkUp} replaces a retained one. */
  void seen(Event.NodeShown shown) {
    Published last = published.get(shown.link());
    if (last != null && !shown.retained() && shown.document().isPresent()) {
      replaced
          .computeIfAbsent(shown.link(), link -> new OwnDocumentRepair())
          .seen(shown.document().get(), last.report(), shown.now().monoMillis());
    }
  }

  void linkDown(LinkName link) {
    replaced.remove(link);
  }

  /** Publishes the newest report on a link that came up. */
  void linkUp(LinkName link, long nowMono) {
    report.ifPresent(newest -> publish(link, report, nowMono));
  }

  /**
   * Returns how many links there are and how many are up. These readings are always OK, because a
   * node without peers is healthy, but rules may use them.
   */
  private List<Reading> links() {
    List<LinkView> views =
        node.engine.views().stream().filter(link -> !node.engine.isGone(link.name())).toList();
    if (views.isEmpty()) {
      return List.of();
    }
    long up = views.stream().filter(LinkView::up).count();
    return List.of(
        new Reading("links", views.size() * 1_000L, HealthState.OK),
        new Reading(LINKS_UP, up * 1_000L, HealthState.OK));
  }

  private HealthReport make(List<Reading> measured, long uptimeSeconds, long wallMillis) {
    Scoring scoring = Scoring.of(measured);

    return new HealthReport(
        scoring.state(),
        scoring.score(),
        node.clock.stamp(wallMillis),
        Scoring.forReport(measured),
        uptimeSeconds,
        node.engine.pending(),
        numbers.openTasks(),
        numbers.hashPrefix(),
        node.board.present(wallMillis).size(),
        node.settings.sync().confidential());
  }
}
