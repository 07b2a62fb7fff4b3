package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.heal.FleetCircuitBreaker;
import io.echofield.swarmkit.core.heal.FleetCircuitBreaker.AgedReport;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.heal.Turn;
import io.echofield.swarmkit.core.heal.Turns;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.SlowLine;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when this node may run a disruptive action: only while most peers are healthy, and one
 * node at a time.
 *
 * <p>A node announces that it wants to act and waits for one beacon interval. If no other node
 * comes first, it checks its health once more and acts. Unreachable nodes are ignored. Not
 * thread-safe.
 */
final class DisruptionGuard {
  /** Time after which this node withdraws a turn request that it has not renewed. */
  private static final long TURN_REQUEST_TIMEOUT_MILLIS = 5_000;

  /** Time with all links down after which this node ignores its peers' last reports. */
  private static final long ISOLATION_TIMEOUT_MILLIS = 600_000;

  /**
   * How long reboots are held back after all peers have gone silent. A jitter derived from the
   * node's key is added, so that machines do not reboot together.
   */
  private static final long REBOOT_HOLD_MILLIS = 3_600_000;

  /** Time after startup during which a peer on a metered link may not have reported yet. */
  private static final long STARTUP_GRACE_MILLIS = 300_000;

  private final NodeContext node;
  private final Turns turns = new Turns();
  private final FreshCycleGate freshCycleGate = new FreshCycleGate();

  /** When the last link went down; {@link Long#MAX_VALUE} while a link is up. */
  private long linksDownSinceMono = Long.MAX_VALUE;

  private long startedMono = Long.MAX_VALUE;
  private Turn turn = Turn.NONE;
  private long turnRequestedMono;
  private long renewedMono;
  private boolean turnChanged;
  private boolean turnRequestUnanswered;

  DisruptionGuard(NodeContext node) {
    this.node = node;
  }

  /** Records a peer's health report and the time at which it was sent. */
  void onPeerReport(Author author, HealthReport report, long sentMono) {
    turns.onReport(author, report, sentMono);
  }

  /** Records whether any link is up. Call on every event. */
  void updateLinkState(boolean up, Now now) {
    startedMono = Math.min(startedMono, now.monoMillis());
    linksDownSinceMono = up ? Long.MAX_VALUE : Math.min(linksDownSinceMono, now.monoMillis());
  }

  /** Returns the turn state that this node announces to its peers. */
  Turn turn() {
    return turn;
  }

  /** Whether {@link #turn} changed since the last call. */
  boolean pollTurnChanged() {
    boolean was = turnChanged;
    turnChanged = false;
    return was;
  }

  /** Whether no other node is reachable. */
  boolean isAlone(Now now) {
    return reports(now).isEmpty();
  }

  /**
   * Returns the health reports of reachable peers. While all links are down, returns the last known
   * reports for a limited time.
   */
  private List<AgedReport> reports(Now now) {
    if (now.monoMillis() - linksDownSinceMono >= ISOLATION_TIMEOUT_MILLIS) {
      return List.of();
    }
    if (linksDownSinceMono < Long.MAX_VALUE) {
      // All peers are unreachable, but their last reports still apply.
      return lastKnownReports(now, ISOLATION_TIMEOUT_MILLIS);
    }
    List<Peer> present =
        node.board.presentPeers(now.wallMillis()).stream()
            .flatMap(who -> node.board.peer(who).stream())
            .toList();
    return AgedReport.of(present, now.wallMillis());
  }

  /** Whether an episode's next action would be disruptive now. */
  boolean isDisruptive(Episode episode, Findings findings) {
    Precautions needed = precautions(episode);
    Optional<Reading> running = needed.activityReading().flatMap(name -> reading(findings, name));
    return needed.disruptive() && running.filter(reading -> reading.milli() == 0).isEmpty();
  }

  private Precautions precautions(Episode episode) {
    return node.parts.gate().precautions(episode.action());
  }

  static Optional<Reading> reading(Findings findings, String name) {
    return Stream.concat(findings.details().stream(), findings.readings().stream())
        .filter(reading -> reading.name().equals(name))
        .findFirst();
  }

  /** Records the end of a health cycle that started at the given time. */
  void onHealthCycle(long cycleStartMono, Now now) {
    if (freshCycleGate.onCycleFinished(cycleStartMono)) {
      renewedMono = now.monoMillis();
    }
  }

  /** Whether an action waits for a new health cycle. */
  boolean needsHealthCycle() {
    return freshCycleGate.needsCycle();
  }

  /** Returns the reason why a disruptive action must wait; empty if it may start now. */
  Optional<NextStep> waitStep(Episode episode, Now now) {
    Optional<NextStep> held = waitStepForPeers(episode, now);
    if (held.isPresent()) {
      freshCycleGate.markBlocked();
      return held;
    }
    return freshCycleGate.tryPass(now.monoMillis())
        ? Optional.empty()
        : Optional.of(new NextStep.Waits(WaitCode.WAIT_LAST_CHECK.reason()));
  }

  private Optional<NextStep> waitStepForPeers(Episode episode, Now now) {
    long mono = now.monoMillis();
    List<AgedReport> reports = reports(now);
    String trouble = episode.rule().trouble().reading();
    long faultMillis = episode.problemMillis(mono);
    Optional<Reason> breakerReason =
        FleetCircuitBreaker.checkUnhealthyPeers(reports, trouble, faultMillis);
    if (breakerReason.isEmpty() && mono - startedMono < STARTUP_GRACE_MILLIS) {
      breakerReason =
          FleetCircuitBreaker.checkUnhealthyPeers(
              lastKnownReports(now, Long.MAX_VALUE), trouble, faultMillis);
    }
    if (breakerReason.isPresent()) {
      setTurn(Turn.NONE);
      return Optional.of(new NextStep.Waits(breakerReason.get()));
    }
    Optional<NextStep> silence = peerSilenceReason(episode, now).map(NextStep.Waits::new);
    if (turnRequestUnanswered && silence.isPresent()) {
      // No peer is left to answer a turn request or to wait for this node.
      return silence;
    }
    turnRequestUnanswered = false;
    renewedMono = mono;
    if (turn != Turn.WANTS) {
      setTurn(Turn.WANTS);
      turnRequestedMono = mono;
    }
    boolean slow =
        node.engine.claimLinks().stream().anyMatch(link -> link.isUp() && link.onSlowLine());
    long settled =
        turnRequestedMono
            + node.settings.sync().beaconMillis()
            + (slow ? SlowLine.DELAY_MILLIS : 0);
    boolean linked = linksDownSinceMono == Long.MAX_VALUE;
    if (mono < settled && (linked || !reports.isEmpty())) {
      return Optional.of(new NextStep.WaitsUntil(WaitCode.WAIT_REPAIR_TURN.reason(), settled));
    }
    if (silence.isPresent()) {
      turnRequestUnanswered = true;
      setTurn(Turn.NONE);
      return silence;
    }
    return turns
        .findNodeAhead(node.self, mono)
        .map(other ->
            new NextStep.Waits(WaitCode.WAIT_PEER_REPAIRS.reason().with("node", nameOf(other))));
  }

  /**
   * Returns a reason to wait if all peers have gone silent. A dead switch or a power cut does not
   * justify restarting a service that depends on the peers.
   */
  private Optional<Reason> peerSilenceReason(Episode episode, Now now) {
    String trouble = episode.rule().trouble().reading();
    if (node.settings.healing().connectivityReadings().contains(trouble)
        || trouble.equals(HealthReporter.LINKS_UP)) {
      return Optional.empty();
    }
    long maxAgeMillis =
        precautions(episode).restartsMachine()
            ? REBOOT_HOLD_MILLIS + Math.floorMod(node.self.hashCode(), REBOOT_HOLD_MILLIS)
            : ISOLATION_TIMEOUT_MILLIS;
    return FleetCircuitBreaker.checkSilentPeers(
        lastKnownReports(now, maxAgeMillis), trouble, episode.problemMillis(now.monoMillis()));
  }

  private List<AgedReport> lastKnownReports(Now now, long ageMillis) {
    List<Peer> remaining =
        node.board.peers().stream().filter(peer -> !peer.sentShutdownNotice()).toList();
    return AgedReport.of(remaining, now.wallMillis()).stream()
        .filter(last -> last.ageMillis() <= ageMillis)
        .toList();
  }

  private String nameOf(Author other) {
    return node.board.peer(other).map(node.board::label).orElse(other.brief());
  }

  /** Takes the repair turn when a disruptive action starts. */
  void onActionStarted() {
    setTurn(Turn.ACTS);
  }

  /**
   * Reacquires the turn for disruptive actions after a restart, if such an action is still
   * unverified.
   */
  void resume(List<Episode> episodes) {
    if (hasDisruptiveAction(episodes)) {
      setTurn(Turn.ACTS);
    }
  }

  private boolean hasDisruptiveAction(List<Episode> episodes) {
    return episodes.stream()
        .filter(e -> e.phase() == Phase.ACTS || e.phase() == Phase.VERIFIES)
        .anyMatch(episode -> precautions(episode).disruptive());
  }

  /** Releases this node's turn if no disruptive action is running or waiting to run. */
  void releaseTurnIfIdle(List<Episode> episodes, Now now) {
    boolean wanted =
        turn == Turn.WANTS
            && now.monoMillis() - renewedMono <= TURN_REQUEST_TIMEOUT_MILLIS
            && episodes.stream().anyMatch(e -> e.phase() == Phase.OPEN && e.isConditionTrue());
    if (turn == Turn.ACTS ? !hasDisruptiveAction(episodes) : !wanted) {
      setTurn(Turn.NONE);
    }
  }

  private void setTurn(Turn next) {
    turnChanged |= next != turn;
    turn = next;
  }
}
