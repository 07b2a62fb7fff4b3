package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Alerts about critical readings, and their all-clears. */
@Campaign
@Needs.Time
class ReadingAlertsTest extends WatchedSwarm {
  @Test
  void eachFaultOfAMachineHasItsOwnAlertAndItsOwnDuration() {
    reads("camera_up");
    run(20);
    reads("camera_up", "pump_up");
    run(20);
    reads("pump_up");
    run(20);
    reads();
    run(20);

    assertThat(subjects())
        .containsExactly("BEGUN camera_up", "BEGUN pump_up", "BACK camera_up", "BACK pump_up");
    assertThat(alerts.subList(2, 4))
        .allSatisfy(each ->
            assertThat(each.untilMillis() - each.sinceMillis())
                .isBetween(39 * MINUTE, 41 * MINUTE));
  }

  @Test
  void aReadingThatSharedAnAlertIsNewsWhenItFailsAgain() {
    reads("camera_up", "pump_up");
    run(15);
    reads("camera_up");
    run(15);
    reads("camera_up", "pump_up");
    run(60);

    assertThat(subjects()).containsExactly("BEGUN camera_up pump_up", "BEGUN pump_up");
  }

  @Test
  void aFaultThatPausesNowAndThenIsOneAlert() {
    for (int i = 0; i < 30; i++) {
      reads("pump_up");
      run(2);
      reads();
      run(2);
    }
    assertThat(subjects()).containsExactly("BEGUN pump_up");
    assertThat(alerts.get(0).machines().get(0).flapping()).isTrue();

    run(10);
    assertThat(subjects()).containsExactly("BEGUN pump_up", "BACK pump_up");
  }

  @Test
  void rarePeaksRaiseNoAlert() {
    for (int i = 0; i < 30; i++) {
      reads("load_pct");
      run(1);
      reads();
      run(8);
    }

    assertThat(told).isEmpty();
  }

  @Test
  void aFaultThatKeepsReturningGetsItsLastAllClear() {
    for (int i = 0; i < OpenIncidents.FLAPPING_THRESHOLD; i++) {
      reads("pump_up");
      run(15);
      reads();
      run(15);
    }
    run(60);

    assertThat(subjects())
        .hasSize(2 * OpenIncidents.FLAPPING_THRESHOLD)
        .last()
        .isEqualTo("BACK pump_up");
  }

  @Test
  void anIncidentOfAReleasedSenderCoversOnlyTheFaultsOfItsTime() {
    reads("camera_up");
    run(5);
    List<Author> machines = List.of(mast.author());
    record(
        "",
        AlertTasks.incident("abcd", Kind.CRITICAL, "", "", base.wallMillis(), machines, false, ""));
    run(5);
    watch = new AlertWatch(IncidentSettings.DEFAULT, List.of());
    run(30);
    assertThat(told).isEmpty();

    reads("camera_up", "pump_up");
    run(30);
    assertThat(subjects()).containsExactly("BEGUN pump_up");
  }

  private void asksBefore(String action, String reading) {
    mast.rules =
        List.of(
            new Rule(
                "rule", List.of(Term.down(reading, Hold.USUAL)), List.of(new ActionName(action))));
    mast.requiresApproval = true;
    mast.restart();
  }

  @Test
  void anAlertOffersOnlyTheRepairOfItsOwnFault() {
    asksBefore("noop", "camera");
    reads("camera_up");
    run(20);
    reads("camera_up", "pump_up");
    run(20);

    assertThat(subjects()).containsExactly("BEGUN camera_up", "BEGUN pump_up");
    assertThat(alerts)
        .extracting(each -> each.machines().get(0).stalledTask().map(StalledTask::action))
        .containsExactly(Optional.of("noop"), Optional.empty());
  }

  @Test
  void aKnownReadingIsReportedOnlyIfAnotherOneBecomesCritical() {
    Reading hot = new Reading("temp_c", 99_000, HealthState.CRITICAL);
    long until = base.clock.now().wallMillis() + 600 * MINUTE;
    record(
        "", AlertTasks.acknowledgement(mast.author(), "temp_c", HealthState.CRITICAL, until, ""));
    mast.machine = () -> Findings.of(List.of(hot));
    run(30);
    assertThat(told).isEmpty();
    mast.machine = () -> Findings.of(List.of(hot, new Reading("web_up", 0, HealthState.CRITICAL)));
    run(15);
    assertThat(told).containsExactly("BEGUN CRITICAL  [mast] []");
  }

  @Test
  void aLastingCriticalStateIsReported() {
    Reading hot = new Reading("temp_c", 99_000, HealthState.CRITICAL);
    mast.machine = () -> Findings.of(List.of(hot));
    run(9);
    assertThat(told).isEmpty();
    run(5);
    assertThat(told).containsExactly("BEGUN CRITICAL  [mast] []");
    mast.machine = VirtualMachine.HEALTHY;
    run(5);
    assertThat(told).hasSize(2).last().isEqualTo("BACK CRITICAL  [mast] []");
  }

  @Test
  void aMachineThatTriesAnotherRepairIsNotHealthyYet() {
    mast.rules =
        List.of(
            new Rule(
                "web", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("broken"))));
    mast.restart();
    mast.machine = () -> Findings.of(List.of(new Reading("web_up", 0, HealthState.CRITICAL)));
    run(6 * 60);
    assertThat(mast.executedJobs).hasSizeGreaterThan(2);
    assertThat(told).containsExactly("BEGUN CRITICAL  [mast] []");
  }

  @Test
  void aNodeThatStartsInACriticalStateSaysSinceWhenItKnows() {
    base.machine = () -> Findings.of(List.of(new Reading("temp_c", 99_000, HealthState.CRITICAL)));
    swarm.run(2 * MINUTE);
    watch = new AlertWatch(IncidentSettings.DEFAULT, List.of());
    long started = base.clock.now().wallMillis();
    run(12);
    assertThat(told).containsExactly("BEGUN CRITICAL  [base] []");
    assertThat(sinceMillis).isBetween(started, started + MINUTE);
  }
}
