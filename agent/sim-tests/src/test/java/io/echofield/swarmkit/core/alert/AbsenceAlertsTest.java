package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Alerts about machines that fall silent, shut down or stay away. */
@Campaign
@Needs.Time
class AbsenceAlertsTest extends WatchedSwarm {
  @Test
  void aMachineWhoseLossOnlyAGatewayReportsAfterARestartIsMissedAsUsual() {
    VirtualNode gate = swarm.node("gate", near, far);
    gate.maxAgeMillis = 15 * MINUTE;
    gate.start();
    far.publishesWills = true;
    run(12);
    VirtualNode hut = distant.get(0);

    base.crash();
    base.cut(far);
    swarm.run(3 * MINUTE);
    hut.crash();
    base.start();
    watch = new AlertWatch(IncidentSettings.DEFAULT, List.of());
    watch.restoreLinks(Map.of(hut.author(), far.name()));
    run(15);

    assertThat(base.core().board().view(hut.author(), base.wallMillis()).orElseThrow().via())
        .hasValue(gate.author());
    assertThat(told).singleElement().asString().contains("BEGUN", "[hut-1]");
  }

  @Test
  @Shows("A-1")
  void aSilentMachineAndItsReturnAreEachReportedOnce() {
    mast.crash();
    run(9);
    assertThat(told).isEmpty();
    run(30);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []");
    mast.start();
    run(5);
    assertThat(told).hasSize(2).last().isEqualTo("BACK SILENT  [mast] []");
  }

  @Test
  @Shows("A-2")
  void aDelayedAllClearWaitsWhileTheMachinesBeaconIsOverdue() {
    near.publishesWills = false;
    mast.crash();
    run(15);
    open = false;
    mast.start();
    run(5);

    // No broker reports this crash, so the mast still appears reachable when alerts can leave.
    mast.crash();
    run(1);
    assertThat(base.core().board().isOverdue(mast.author(), base.wallMillis())).isTrue();
    open = true;
    run(15);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []");

    mast.start();
    run(5);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []", "BACK SILENT  [mast] []");
  }

  @Test
  void theSilenceOfACalmMachineCountsFromWhenItsConnectionBroke() {
    start(9);
    far.publishesWills = true;
    VirtualNode hut = distant.get(0);
    LongSupplier quietMillis =
        () ->
            base.wallMillis()
                - base.core().board().peer(hut.author()).orElseThrow().lastSeenWallMillis();
    assertThat(swarm.runUntil(() -> quietMillis.getAsLong() > 150_000, 20 * MINUTE))
        .isNotNegative();

    hut.crash();
    run(9);
    assertThat(told).isEmpty();
    run(4);
    assertThat(told).containsExactly("BEGUN SILENT  [hut-1] []");
  }

  @Test
  void aMemberThatNeverReportedRaisesOneAlarm() {
    joins("hut-4", 2);
    run(30);
    assertThat(told).containsExactly("BEGUN SILENT  [hut-4] []");
    VirtualNode second = joins("hut-5", 3);
    run(30);
    assertThat(told).hasSize(2).last().isEqualTo("BEGUN SILENT  [hut-5] []");
    second.start();
    run(5);
    assertThat(told).hasSize(3).last().isEqualTo("BACK SILENT  [hut-5] []");
  }

  @Test
  void aStartingNodeSendsOneMessageForAllMembersThatNeverReported() {
    joins("hut-4", 2);
    run(5);
    joins("hut-5", 3);
    watch = new AlertWatch(IncidentSettings.DEFAULT, List.of());
    run(30);
    assertThat(told).containsExactly("BEGUN SILENT  [hut-4, hut-5] []");
  }

  /** Makes a new node a member, without starting it. */
  private VirtualNode joins(String name, int rosterVersion) {
    VirtualNode node = swarm.node(name, far);
    Body.RosterItem.Member member =
        new Body.RosterItem.Member(
            node.id(), node.keys().publicKey(), List.of(Capability.R0), List.of(), 0);
    HybridTime now = HybridTime.ofWall(base.wallMillis());
    base.importEntries(List.of(swarm.parts().rosterItem(rosterVersion, 1, member, now)));
    return node;
  }

  @Test
  void anIncidentThatEndedBeforeItWasReportedIsOneMessage() {
    open = false;
    mast.crash();
    run(15);
    mast.start();
    run(5);
    open = true;
    run(10);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []");
  }

  @Test
  void aNoteThatArrivesBeforeItsPredecessorHasNoEffect() {
    mast.crash();
    run(15);
    VirtualNode hut = distant.get(0);
    List<Author> left = List.of(hut.author());
    TaskKey incident = watch.alertIndex().incidents().iterator().next().task();
    record("", AlertTasks.allClearNote(incident, left, left, ""));
    hut.crash();
    run(15);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []", "BEGUN SILENT  [hut-1] []");
  }

  @Test
  void aMachineThatWasStoppedAsPlannedRaisesNoAlarm() {
    mast.sendShutdownNotice();
    swarm.run(1_000);
    mast.leave();
    run(60);
    assertThat(told).isEmpty();
  }

  private void terminate(List<VirtualNode> nodes) {
    nodes.forEach(VirtualNode::sendSignalShutdownNotice);
    swarm.run(1_000);
    nodes.forEach(VirtualNode::leave);
  }

  @Test
  @Shows("A-5")
  void machinesThatShutDownUnaskedAndStayAwayAreOneAlert() {
    long down = base.wallMillis();
    terminate(distant);
    run(9);
    assertThat(told).isEmpty();
    run(3);
    assertThat(told).containsExactly("BEGUN SHUTDOWN  [hut-1, hut-2, hut-3] []");
    assertThat(sinceMillis).isBetween(down, down + 1_000);

    distant.forEach(VirtualNode::start);
    run(5);
    assertThat(told).hasSize(2).last().isEqualTo("BACK SHUTDOWN  [hut-1, hut-2, hut-3] []");
  }

  @Test
  void aRestartRaisesNoAlertAndEndsNoIncident() {
    reads("pump_up");
    run(15);
    terminate(List.of(mast));
    run(3);
    mast.start();
    run(30);

    assertThat(told).containsExactly("BEGUN CRITICAL  [mast] []");
  }

  @Test
  void aStartThatFailsAfterAPlannedStopIsReported() {
    mast.leave();
    run(5);
    mast.start();
    swarm.run(500);
    terminate(List.of(mast));
    run(15);

    assertThat(told).containsExactly("BEGUN SHUTDOWN  [mast] []");
  }

  @Test
  void aDeclaredShutdownRaisesNoAlert() {
    long until = base.wallMillis() + 600 * MINUTE;
    record("", AlertTasks.presence(mast.author(), Announcement.State.AWAY, until, 0));
    distant
        .get(0)
        .command(AlertTasks.presence(distant.get(0).author(), Announcement.State.SOMETIMES, 0, 0));
    distant.get(1).machine = () -> Findings.of(List.of(new Reading("pause", 0, HealthState.OK)));
    run(2);
    terminate(List.of(mast));
    terminate(distant);
    run(1);
    record(
        "",
        AlertTasks.acknowledgement(
            distant.get(2).author(), Acknowledgement.MISSING, HealthState.CRITICAL, until, ""));
    run(60);

    assertThat(told).isEmpty();
  }

  @Test
  void aSenderThatExpectsShutdownsReportsNone() {
    watch =
        new AlertWatch(
            new IncidentSettings(10 * MINUTE, true, IncidentSettings.SETTLE_MILLIS), List.of());
    terminate(List.of(mast));
    run(60);

    assertThat(told).isEmpty();
  }

  @Test
  void faultsThatBeginTogetherAreOneAlert() {
    reads("camera_up");
    run(1);
    reads("camera_up", "pump_up");
    run(60);

    assertThat(subjects()).containsExactly("BEGUN camera_up pump_up");
  }

  @Test
  void aMachineThatWentDownWithTheSenderIsReportedAfterTheSendersStart() {
    base.crash();
    terminate(List.of(mast));
    distant.get(0).crash();
    swarm.run(15_000);
    base.start();
    watch = new AlertWatch(IncidentSettings.DEFAULT, List.of());
    run(11);

    assertThat(told)
        .containsExactlyInAnyOrder("BEGUN SHUTDOWN  [mast] []", "BEGUN SILENT  [hut-1] []");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSenderThatStoodStillReportsOnlyWhatIsStillMissing(boolean monoRuns) {
    mast.crash();
    distant.get(0).crash();
    run(9);
    base.suspend();
    mast.start();
    swarm.run(120 * MINUTE);
    if (monoRuns) {
      base.thaw();
    } else {
      base.resume();
    }
    run(15);

    assertThat(told).containsExactly("BEGUN SILENT  [hut-1] []");
  }

  @Test
  void waitingForItsOwnBrokerIsNoSilenceOfTheOthersUnlessThatLasts() {
    waitsForBroker = true;
    far.stopBroker();
    run(12);
    far.startBroker();
    waitsForBroker = false;
    run(15);
    assertThat(told).isEmpty();

    waitsForBroker = true;
    far.stopBroker();
    run(25);
    assertThat(told).containsExactly("BEGUN SILENT far [hut-1, hut-2, hut-3] []");
  }

  @Test
  void anAnnouncementIsNotLostBehindManyNewerOnes() {
    record("", AlertTasks.presence(mast.author(), Announcement.State.SOMETIMES, 0, 0));
    swarm.run(1_000);
    swarm.nodes().stream().filter(node -> !node.equals(base)).forEach(VirtualNode::crash);
    for (int i = 0; i < 2_100; i++) {
      record("", AlertTasks.presence(base.author(), Announcement.State.STAYS, 0, 1));
    }

    AlertIndex alertIndex = new AlertIndex();
    while (!alertIndex.catchUp(base.core())) {
      assertThat(alertIndex.senders()).as("a part of the book").isEmpty();
    }

    assertThat(alertIndex.isIntermittent(mast.author())).isTrue();
  }

  @Test
  void aBrokenLinkIsOneMessageThatNamesIt() {
    far.stopBroker();
    run(20);
    assertThat(told).containsExactly("BEGUN SILENT far [hut-1, hut-2, hut-3] []");
    far.startBroker();
    run(5);
    assertThat(told).hasSize(2).last().isEqualTo("BACK SILENT far [hut-1, hut-2, hut-3] []");
  }

  @Test
  void machinesThatFallSilentTogetherAreOneMessage() {
    distant.forEach(VirtualNode::crash);
    run(20);
    assertThat(told).containsExactly("BEGUN SILENT  [hut-1, hut-2, hut-3] []");
    distant.get(0).start();
    run(20);
    assertThat(told).hasSize(2).last().isEqualTo("BACK SILENT  [hut-1] [hut-2, hut-3]");
  }

  @Test
  void aShortSilentAfterStillNamesAllMachinesThatFellSilentTogether() {
    far.publishesWills = true;
    watch =
        new AlertWatch(
            new IncidentSettings(MINUTE, false, IncidentSettings.SETTLE_MILLIS), List.of());
    run(3);
    for (VirtualNode hut : distant) {
      // A start sets the time of the last beacon.
      hut.crash();
      hut.start();
      swarm.run(1_000);
      hut.crash();
      runMillis(20_000);
    }
    run(5);
    assertThat(told).containsExactly("BEGUN SILENT  [hut-1, hut-2, hut-3] []");
  }

  @Test
  void aLastingAlarmIsRepeatedOnceADay() {
    start(3);
    mast.crash();
    run(26 * 60);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []", "LASTS SILENT  [mast] []");
  }

  @Test
  void aKnownProblemIsNotRepeatedUntilItsAckExpiresButItsEndIsReported() {
    start(3);
    mast.crash();
    run(15);
    long until = base.clock.now().wallMillis() + 30 * 60 * MINUTE;
    record(
        "",
        AlertTasks.acknowledgement(
            mast.author(), Acknowledgement.MISSING, HealthState.CRITICAL, until, ""));
    run(29 * 60);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []");
    run(2 * 60);
    assertThat(told).hasSize(2).last().isEqualTo("LASTS SILENT  [mast] []");
    record(
        "",
        AlertTasks.acknowledgement(
            mast.author(), Acknowledgement.MISSING, HealthState.CRITICAL, 2 * until, ""));
    mast.start();
    run(5);
    assertThat(told).hasSize(3).last().isEqualTo("BACK SILENT  [mast] []");
    mast.crash();
    run(15);
    assertThat(told).hasSize(4).last().isEqualTo("BEGUN SILENT  [mast] []");
  }

  @Test
  void aPlainMemberCannotDeclareTheProblemOfAnotherKnown() {
    long until = base.clock.now().wallMillis() + 600 * MINUTE;
    mast.crash();
    run(2);
    distant
        .get(0)
        .command(
            AlertTasks.acknowledgement(
                mast.author(), Acknowledgement.MISSING, HealthState.CRITICAL, until, ""));
    run(15);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []");
  }

  @Test
  void aFlappingMachineIsNotReportedEachTime() {
    for (int i = 0; i < 8; i++) {
      mast.crash();
      run(15);
      mast.start();
      run(5);
    }
    assertThat(told)
        .filteredOn(text -> text.startsWith("BEGUN"))
        .hasSize(OpenIncidents.FLAPPING_THRESHOLD);
    run(70);
    assertThat(told)
        .hasSize(2 * OpenIncidents.FLAPPING_THRESHOLD)
        .last()
        .isEqualTo("BACK SILENT  [mast] []");
  }

  @Test
  void anAnnouncedAbsenceRaisesAnAlarmOnlyWhenOverdue() {
    long until = base.clock.now().wallMillis() + 60 * MINUTE;
    record("", AlertTasks.presence(mast.author(), Announcement.State.AWAY, until, 0));
    mast.crash();
    run(59);
    assertThat(told).isEmpty();
    run(15);
    assertThat(told).containsExactly("BEGUN LATE  [mast] []");
  }

  @Test
  void anAbsenceIsOverWhenTheMachineIsBack() {
    long until = base.clock.now().wallMillis() + 30 * MINUTE;
    record("", AlertTasks.presence(mast.author(), Announcement.State.AWAY, until, 0));
    run(60);
    mast.sendShutdownNotice();
    swarm.run(1_000);
    mast.leave();
    run(60);
    assertThat(told).isEmpty();
  }

  @Test
  void aWithdrawnAbsenceRaisesTheAlarmAgain() {
    mast.crash();
    run(12);
    long until = base.clock.now().wallMillis() + 24 * 60 * MINUTE;
    record("", AlertTasks.presence(mast.author(), Announcement.State.AWAY, until, 0));
    run(5);
    record("", AlertTasks.presence(mast.author(), Announcement.State.HERE, 0, 0));
    run(12);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []", "BEGUN SILENT  [mast] []");
  }

  @Test
  @Shows("A-3")
  void onlyOperatorsAndTheMachineItselfAnnounceThatItIsAway() {
    long until = base.clock.now().wallMillis() + 24 * 60 * MINUTE;
    VirtualNode stranger = distant.get(0);
    assertThat(base.core().ledger().isOperator(stranger.author())).isFalse();
    stranger.command(AlertTasks.presence(mast.author(), Announcement.State.AWAY, until, 0));
    run(1);
    mast.crash();
    run(15);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []");
  }

  @Test
  void aMachineThatIsForgottenIsNotReportedAgain() {
    mast.crash();
    run(15);
    base.command(new Command.ForgetPeer(mast.author()));
    run(60);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []");
    assertThat(watch.alertIndex().isShutDown(mast.author(), 0, false)).isTrue();
  }

  @Test
  void aMachineThatRegularlyComesAndGoesRaisesNoAlarm() {
    mast.command(AlertTasks.presence(mast.author(), Announcement.State.SOMETIMES, 0, 0));
    run(1);
    mast.crash();
    run(60);
    assertThat(told).isEmpty();
  }

  @Test
  void aMachineThatSwitchesItselfOffOrStaysDownAfterARestartIsReported() {
    long session = mast.core().session();
    mast.command(AlertTasks.presence(mast.author(), Announcement.State.OFF, 0, session));
    VirtualNode hut = distant.get(0);
    hut.command(
        AlertTasks.presence(hut.author(), Announcement.State.RESTART, 0, hut.core().session()));
    run(1);
    List.of(mast, hut).forEach(VirtualNode::sendShutdownNotice);
    swarm.run(1_000);
    List.of(mast, hut).forEach(VirtualNode::leave);
    run(10);
    assertThat(told).containsExactly("BEGUN OFF  [mast] []");
    run(10);
    assertThat(told).hasSize(2).last().isEqualTo("BEGUN LATE  [hut-1] []");
  }

  @Test
  void aMachineThatDiesDuringMaintenanceIsReportedAfterwards() {
    mast.machine = () -> Findings.of(List.of(new Reading("temp_c", 99_000, HealthState.CRITICAL)));
    run(15);
    assertThat(told).containsExactly("BEGUN CRITICAL  [mast] []");
    mast.machine =
        () ->
            Findings.of(
                List.of(
                    new Reading("temp_c", 99_000, HealthState.CRITICAL),
                    new Reading("pause", 20_000, HealthState.OK)));
    run(2);
    mast.crash();
    run(15);
    assertThat(told).hasSize(1);
    run(20);
    assertThat(told).hasSize(2).last().isEqualTo("BEGUN SILENT  [mast] []");
  }

  @Test
  void noAlarmIsRaisedDuringMaintenance() {
    mast.machine = () -> Findings.of(List.of(new Reading("pause", 40_000, HealthState.OK)));
    run(2);
    mast.crash();
    run(35);
    assertThat(told).isEmpty();
    run(10);
    assertThat(told).containsExactly("BEGUN SILENT  [mast] []");
  }

  @Test
  @Shows("A-2")
  void twoNodesThatCanSendTakeTurns() {
    VirtualNode hut = distant.get(0);
    hut.command(AlertTasks.senderDeclaration(true));
    run(1);
    LastLinks links = new LastLinks();
    AlertIndex alertIndex = new AlertIndex();
    assertThat(alertIndex.catchUp(base.core())).isTrue();
    assertThat(alertIndex.senders()).containsExactlyInAnyOrder(base.author(), hut.author());
    SenderOrder order = new SenderOrder(alertIndex, links);
    AlertedMachine silent = new AlertedMachine(mast.author(), 1, "mast", Optional.empty());
    long now = base.clock.now().wallMillis();
    List<Long> waits =
        List.of(
            order.waitMillis(base.core(), silent, Optional.empty(), now),
            order.waitMillis(hut.core(), silent, Optional.empty(), now));
    assertThat(waits).containsExactlyInAnyOrder(0L, SenderOrder.TURN_MILLIS);
    // Whoever reported an incident also ends it.
    assertThat(order.waitMillis(base.core(), silent, Optional.of(base.author()), now)).isZero();
    assertThat(order.waitMillis(base.core(), silent, Optional.of(hut.author()), now))
        .isEqualTo(SenderOrder.TURN_MILLIS);
    hut.crash();
    run(3);
    now = base.clock.now().wallMillis();
    assertThat(order.waitMillis(base.core(), silent, Optional.of(hut.author()), now)).isZero();
  }

  @Test
  void removingAMachineClosesItsIncidentWithOneAlert() {
    VirtualNode hut = distant.get(0);
    hut.crash();
    reads("disk_free_pct");
    run(20);
    told.clear();

    int version = 2;
    for (VirtualNode gone : List.of(hut, mast)) {
      Body.RosterItem.Item revoke = new Body.RosterItem.Revoke(gone.author(), List.of());
      base.importEntries(List.of(swarm.parts().rosterItem(version++, 1, revoke)));
      run(5);
    }

    assertThat(told).containsExactly("REMOVED SILENT  [hut-1] []", "REMOVED CRITICAL  [mast] []");
  }
}
