package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.sim.alert.AlertSchedule;
import io.echofield.swarmkit.tools.sim.encryption.EncryptionSchedule;
import io.echofield.swarmkit.tools.sim.retention.RetentionSchedule;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@io.echofield.swarmkit.testing.Campaign
class ScenarioCampaignTest {
  private static final long FIRST = Sizes.firstSeed();

  /** In this seed the feed has used up its allowance for news, and reports a turn late. */
  @Test
  @Needs.Time
  void aMeteredNodeWaitsForATurnThatItsFeedReportsLate() {
    assertThat(HealingSchedule.run(120_676_266).violations()).isEmpty();
  }

  /** The peer's clock is a day off, so that its retained report looks old. */
  @Test
  @Needs.Time
  void aRestartedNodeCountsAnUnwellMeteredPeerThatItHasNotHeardYet() {
    assertThat(HealingSchedule.run(4_500_160).violations()).isEmpty();
  }

  @Test
  @Shortened
  @Needs.Time
  @Gate
  void aFleetRepairsOneNodeAtATimeAndNotWhileMostAreUnhealthy() throws Exception {
    int schedules = Sizes.of("healing.schedules", Sizes.shortened(1, 2), 25);
    ScenarioCampaign.Summary summary =
        ScenarioCampaign.run(
            HealingSchedule::run,
            FIRST,
            FIRST + schedules - 1,
            Runtime.getRuntime().availableProcessors(),
            (seed, passed) -> {});
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.schedules()).isEqualTo(schedules);
    // Otherwise nothing was checked.
    assertThat(summary.actions()).isGreaterThan(schedules);
  }

  @Test
  @Shortened
  @Needs.Time
  @Gate
  void aRuleRepairsTheNextFaultHoweverItsTaskEnded() {
    int seeds = Sizes.of("healing.disturbed", Sizes.shortened(6, 40), 500);
    for (long seed = FIRST; seed < FIRST + seeds; seed++) {
      assertThat(DisturbedRepairs.violations(seed)).as("seed %d", seed).isEmpty();
    }
  }

  @Test
  @Needs.Time
  @Gate
  void eachLastingSilenceIsReportedOnceAndNothingElseIs() throws Exception {
    int schedules = Sizes.of("alarm.schedules", 1, 12);
    ScenarioCampaign.Summary summary =
        ScenarioCampaign.run(
            AlertSchedule::run,
            FIRST,
            FIRST + schedules - 1,
            Runtime.getRuntime().availableProcessors(),
            (seed, passed) -> {});
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.schedules()).isEqualTo(schedules);
    // Otherwise nothing was checked.
    assertThat(summary.actions()).isGreaterThan(4L * schedules);
  }

  @Test
  @Shortened
  @Needs.Time
  @Gate
  void noAnyNodeTaskRunsTwiceAndEachRuns() throws Exception {
    int schedules = Sizes.of("claim.schedules", Sizes.shortened(2, 6), 300);
    ScenarioCampaign.Summary summary =
        ScenarioCampaign.run(
            ClaimSchedule::run,
            FIRST,
            FIRST + schedules - 1,
            Runtime.getRuntime().availableProcessors(),
            (seed, passed) -> {});
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.actions()).isGreaterThan(4L * schedules);
  }

  /** The restored base writes a version with a new key again, which is not the newest one. */
  @Test
  @Shows("K-13")
  @Needs.Time
  void aBaseThatWasRestoredAndChangedTheKeyIsNotLockedOut() {
    assertThat(EncryptionSchedule.run(327).violations()).isEmpty();
  }

  /** A member's answer is lost in a log that ended with a restore or a fork. */
  @Seeded({28, 46, 1321, 2190, 2947})
  @Needs.Time
  @Gate
  void aRestoredOrClonedMemberDoesNotHoldBackEncryption(long seed) {
    assertThat(EncryptionSchedule.run(seed).violations()).isEmpty();
  }

  @Test
  @Shows({"K-17", "K-18"})
  @Shortened
  @Needs.Time
  @Gate
  void encryptionLocksOutNoMemberAndLeaksNothing() throws Exception {
    int schedules = Sizes.of("encryption.schedules", Sizes.shortened(2, 6), 300);
    ScenarioCampaign.Summary summary =
        ScenarioCampaign.run(
            EncryptionSchedule::run,
            FIRST,
            FIRST + schedules - 1,
            Runtime.getRuntime().availableProcessors(),
            (seed, passed) -> {});
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.actions()).isGreaterThan(50L * schedules);
  }

  /** Five seeds in a row have all five attacks. */
  @Test
  @Shows({"O-4", "O-5", "O-6", "O-7", "O-8", "O-9"})
  @Shortened
  @Needs.Time
  @Gate
  void aSwarmThatForgetsRepeatsAndLosesNothing() throws Exception {
    int schedules = Sizes.of("retention.schedules", Sizes.shortened(2, 10), 300);

    ScenarioCampaign.Summary summary =
        ScenarioCampaign.run(
            RetentionSchedule::run,
            FIRST,
            FIRST + schedules - 1,
            Runtime.getRuntime().availableProcessors(),
            (seed, passed) -> {});

    assertThat(summary.failures()).isEmpty();
    assertThat(summary.actions()).isGreaterThan(5L * schedules);
  }

  /**
   * With a wrong clock, a peer confirms a fork just before a floor swallows it (61). One base keeps
   * a fork that the other has never seen (963275492).
   */
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {61, 963_275_492})
  @Needs.Time
  void aRestoredMachineLosesNothingToAFloor(long seed) {
    assertThat(RetentionSchedule.run(seed).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void anEntryThatOvertakesARivalsClaimIsNoReceiptForIt() {
    assertThat(ClaimSchedule.runOnFastLines(1259256).violations()).isEmpty();
  }

  @Test
  void aTaskThatOvertakesItsCreatorsFirstBeaconRunsOnce() {
    assertThat(ClaimSchedule.runOnFastLines(5_200_298).violations()).isEmpty();
  }

  /** Its peer had stopped waiting for its receipts while it was down. */
  @Test
  @Shows("C-17")
  void aTaskThatANodeAddsJustAfterItsCrashRunsOnce() {
    assertThat(ClaimSchedule.run(963_275_644).violations()).isEmpty();
  }

  @Test
  @Shows("C-17")
  @Needs.Time
  void aClaimWithAReceiptFromAcrossASlowLineDoesNotWaitForAnHour() {
    assertThat(ClaimSchedule.run(503_715_266).violations()).isEmpty();
  }

  /**
   * A burst fills a slow line for minutes, or a node knows such a line only by a retained beacon.
   */
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(
      longs = {
        10, 25, 32, 8151, 8176, 11255, 11291, 13067, 13212, 13259, 13296, 14155, 14267, 15153
      })
  @Needs.Time
  void noTaskRunsTwiceAcrossASlowLine(long seed) {
    assertThat(ClaimSchedule.run(seed).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void claimsOnCongestedLinesAreNotReleasedOverAndOver() {
    assertThat(ClaimSchedule.run(940_091).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void aGatewaysStatusCollidesOnTheAirAfterARestart() {
    assertThat(ClaimSchedule.run(234_069_602).violations()).isEmpty();
  }

  /** A node starts beside a radio and gets a task before it knows who is behind that. */
  @Seeded({1280, 1615, 1622, 880052})
  @Needs.Time
  @Gate
  void aNodeThatHasJustStartedAllowsForUnknownCandidates(long seed) {
    assertThat(ClaimSchedule.runOnFastLines(seed).violations()).isEmpty();
  }

  /**
   * Metered nodes lose the one that reports to them, or hear two of them, or brokers are joined.
   */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("meteredSeeds")
  @Needs.Time
  void aMeteredNodeReportsNoFalseSilenceOrReturn(long seed) {
    assertThat(AlertSchedule.run(seed).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void aSuspendedSenderDoesNotCountItsSleepAsAMeteredNodesSilence() {
    assertThat(AlertSchedule.run(4_200_253).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void anOvertakenBeaconOfAFeedDoesNotUndoAReturn() {
    assertThat(AlertSchedule.run(4_300_079).violations()).isEmpty();
  }

  @Seeded({4_300_221, 4_500_009})
  @Needs.Time
  void aSenderWhoseFeedHasEndedUnnoticedRepeatsNoAlert(long seed) {
    assertThat(AlertSchedule.run(seed).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void aSenderThatStillTakesAMachineForStoppedDoesNotCloseItsNewIncident() {
    assertThat(AlertSchedule.run(4_500_198).violations()).isEmpty();
  }

  @Seeded({4_200_267, 4_500_145})
  @Needs.Time
  void alertSchedulesThatOnceFailedHaveNoViolations(long seed) {
    assertThat(AlertSchedule.run(seed).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void aFeedThatLostAMachineLongAgoCausesNoAllClear() {
    assertThat(AlertSchedule.run(910_160).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void anOldShutdownNoticeDoesNotEndTheIncidentsOfALaterCrash() {
    assertThat(AlertSchedule.run(920_299).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void anAllClearMayFollowABrokenBridgeUntilTheNextBeaconIsDue() {
    assertThat(AlertSchedule.run(940_019).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void aSenderThatWasCutOffCountsAnAbsenceFromTheShutdownThatItLearnsOf() {
    assertThat(AlertSchedule.run(14_223_910).violations()).isEmpty();
  }

  @Test
  @Needs.Time
  void aRetainedBeaconAndALateReplayMakeNoAllClear() {
    assertThat(AlertSchedule.run(911_279_095).violations()).isEmpty();
  }

  static LongStream meteredSeeds() {
    return LongStream.of(56, 71, 84, 88, 282, 315, 509, 511, 928, 2119)
        .limit(Sizes.of("alarm.metered", 1, 10));
  }
}
