package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.health.CollectReading;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
import java.util.Optional;

/**
 * Blocks disruptive actions while most other nodes are unhealthy too: the cause then lies
 * elsewhere, and a restart here would only add to the problem.
 *
 * <p>A node is unhealthy if it reports a critical state or the same problem. Unreachable nodes are
 * ignored. So is a ledger that outgrows heap or disk, because that affects all nodes at the same
 * time. Has no side effects.
 */
public final class FleetCircuitBreaker {
  /**
   * A node that went silent at most this long before the problem began may have failed for the same
   * reason.
   */
  private static final long SAME_CAUSE_MILLIS = 300_000;

  private FleetCircuitBreaker() {}

  /** A peer's last report and its age. */
  public record AgedReport(HealthReport report, long ageMillis) {
    /** Returns the last report of each given peer, skipping peers without a report. */
    public static List<AgedReport> of(List<Peer> peers, long wallMillis) {
      return peers.stream()
          .flatMap(peer ->
              peer.report().stream()
                  .map(last -> new AgedReport(last, wallMillis - peer.lastSeenWallMillis())))
          .toList();
    }
  }

  /**
   * Returns why an action is blocked; empty if it is not.
   *
   * @param reachable reports of the nodes that are reachable
   * @param problemMillis how long this node has had the problem. A node that was healthy before,
   *     and has sent nothing since, may have it too.
   */
  public static Optional<Reason> checkUnhealthyPeers(
      List<AgedReport> reachable, String problemReading, long problemMillis) {
    long unhealthy =
        reachable.stream().filter(last -> isUnhealthy(last.report(), problemReading)).count();
    long healthy =
        reachable.stream()
            .filter(last -> wasHealthySinceProblem(last, problemReading, problemMillis))
            .count();
    return unhealthy > healthy
        ? Optional.of(
            WaitCode.WAIT_OTHERS_UNWELL
                .reason()
                .with("unwell", unhealthy)
                .with("others", unhealthy + healthy))
        : Optional.empty();
  }

  /**
   * Returns why an action is blocked after all peers went silent; empty if it is not.
   *
   * @param lastReports the last reports of nodes that did not shut down
   */
  public static Optional<Reason> checkSilentPeers(
      List<AgedReport> lastReports, String problemReading, long problemMillis) {
    boolean vouched =
        lastReports.stream()
            .anyMatch(last -> wasHealthySinceProblem(last, problemReading, problemMillis));
    boolean together =
        lastReports.stream()
            .anyMatch(last -> last.ageMillis() <= problemMillis + SAME_CAUSE_MILLIS);
    return together && !vouched
        ? Optional.of(WaitCode.WAIT_OTHERS_SILENT.reason())
        : Optional.empty();
  }

  /** Whether a peer reported good health after this node's problem began. */
  private static boolean wasHealthySinceProblem(
      AgedReport last, String problemReading, long problemMillis) {
    return !isUnhealthy(last.report(), problemReading) && last.ageMillis() <= problemMillis;
  }

  private static boolean isUnhealthy(HealthReport report, String problemReading) {
    List<Reading> critical =
        report.readings().stream().filter(r -> r.state() == HealthState.CRITICAL).toList();
    // A full ledger or uncollected files can affect all machines, and no repair has caused that.
    boolean unrelated =
        !critical.isEmpty()
            && critical.stream()
                .allMatch(
                    r -> Resource.of(r.name()).isPresent() || CollectReading.kindOf(r).isPresent());
    return (report.state() == HealthState.CRITICAL && !unrelated)
        || report.readings().stream()
            .anyMatch(r -> r.name().equals(problemReading) && r.state() != HealthState.OK);
  }
}
