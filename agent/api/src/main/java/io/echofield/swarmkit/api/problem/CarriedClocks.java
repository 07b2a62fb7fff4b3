package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.node.AttemptTimes;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.peer.PeerClocks;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.List;
import java.util.Optional;

/**
 * Finds stations whose clock is behind or not set. A station meets one peer at most, so it cannot
 * tell which clock is wrong. A clock that is ahead shows in its entries instead.
 *
 * <p>The van says how long ago it heard the station, which gives the offset. That age is too low if
 * the van's clock stood still on the way, so the ledger must confirm the offset.
 */
final class CarriedClocks {
  private static final long THRESHOLD_MILLIS = PeerClocks.OFFSET_THRESHOLD_MILLIS;

  /** Maximum number of a station's tasks that are searched for one that it has started. */
  private static final int TASKS_MAX = 20;

  private final NodeSnapshot snapshot;
  private final SwarmNode node;

  CarriedClocks(NodeSnapshot snapshot) {
    this.snapshot = snapshot;
    this.node = snapshot.node();
  }

  List<Problem> findAll(List<PeerView> peers) {
    List<PeerView> behind = peers.stream().filter(this::isBehind).toList();
    boolean isSure = !behind.isEmpty() && isOwnClockConfirmed();
    return behind.stream().filter(view -> isSure || isUnset(view)).map(this::problem).toList();
  }

  /** A clock that is not set needs no second opinion. */
  private boolean isUnset(PeerView view) {
    return WallTime.isPlausible(snapshot.nowMillis())
        && !WallTime.isPlausible(view.report().orElseThrow().time().wallMillis());
  }

  private boolean isOwnClockConfirmed() {
    return node.report().flatMap(report -> report.reading(PeerClocks.READING)).isEmpty()
        && snapshot.peers().stream()
            .flatMap(view -> view.peer().stream())
            .anyMatch(peer ->
                peer.report().isPresent() && Math.abs(peer.reportLagMillis()) < THRESHOLD_MILLIS);
  }

  private boolean isBehind(PeerView view) {
    Optional<Peer> station = view.peer().filter(Peer::hasCarriedReport);
    if (station.isEmpty() || station.get().reportLagMillis() < THRESHOLD_MILLIS) {
      return false;
    }
    HealthReport report = view.report().orElseThrow();
    if (report.reading(PeerClocks.READING).isPresent()) {
      // HealthProblems shows the reading, unless the station has shut down.
      return station.get().isShutDown();
    }
    Author author = station.get().author();
    return isUnset(view)
        || node.roster().memberSinceMillis(author) - report.time().wallMillis() >= THRESHOLD_MILLIS
        || taskLagMillis(author)
            // A smaller lag than the task's means that the clock has been set since.
            .filter(lag ->
                lag >= THRESHOLD_MILLIS && lag < station.get().reportLagMillis() + THRESHOLD_MILLIS)
            .isPresent();
  }

  /** Returns how long before its creation the station claims to have run its newest order. */
  private Optional<Long> taskLagMillis(Author station) {
    return node
        .ledger()
        .index()
        .page(TaskFilter.ALL.withNode(station), Optional.empty(), TASKS_MAX)
        .stream()
        .flatMap(sortKey -> node.ledger().task(sortKey.task()).stream())
        .filter(task -> task.accepted() && !task.creator().equals(station))
        .flatMap(task ->
            AttemptTimes.lastStep(node, task)
                .map(step -> task.create().hlc().wallMillis() - step.hlc().wallMillis())
                .stream())
        .findFirst();
  }

  private Problem problem(PeerView view) {
    Peer station = view.peer().orElseThrow();
    Problem.Machine machine = snapshot.machine(view);
    // A report cannot say 1970: its time begins in 2020.
    long lagMillis = isUnset(view) ? snapshot.nowMillis() : station.reportLagMillis();
    Reading reading =
        new Reading(PeerClocks.READING, -lagMillis / 60_000 * 1_000, HealthState.DEGRADED);
    long ageMillis = snapshot.nowMillis() - station.lastSeenWallMillis();
    return new Problem(ReadingReasons.of(machine.name(), reading), List.of(machine))
        .subject(reading.name(), reading.state())
        .addDetail(Phrase.LAST_REPORT.reason().withSpan("span", ageMillis));
  }
}
