package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.alert.AlertPlan;
import io.echofield.swarmkit.core.alert.AlertWatch;
import io.echofield.swarmkit.core.alert.AlertedMachine;
import io.echofield.swarmkit.core.alert.DueAlert;
import io.echofield.swarmkit.core.alert.Incident;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.core.alert.Kind;
import io.echofield.swarmkit.core.alert.PendingIncident;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualBridge;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Simulates six hours of a fleet on two joined brokers, of which some nodes send alerts. Machines
 * crash, shut down as planned or not, fail to restart, lose their links and have faulty checks;
 * senders freeze or are suspended. Checks that every undeclared absence and every lasting critical
 * reading is reported in time, that nothing else is, and that only a crash, a partition between two
 * senders or the coincidence of {@link #sentSimultaneously} causes a duplicate alert.
 */
public final class AlertSchedule {
  static final long SILENT_AFTER_MILLIS = 600_000;

  /** Time to detect an absent machine: six beacon intervals, plus a margin. */
  private static final long DETECTION_MILLIS = 6 * 15_000 + 10_000;

  /**
   * Additional detection time if a metered link is involved. A metered node sends every five
   * minutes and, if no peer sends it a feed, listens every ten minutes.
   */
  private static final long METERED_DELAY_MILLIS = 25 * 60_000;

  /** How long an alert sender waits for each sender that ranks before it. */
  private static final long TURN_MILLIS = 120_000;

  /**
   * Allowed delay of an alert: one turn for each other sender, the settling time after a change, a
   * few polls and the detection time.
   */
  static final long ALERT_DELAY_MILLIS_MAX = 2 * TURN_MILLIS + 60_000 + 90_000 + DETECTION_MILLIS;

  private static final long SLICE_MILLIS = 5_000;
  private static final int SLICES = 6 * 3_600_000 / (int) SLICE_MILLIS;
  private static final long BEACON_MILLIS = 15_000;
  private static final long HEALTH_MILLIS = 30_000;

  private final long seed;
  private final SplittableRandom random;
  private final VirtualSwarm swarm;
  private final List<VirtualCell> cells;
  private final VirtualBridge bridge;
  private final List<Station> stations = new ArrayList<>();
  private final Map<Author, Station> stationByAuthor = new HashMap<>();
  private final List<String> violations = new ArrayList<>();

  /**
   * Keys (sender, incident, machine) of incidents whose first alert already reported them as
   * resolved.
   */
  private final Set<String> reportedAsResolved = new HashSet<>();

  private int alertCount;

  /** When two senders sent the same alert simultaneously; -1 if that has not happened. */
  private long simultaneousAlertMillis = -1;

  /**
   * When the bridge last reconnected. Each broker then republishes the last message of every
   * machine as if it were new.
   */
  private long bridgeHealedMillis;

  private AlertSchedule(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.swarm =
        new VirtualSwarm(
            new VirtualSettings(
                seed,
                seed % 2 == 0,
                VirtualSettings.withToyKeys(seed, false).keys(),
                BEACON_MILLIS,
                HEALTH_MILLIS,
                true));
    this.cells = List.of(swarm.cell("west"), swarm.cell("east"));
    this.bridge = swarm.bridge(cells.get(0), cells.get(1));
  }

  /** Runs one seed. The result counts the sent alerts as actions. */
  public static ScenarioCampaign.Result run(long seed) {
    return new AlertSchedule(seed).run();
  }

  /** Identifies one health reading of one machine. */
  private record Check(Station station, String reading) {}

  /** A machine on one of the brokers. */
  private final class Station {
    final VirtualNode node;
    final VirtualCell cell;

    /** Whether this node is configured to send alerts. */
    final boolean sendsAlerts;

    /** Time since which this node can deliver alerts; -1 if it cannot. */
    long canSendSinceMillis;

    /** Time since which each machine has been reachable; -1 if it is unreachable. */
    final Map<Station, Long> reachableSince = new HashMap<>();

    /** Time since which each machine has been unreachable; -1 if it is reachable. */
    final Map<Station, Long> unreachableSince = new HashMap<>();

    /** When each machine's next beacon is due, by the last one that it sent within reach. */
    final Map<Station, Long> beaconDueMillis = new HashMap<>();

    /** When this node last sent an absence alert about each machine. */
    final Map<Station, Long> absenceAlertMillis = new HashMap<>();

    /**
     * The machines whose last absence alert this node sent only after waiting at least one turn.
     */
    final Set<Station> alertedAfterWaiting = new HashSet<>();

    final FaultyChecks checks = new FaultyChecks(swarm::nowMillis);

    /**
     * When this node last sent an alert about each critical reading that has had no all-clear
     * since.
     */
    final Map<Check, Long> alertMillisByCheck = new HashMap<>();

    /** When each machine was last unreachable from this node. */
    final Map<Station, Long> lastUnreachableMillis = new HashMap<>();

    /** When this node's last stall ends or ended. */
    long stalledUntilMillis = -1;

    /** Whether this node is stopped after a planned shutdown. */
    boolean stoppedAsPlanned;

    long plannedStopMillis = -1;

    /** When each machine was last reachable from this node. */
    final Map<Station, Long> lastReachableMillis = new HashMap<>();

    /** The machines whose last message here was a shutdown notice. */
    final Set<Station> peersWithShutdownNotice = new HashSet<>();

    long startedMillis;
    long crashedMillis = Long.MIN_VALUE;

    /** The node's alert state; null while the node is stopped. */
    AlertWatch watch;

    List<PendingIncident> pendingIncidents = List.of();

    Station(VirtualNode node, VirtualCell cell, boolean sendsAlerts) {
      this.node = node;
      this.cell = cell;
      this.sendsAlerts = sendsAlerts;
      node.machine = checks::findings;
    }

    boolean connected() {
      return node.isRunning() && cell.connected(node);
    }

    boolean canReach(Station other) {
      // A node's own stall does not make its peers absent.
      return connected()
          && other.connected()
          && (other == this || !other.node.isSuspended())
          && (cell == other.cell || bridge.isUp());
    }

    void start() {
      node.start();
      stoppedAsPlanned = false;
      stations.forEach(each -> each.peersWithShutdownNotice.remove(this));
      startedMillis = swarm.nowMillis();
      watch =
          new AlertWatch(
              new IncidentSettings(SILENT_AFTER_MILLIS, false, IncidentSettings.SETTLE_MILLIS),
              pendingIncidents);
    }

    void crash() {
      if (node.isRunning()) {
        node.crash();
        crashedMillis = swarm.nowMillis();
        watch = null;
      }
    }

    void shutDown(boolean planned) {
      if (planned) {
        stations.stream()
            .filter(this::canReach)
            .filter(each -> !each.node.isSuspended())
            .forEach(each -> each.peersWithShutdownNotice.add(this));
        node.sendShutdownNotice();
      } else {
        node.sendSignalShutdownNotice();
      }
      // Like a stopping agent, wait until the links have sent the shutdown notice.
      swarm.run(1_000);
      node.leave();
      stoppedAsPlanned = planned;
      plannedStopMillis = planned ? swarm.nowMillis() : plannedStopMillis;
      watch = null;
    }

    void wakeIfDue() {
      if (node.isSuspended() && swarm.nowMillis() >= stalledUntilMillis) {
        if (random.nextBoolean()) {
          node.resume();
        } else {
          node.thaw();
        }
      }
    }

    void pollAlerts() {
      if (!sendsAlerts || !node.isRunning() || node.isSuspended()) {
        return;
      }
      Now now = node.clock.now();
      OptionalLong open =
          canSendSinceMillis < 0
              ? OptionalLong.empty()
              : OptionalLong.of(now.monoMillis() - (swarm.nowMillis() - canSendSinceMillis));
      AlertPlan plan =
          watch.poll(
              node.core(),
              link ->
                  node.core().links().stream()
                      .filter(view -> view.name().equals(link))
                      .noneMatch(LinkView::up),
              false,
              open,
              now);
      pendingIncidents = watch.pendingIncidents();
      plan.records().forEach(this::record);
      if (canSendSinceMillis >= 0) {
        plan.alerts().stream().takeWhile(each -> node.isRunning()).forEach(this::send);
      }
    }

    void record(String key, Command command) {
      Optional<Reply.Result> reply = node.isRunning() ? node.command(command) : Optional.empty();
      if (reply.filter(Reply.Accepted.class::isInstance).isPresent()) {
        watch.markRecorded(key);
      }
    }

    void send(DueAlert alert) {
      alertCount++;
      checkAlert(this, alert);
      Command record = watch.markSent(alert, "text");
      if (random.nextInt(20) == 0) {
        crash(); // Crash after sending the alert but before recording it.
      } else {
        record(alert.key(), record);
      }
    }
  }

  /**
   * Records the pauses that beacons announce. Those of a calm node exceed the detection time
   * (X-48).
   */
  private final class BeaconWatcher implements SwarmWatcher {
    @Override
    public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
      if (swarm.decode(frame) instanceof Decoded.Accepted<Frame> read
          && read.value().message() instanceof Message.Beacon beacon) {
        Station subject = stationByAuthor.get(node.author());
        long dueMillis = swarm.nowMillis() + beacon.linkUsage().nextBeaconSeconds() * 1_000L;
        stations.stream()
            .filter(each -> each.canReach(subject))
            .forEach(each -> each.beaconDueMillis.put(subject, dueMillis));
      }
    }
  }

  private void checkAlert(Station sender, DueAlert alert) {
    for (AlertedMachine machine : alert.machines()) {
      Station subject = stationByAuthor.get(machine.id());
      if (alert.kind() == Kind.CRITICAL) {
        Incident.readings(alert.subject())
            .forEach(reading -> checkAlert(sender, new Check(subject, reading), alert));
        continue;
      }
      switch (alert.stage()) {
        case BEGUN -> checkAbsenceAlert(sender, subject, alert);
        case BACK -> {
          checkRecoveryAlert(sender, subject);
          if (reportedAsResolved.contains(sender.node.id() + alert.number() + subject.node.id())) {
            reportViolation(sender, "reported twice that " + subject.node.id() + " is back");
          }
        }
        case REMOVED -> reportViolation(sender, "reported a removal that did not happen");
        case LASTS -> reportViolation(sender, "repeated an alert within a day");
      }
    }
  }

  private void checkAlert(Station sender, Check check, DueAlert alert) {
    long now = swarm.nowMillis();
    Station subject = check.station();
    String name = check.reading() + " of " + subject.node.id();
    Optional<FaultyChecks.Fault> fault = subject.checks.fault(check.reading());
    // Without steady, unmetered contact, the sender may have only an old report.
    boolean informed =
        meteredDelayMillis(sender, subject) == 0
            && isSteady(sender, subject, now - DETECTION_MILLIS);
    if (alert.stage() == DueAlert.Stage.BACK) {
      if (informed
          && fault
              .filter(
                  each ->
                      each.isActive()
                          && !each.flaps()
                          && now - each.sinceMillis() > DETECTION_MILLIS)
              .isPresent()) {
        reportViolation(sender, "wrongly reported that " + name + " recovered");
      }
      stations.forEach(each -> each.alertMillisByCheck.remove(check));
      return;
    }
    long began = alert.sinceMillis() - VirtualSwarm.WALL_START_MILLIS;
    if (alert.stage() == DueAlert.Stage.LASTS) {
      reportViolation(sender, "repeated an alert within a day");
    } else if (fault.isEmpty()
        && meteredDelayMillis(sender, subject) == 0
        && isSteady(sender, subject, began - 60_000)) {
      reportViolation(sender, "reported " + name + ", which was not critical for long");
    } else if (now - began < SILENT_AFTER_MILLIS / 4 * 3 - SLICE_MILLIS) {
      reportViolation(sender, "reported " + name + " too early");
    }
    // A metered node reports rarely, so it may report a flapping reading only while the reading is
    // ok.
    boolean mayLookRecovered =
        meteredDelayMillis(sender, subject) > 0
            && fault.filter(FaultyChecks.Fault::flaps).isPresent();
    for (Station other : stations) {
      long before = other.alertMillisByCheck.getOrDefault(check, -1L);
      // A sender that does not know a machine closes its incidents without an all-clear.
      if (before >= fault.map(FaultyChecks.Fault::sinceMillis).orElse(0L)
          && !mayLookRecovered
          && subject.plannedStopMillis < before - METERED_DELAY_MILLIS
          && isSteady(sender, other, before - 60_000)
          && Math.max(sender.crashedMillis, other.crashedMillis) < before - SLICE_MILLIS
          && (before < now || other == sender)) {
        reportViolation(sender, "duplicated the alert from " + other.node.id() + " about " + name);
      }
    }
    if (alert.untilMillis() == 0) {
      sender.alertMillisByCheck.put(check, now);
    }
  }

  /** Whether a node has reached another one without interruption since this time. */
  private static boolean isSteady(Station one, Station other, long sinceMillis) {
    long reachableSince = one.reachableSince.get(other);
    return reachableSince >= 0 && Math.max(reachableSince, one.stalledUntilMillis) <= sinceMillis;
  }

  private void checkAbsenceAlert(Station sender, Station subject, DueAlert alert) {
    long now = swarm.nowMillis();
    long missing = sender.unreachableSince.get(subject);
    long began = alert.sinceMillis() - VirtualSwarm.WALL_START_MILLIS;
    if (sender.lastUnreachableMillis.getOrDefault(subject, -1L)
        < began - DETECTION_MILLIS - meteredDelayMillis(sender, subject)) {
      reportViolation(sender, "reported " + subject.node.id() + ", which was never absent");
    }
    boolean lasts = alert.untilMillis() == 0;
    // The machine may have been reachable briefly since the incident began.
    boolean since = began > missing - 60_000;
    boolean early =
        missing < 0
            ? now - sender.reachableSince.get(subject)
                > 2 * BEACON_MILLIS + meteredDelayMillis(sender, subject)
            : now - missing < SILENT_AFTER_MILLIS / 4 * 3 - 2 * BEACON_MILLIS;
    if (lasts && since && early) {
      reportViolation(sender, "reported " + subject.node.id() + " too early");
    }
    // Readers of the feed may miss a shutdown notice while another node takes over sending the
    // feed.
    if (lasts
        && subject.stoppedAsPlanned
        && sender.peersWithShutdownNotice.contains(subject)
        && !sender.node.metered) {
      reportViolation(sender, "reported " + subject.node.id() + ", which had shut down");
    }
    if (alert.untilMillis() > 0) {
      reportedAsResolved.add(sender.node.id() + alert.number() + subject.node.id());
    } else {
      reportedAsResolved.remove(sender.node.id() + alert.number() + subject.node.id());
    }
    if (waitedMillis(sender, alert) >= TURN_MILLIS) {
      sender.alertedAfterWaiting.add(subject);
    } else {
      sender.alertedAfterWaiting.remove(subject);
    }
    checkDuplicate(sender, subject);
    sender.absenceAlertMillis.put(subject, now);
  }

  private static long waitedMillis(Station sender, DueAlert alert) {
    PendingIncident incident =
        sender.pendingIncidents.stream()
            .filter(each -> each.number().equals(alert.number()))
            .findFirst()
            .orElseThrow();
    return sender.node.clock.now().wallMillis() - incident.noticedMillis();
  }

  private void checkRecoveryAlert(Station sender, Station subject) {
    long missing = sender.unreachableSince.get(subject);
    if (subject != sender
        && missing >= 0
        && swarm.nowMillis() - missing > DETECTION_MILLIS + meteredDelayMillis(sender, subject)
        // No broker reports a broken bridge, so only a missing beacon can show it.
        && swarm.nowMillis() > sender.beaconDueMillis.getOrDefault(subject, 0L)
        && subject.plannedStopMillis <= sender.lastReachableMillis.getOrDefault(subject, 0L)) {
      reportViolation(sender, "wrongly reported that " + subject.node.id() + " is back");
    }
    stations.forEach(each -> each.absenceAlertMillis.remove(subject));
  }

  /**
   * Checks for a duplicate alert, which only a crash, a partition between the senders or
   * simultaneous sending may cause.
   */
  private void checkDuplicate(Station sender, Station subject) {
    long missing = sender.unreachableSince.get(subject);
    long back =
        sender.watch.alertIndex().lastAllClearMillis(subject.node.author())
            - VirtualSwarm.WALL_START_MILLIS;
    for (Station other : stations) {
      long before = other.absenceAlertMillis.getOrDefault(subject, -1L);
      // The ledger stores times in whole seconds.
      boolean same =
          before >= 0 && missing >= 0 && missing <= before && back < before / 1_000 * 1_000;
      boolean apart = !other.equals(sender) && !isSteady(sender, other, before - 60_000);
      boolean crashed =
          Math.max(sender.crashedMillis, other.crashedMillis) >= before - SLICE_MILLIS;
      if (same && !apart && !crashed && !sentSimultaneously(sender, other, subject)) {
        reportViolation(
            sender, "duplicated the alert from " + other.node.id() + " about " + subject.node.id());
      }
    }
  }

  /**
   * Whether a late sender acted at the exact moment when another finished waiting for it, so that
   * neither had the other's record. No timeout can prevent this, but it is so rare that only one
   * occurrence per schedule is allowed.
   */
  private boolean sentSimultaneously(Station sender, Station other, Station subject) {
    long now = swarm.nowMillis();
    boolean crossed =
        !other.equals(sender)
            && other.absenceAlertMillis.get(subject) == now
            && (sender.alertedAfterWaiting.contains(subject)
                || other.alertedAfterWaiting.contains(subject))
            && (simultaneousAlertMillis < 0 || simultaneousAlertMillis == now);
    simultaneousAlertMillis = crossed ? now : simultaneousAlertMillis;
    return crossed;
  }

  private void reportViolation(Station station, String description) {
    violations.add(
        Texts.format("%.0f s: %s %s", swarm.nowMillis() / 1e3, station.node.id(), description));
  }

  private ScenarioCampaign.Result run() {
    int nodes = 3 + random.nextInt(6);
    int senders = 1 + random.nextInt(3);
    for (int i = 0; i < nodes; i++) {
      VirtualCell cell = cells.get(random.nextInt(3) / 2);
      VirtualNode node = swarm.node(cell);
      node.maxAgeMillis = 900_000;
      node.metered = random.nextInt(3) == 0;
      node.earlierRelease = !node.metered && random.nextInt(4) == 0;
      cell.publishesWills = random.nextBoolean();
      Station station = new Station(node, cell, i < senders);
      stations.add(station);
      stationByAuthor.put(node.author(), station);
    }
    bridge.heal();
    swarm.watch(new BeaconWatcher());
    stations.forEach(Station::start);
    for (int slice = 0; slice < SLICES && violations.isEmpty(); slice++) {
      swarm.run(SLICE_MILLIS);
      stations.forEach(Station::wakeIfDue);
      updateReachability();
      stations.forEach(Station::pollAlerts);
      checkOverdueAlerts();
      injectRandomEvent();
    }
    return new ScenarioCampaign.Result(seed, nodes, alertCount, violations);
  }

  private void updateReachability() {
    long now = swarm.nowMillis();
    for (Station one : stations) {
      for (Station other : stations) {
        boolean can = one.canReach(other);
        if (can) {
          one.peersWithShutdownNotice.remove(other);
          long since = one.reachableSince.getOrDefault(other, -1L);
          // A metered node may miss a peer that is reachable only briefly.
          if (now - (since < 0 ? now : since) >= meteredDelayMillis(one, other)) {
            one.lastReachableMillis.put(other, now);
          }
        } else {
          one.lastUnreachableMillis.put(other, now);
        }
        one.reachableSince.merge(
            other, can ? now : -1, (old, next) -> can && old >= 0 ? old : next);
        one.unreachableSince.merge(
            other, can ? -1 : now, (old, next) -> !can && old >= 0 ? old : next);
      }
    }
  }

  /** Finds absences and faults that a sender should have reported by now. */
  private void checkOverdueAlerts() {
    long now = swarm.nowMillis();
    for (Station sender : stations) {
      if (!sender.sendsAlerts
          || !sender.node.isRunning()
          || sender.node.isSuspended()
          || sender.canSendSinceMillis < 0) {
        continue;
      }
      for (Station subject : stations) {
        long missing = sender.unreachableSince.getOrDefault(subject, -1L);
        long able =
            Math.max(
                Math.max(sender.stalledUntilMillis, sender.startedMillis),
                Math.max(sender.canSendSinceMillis, bridgeHealedMillis));
        FaultyChecks.LASTING_READINGS.forEach(
            reading -> checkOverdueAlerts(sender, new Check(subject, reading), able));
        long from =
            Math.max(missing, able)
                + SILENT_AFTER_MILLIS
                + ALERT_DELAY_MILLIS_MAX
                + meteredDelayMillis(sender, subject);
        if (subject != sender
            && missing >= 0
            && !subject.stoppedAsPlanned
            && subject.plannedStopMillis <= sender.lastReachableMillis.getOrDefault(subject, 0L)
            && now > from
            && !isAbsenceReported(sender, subject, missing)) {
          reportViolation(sender, "did not report " + subject.node.id());
        }
      }
    }
  }

  /**
   * Checks for an overdue alert about a reading. The sender has been able to send since {@code
   * ableMillis}.
   */
  private void checkOverdueAlerts(Station sender, Check check, long ableMillis) {
    Station subject = check.station();
    Optional<FaultyChecks.Fault> fault =
        subject.checks.fault(check.reading()).filter(FaultyChecks.Fault::isActive);
    if (fault.isEmpty()) {
      return;
    }
    long since = fault.get().sinceMillis();
    long from =
        swarm.nowMillis()
            - (fault.get().flaps() ? 2 : 1) * SILENT_AFTER_MILLIS
            - ALERT_DELAY_MILLIS_MAX
            - meteredDelayMillis(sender, subject);
    if (Math.max(since, ableMillis) <= from
        && isSteady(sender, subject, from)
        && sender.watch.alertIndex().incidents().stream()
            .filter(each -> each.kind() == Kind.CRITICAL)
            .filter(each -> Incident.readings(each.subject()).contains(check.reading()))
            .noneMatch(
                each ->
                    each.coversMachine(
                        subject.node.author(), VirtualSwarm.WALL_START_MILLIS + since))) {
      reportViolation(sender, "did not report " + check.reading() + " of " + subject.node.id());
    }
  }

  /**
   * Returns the extra delay with which a sender may detect a machine's state if either node is
   * metered.
   */
  private static long meteredDelayMillis(Station sender, Station subject) {
    return sender.node.metered || subject.node.metered ? METERED_DELAY_MILLIS : 0;
  }

  /** Whether the sender's ledger records an alert about this absence of the machine. */
  private static boolean isAbsenceReported(Station sender, Station subject, long missingMillis) {
    return sender.watch.alertIndex().incidents().stream()
        .filter(incident -> incident.kind().isAbsence())
        .anyMatch(
            incident ->
                incident.coversMachine(
                    subject.node.author(), VirtualSwarm.WALL_START_MILLIS + missingMillis));
  }

  /** Causes a fault, or ends one. */
  private void injectRandomEvent() {
    Station station = stations.get(random.nextInt(stations.size()));
    switch (station.node.isSuspended() ? -1 : random.nextInt(900)) {
      case 0, 1, 2, 3, 4, 5 -> station.crash();
      case 6, 7, 8, 9, 10, 11, 12, 13 -> {
        if (!station.node.isRunning()) {
          station.start();
        }
      }
      case 14, 15, 16 -> station.node.cut(station.cell);
      case 17, 18, 19, 20, 21 -> station.node.heal(station.cell);
      case 22, 23 -> bridge.cut();
      case 24, 25, 26, 27 -> {
        if (!bridge.isUp()) {
          bridge.heal();
          bridgeHealedMillis = swarm.nowMillis();
        }
      }
      case 28, 29, 30 -> {
        if (station.connected()) {
          station.shutDown(true);
        }
      }
      case 31, 32, 33 -> station.canSendSinceMillis = -1;
      case 34, 35, 36, 37, 38, 39 ->
          station.canSendSinceMillis =
              station.canSendSinceMillis < 0 ? swarm.nowMillis() : station.canSendSinceMillis;
      case 40, 41 -> {
        if (station.connected()) {
          station.shutDown(false);
        }
      }
      case 42, 43 -> {
        if (station.connected()) {
          station.shutDown(false);
          station.start();
          if (random.nextBoolean()) {
            swarm.run(random.nextInt(3_000));
            station.shutDown(false); // Simulate a failed restart.
          }
        }
      }
      case 44, 45, 46, 47, 48, 49, 50, 51 ->
          station.checks.toggle(
              FaultyChecks.LASTING_READINGS.get(random.nextInt(2)), random.nextInt(3) == 0);
      case 52, 53 -> station.checks.failBriefly();
      case 54, 55, 56, 57 -> {
        if (station.sendsAlerts && station.node.isRunning()) {
          station.node.suspend();
          station.stalledUntilMillis = swarm.nowMillis() + (20_000L << random.nextInt(8));
        }
      }
      default -> {}
    }
  }
}
