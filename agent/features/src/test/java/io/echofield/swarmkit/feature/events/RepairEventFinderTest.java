package io.echofield.swarmkit.feature.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairEventFinderTest {
  @Test
  void notesThatArriveTogetherAreOneEventEach() {
    VirtualSwarm swarm = VirtualSwarm.closed(5);
    VirtualNode van = swarm.node("van", swarm.cell("lan"));
    van.rules =
        List.of(
            new Rule(
                "web", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("restart"))));
    van.machine =
        new VirtualMachine() {
          private boolean up;

          @Override
          public Findings runChecks() {
            HealthState state = up ? HealthState.OK : HealthState.CRITICAL;
            return Findings.of(List.of(new Reading("web_up", up ? 1_000 : 0, state)));
          }

          @Override
          public boolean execute(Job.RunAction job) {
            up = true;
            return true;
          }
        };
    van.start();
    RepairEventFinder repairs = new RepairEventFinder();
    assertThat(repairs.next(van.core())).isEmpty();
    swarm.run(1_200_000);
    assertThat(repairs.isCaughtUp(van.core())).isFalse();
    assertThat(repairs.next(van.core()))
        .extracting(FleetEvent::text)
        .containsExactly(
            "van has a problem: web is down. It tries restart.",
            "van repaired itself: web is up. It used restart.");
    assertThat(repairs.isCaughtUp(van.core())).isTrue();
  }

  @Test
  void aRecoveryBeforeAnyActionDoesNotCountAsARepair() {
    VirtualSwarm swarm = VirtualSwarm.closed(5);
    VirtualNode van = swarm.node("van", swarm.cell("lan"));
    van.rules =
        List.of(
            new Rule(
                "web", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("restart"))));
    van.requiresApproval = true;
    van.start();
    RepairEventFinder repairs = new RepairEventFinder();
    assertThat(repairs.next(van.core())).isEmpty();
    van.machine = () -> Findings.of(List.of(new Reading("web_up", 0, HealthState.CRITICAL)));
    swarm.run(300_000);
    List<FleetEvent> begun = repairs.next(van.core());
    assertThat(begun).extracting(FleetEvent::state).containsExactly("running", "degraded");
    assertThat(begun.get(0).text()).startsWith("van has a problem: web is down.");
    van.machine = VirtualMachine.HEALTHY;
    swarm.run(1_200_000);
    assertThat(repairs.next(van.core()))
        .extracting(FleetEvent::state, FleetEvent::resolved)
        .containsExactly(tuple(RepairEventFinder.CANCELLED_STATE, true));
  }

  @ParameterizedTest(name = "machine in mode {0}, rule simulated: {1}")
  @CsvSource({"dry-run, false", "dry-run, true", "auto, true"})
  void theResultSaysWhetherARepairWasSimulated(String mode, boolean simulated) {
    VirtualSwarm swarm = VirtualSwarm.closed(5);
    VirtualNode van = swarm.node("van", swarm.cell("lan"));
    van.rules =
        List.of(
            new Rule(
                "web", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("restart"))));
    van.profile = Optional.of(new NodeProfile(new TreeMap<>(), mode, "", List.of(), false));
    van.dryRun = simulated;
    van.start();
    RepairEventFinder repairs = new RepairEventFinder();
    assertThat(repairs.next(van.core())).isEmpty();
    van.machine = () -> Findings.of(List.of(new Reading("web_up", 0, HealthState.CRITICAL)));
    swarm.run(300_000);
    assertThat(repairs.next(van.core()))
        .extracting(FleetEvent::state)
        .isEqualTo(
            simulated ? List.of("running", RepairEventFinder.DRY_RUN_STATE) : List.of("running"));
  }
}
