package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Scoring;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.List;

/**
 * Reports that this node's rules are about to repair its worst readings. The ledger shows a repair
 * only once its rule has fired, and peers do not know the rules. Not thread-safe.
 */
public final class DueRepairs {
  /** Name of the reading that announces an imminent repair. Its value is 1 and its state is OK. */
  public static final String READING = "repair_due";

  private final NodeContext node;
  private final RepairRecorder repairs;

  public DueRepairs(NodeContext node, RepairRecorder repairs) {
    this.node = node;
    this.repairs = repairs;
  }

  /**
   * Returns whether a report announces the repair of one of its readings.
   *
   * @param ageMillis the age of the report
   */
  public static boolean covers(HealthReport report, Reading reading, long ageMillis) {
    return ageMillis < RepairInProgress.GRACE_PERIOD_MILLIS
        && reading.state() == report.state()
        && report.reading(READING).isPresent();
  }

  /**
   * Returns {@link #READING} if rules are about to repair all of the worst readings, otherwise an
   * empty list.
   */
  List<Reading> readings(List<Reading> measured, Now now) {
    HealthState worst = Scoring.of(measured).state();
    boolean isDue =
        worst != HealthState.OK
            && !node.roster.isPaused()
            && measured.stream().noneMatch(each -> each.name().equals(HealthReport.PAUSE))
            && measured.stream()
                .filter(each -> each.state() == worst)
                .allMatch(each -> isDue(each, now));
    return isDue ? List.of(new Reading(READING, 1_000, HealthState.OK)) : List.of();
  }

  private boolean isDue(Reading reading, Now now) {
    return repairs.healer().episodes().stream()
        .filter(episode -> episode.rule().trouble().reading().equals(reading.name()))
        .anyMatch(
            episode -> episode.isConditionTrue() && isAutomatic(episode) && actsSoon(episode, now));
  }

  private boolean isAutomatic(Episode episode) {
    ExecutionGate gate = node.parts.gate();
    String rule = episode.rule().name();
    return episode.phase() != Phase.FINISHED
        && !gate.needsApprovalPerAction(rule)
        && episode.rule().steps().stream()
            .anyMatch(step ->
                gate.precautions(step).makesChanges() && gate.whyPassive(rule, step).isEmpty());
  }

  /** Whether the rule will act within the grace period for self-healing. */
  private boolean actsSoon(Episode episode, Now now) {
    long run = repairs.state(now).runMillis();
    long unitMillis =
        episode.rule().trouble().hold().millis() > 0 ? 1 : node.settings.healthMillis();
    long blockedUntilRun =
        repairs
            .healer()
            .rateLimitDelay(episode, false, repairs.guard().isAlone(now), run)
            .map(Healer.Delay::untilRunMillis)
            .orElse(run);
    long waitMillis =
        Math.max(
            episode.remainingUntilFiring() * unitMillis,
            Math.max(blockedUntilRun, episode.state().notBefore()) - run);
    return waitMillis
        <= RepairInProgress.GRACE_PERIOD_MILLIS - episode.problemMillis(now.monoMillis());
  }
}
