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
  private static final long WISH_MILLIS = 5_000;

  /** Time with all links down after which this node ignores its peers' last reports. */
  private static final long CUT_MILLIS = 600_000;

  /**
   * How long reboots are held back after all peers have gone silent. A jitter derived from the
   * node's key is added, so that machines do not reboot together.
   */
  private static final long DARK_MILLIS = 3_600_000;

  /** Time after startup during which a peer on a metered link may not have reported yet. */
  private static final long UNHEARD_MILLIS = 300_000;

  private final NodeContext node;
  private final Turns turns = new Turns();
  private final FreshCycleGate look = new FreshCycleGate();

  /** When the last link went down; {@link Long#MAX_VALUE} while a link is up. */
  private long cutMono = Long.MAX_VALUE;

  private long startedMono = Long.MAX_VALUE;
  private Turn turn = Turn.NONE;
  private long wantedMono;
  private long renewedMono;
  private boolean changed;
  private boolean unanswered;

  DisruptionGuard(NodeContext node) {
    this.node = node;
  }

  /** Records a peer's health report and the time at which it was sent. */
  void heard(Author author, HealthReport report, long sentMono) {
    turns.heard(author, report, sentMono);
  }

  /** Records whether any link is up. Call on every event. */
  void linked(boolean up, Now now) {
    startedMono = Math.min(startedMono, now.monoMillis());
    cutMono = up ? Long.MAX_VALUE : Math.min(cutMono, now.monoMillis());
  }

  /** Returns the turn state that this node announces to its peers. */
  Turn turn() {
    return turn;
  }

  /** Whether {@link #turn} changed since the last call. */
  boolean takeChange() {
    boolean was = changed;
    changed = false;
    return was;
  }

  /** Whether no other node is reachable. */
  boolean alone(Now now) {
    return reports(now).isEmpty();
  }

  /**
   * Returns the health reports of reachable peers. While all links are down, returns the last known
   * reports for a limited time.
   */
  private List<AgedReport> reports(Now now) {
    if (now.monoMillis() - cutMono >= CUT_MILLIS) {
      return List.of();
    }
    if (cutMono < Long.MAX_VALUE) {
      // All peers are unreachable, but their last reports still apply.
      return remembered(now, CUT_MILLIS);
    }
    List<Peer> present =
        node.board.present(now.wallMillis()).stream()
            .flatMap(who -> node.board.peer(who).stream())
            .toList();
    return AgedReport.of(present, now.wallMillis());
  }

  /** Whether an episode's next action would be disruptive now. */
  boolean disturbs(Episode episode, Findings found) {
    Precautions needed = precautions(episode);
    Optional<Reading> running = needed.calmReading().flatMap(name -> reading(found, name));
    return needed.disruptive() && running.filter(reading -> reading.milli() == 0).isEmpty();
  }

  private Precautions precautions(Episode episode) {
    return node.parts.gate().precautions(episode.action());
  }

  static Optional<Reading> reading(Findings found, String name) {
    return Stream.concat(found.details().stream(), found.readings().stream())
        .filter(reading -> reading.name().equals(name))
        .findFirst();
  }

  /** Records the end of a health cycle that started at the given time. */
  void looked(long begunMono, Now now) {
    if (look.looked(begunMono)) {
      renewedMono = now.monoMillis();
    }
  }

  /** Whether an action waits for a new health cycle. */
  boolean wantsLook() {
    return look.wanted();
  }

  /** Returns what holds a disruptive action back; empty if it may start now. */
  Optional<NextStep> held(Episode episode, Now now) {
    Optional<NextStep> held = heldByOthers(episode, now);
    if (held.isPresent()) {
      look.held();
      return held;
    }
    return look.taken(now.monoMillis())
        ? Optional.empty()
        : Optional.of(new NextStep.Waits(WaitCode.WAIT_LAST_CHECK.reason()));
  }

  private Optional<NextStep> heldByOthers(Episode episode, Now now) {
    long mono = now.monoMillis();
    List<AgedReport> reports = reports(now);
    String trouble = episode.rule().trouble().reading();
    long lasted = episode.troubleMillis(mono);
    Optional<Reason> brake = FleetCircuitBreaker.held(reports, trouble, lasted);
    if (brake.isEmpty() && mono - startedMono < UNHEARD_MILLIS) {
      brake = FleetCircuitBreaker.held(remembered(now, Long.MAX_VALUE), trouble, lasted);
    }
    if (brake.isPresent()) {
      become(Turn.NONE);
      return Optional.of(new NextStep.Waits(brake.get()));
    }
    Optional<NextStep> silence = silence(episode, now).map(NextStep.Waits::new);
    if (unanswered && silence.isPresent()) {
      // No peer is left to answer a turn request or to wait for this node.
      return silence;
    }
    unanswered = false;
    renewedMono = mono;
    if (turn != Turn.WANTS) {
      become(Turn.WANTS);
      wantedMono = mono;
    }
    boolean slow =
        node.engine.claimLinks().stream().anyMatch(link -> link.up() && link.onSlowLine());
    long settled =
        wantedMono + node.settings.sync().beaconMillis() + (slow ? SlowLine.DELAY_MILLIS : 0);
    boolean linked = cutMono == Long.MAX_VALUE;
    if (mono < settled && (linked || !reports.isEmpty())) {
      return Optional.of(new NextStep.WaitsUntil(WaitCode.WAIT_REPAIR_TURN.reason(), settled));
    }
    if (silence.isPresent()) {
      unanswered = true;
      become(Turn.NONE);
      return silence;
    }
    return turns
        .before(node.self, mono)
        .map(
            other ->
                new NextStep.Waits(
                    WaitCode.WAIT_PEER_REPAIRS.reason().with("node", nameOf(other))));
  }

  /**
   * Returns a reason to wait if all peers have gone silent. A dead switch or a power cut does not
   * justify restarting a service that depends on the peers.
   */
  private Optional<Reason> silence(Episode episode, Now now) {
    String trouble = episode.rule().trouble().reading();
    if (node.settings.healing().outward().contains(trouble)
        || trouble.equals(HealthReporter.LINKS_UP)) {
      return Optional.empty();
    }
    long memory =
        precautions(episode).restarts()
            ? DARK_MILLIS + Math.floorMod(node.self.hashCode(), DARK_MILLIS)
            : CUT_MILLIS;
    return FleetCircuitBreaker.silenced(
        remembered(now, memory), trouble, episode.troubleMillis(now.monoMillis()));
  }

  private List<AgedReport> remembered(Now now, long ageMillis) {
    List<Peer> remaining = node.board.peers().stream().filter(peer -> !peer.goodbye()).toList();
    return AgedReport.of(remaining, now.wallMillis()).stream()
        .filter(last -> last.ageMillis() <= ageMillis)
        .toList();
  }

  private String nameOf(Author other) {
    return node.board.peer(other).map(node.board::label).orElse(other.brief());
  }

  /** Takes the repair turn when a disruptive action starts. */
  void acts() {
    become(Turn.ACTS);
  }

  /** Keeps the turn if an earlier process of this node began an action that is not verified yet. */
  void resume(List<Episode> episodes) {
    if (acting(episodes)) {
      become(Turn.ACTS);
    }
  }

  private boolean acting(List<Episode> episodes) {
    return episodes.stream()
        .filter(e -> e.phase() == Phase.ACTS || e.phase() == Phase.VERIFIES)
        .anyMatch(episode -> precautions(episode).disruptive());
  }

  /** Gives the turn up if no disruptive action is running or wanted any more. */
  void follow(List<Episode> episodes, Now now) {
    boolean wanted =
        turn == Turn.WANTS
            && now.monoMillis() - renewedMono <= WISH_MILLIS
            && episodes.stream().anyMatch(e -> e.phase() == Phase.OPEN && e.holdsNow());
    if (turn == Turn.ACTS ? !acting(episodes) : !wanted) {
      become(Turn.NONE);
    }
  }

  private void become(Turn next) {
    changed |= next != turn;
    turn = next;
  }
}
