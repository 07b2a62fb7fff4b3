package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a rule or a person deals with a problem. */
@Campaign
class RepairProblemsTest extends ProblemStory {
  private void repairsWeb(boolean asks) {
    van.rules =
        List.of(
            new Rule(
                "web", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("noop"))));
    van.requiresApproval = asks;
    van.remedyMillis = 30 * MINUTE;
    van.restart();
    reads(van, WEB_DOWN);
    run(5);
  }

  @Test
  void aProblemThatARuleRepairsNeedsNoPerson() {
    repairsWeb(false);
    assertThat(brief()).containsExactly("service-down [van] nobody");
    assertThat(only()).containsEntry("by_itself", true).doesNotContainKeys("next", "command");
    assertThat(only().get("details").toString()).contains("repair-runs");
  }

  @ParameterizedTest
  @CsvSource({"web: it is transient, repairs=web", "web: it belongs to EchoField,"})
  @Needs.Time
  @Gate
  void aRepairThatConsentRefusesIsNoRecovery(String refusal, String word) {
    Term down = Term.down("web", Hold.USUAL);
    van.rules = List.of(new Rule("web", List.of(down), List.of(new ActionName("noop"))));
    van.remedyText = "refused: repairs=* does not cover " + refusal;
    van.machine =
        new VirtualMachine() {
          @Override
          public Findings runChecks() {
            return Findings.of(List.of(WEB_DOWN));
          }

          @Override
          public boolean execute(Job.RunAction remedy) {
            return false;
          }
        };
    van.restart();

    for (int minutes : List.of(5, 40)) {
      run(minutes);
      assertThat(only()).containsEntry("code", "service-down").containsEntry("by_itself", false);
      assertThat(only().toString())
          .contains("noop was " + van.remedyText)
          .doesNotContain("did not help");
      if (word == null) {
        assertThat(only().toString()).doesNotContain("config accept");
      } else {
        assertThat(only()).containsEntry("command", "sudo echofield config accept " + word);
      }
    }
  }

  @Test
  void aRepairThatWaitsForApprovalIsNoRecovery() {
    repairsWeb(true);
    assertThat(only())
        .containsEntry("code", "service-down")
        .containsEntry("stuck", "approval")
        .containsEntry("by_itself", false)
        .extractingByKey("command", STRING)
        .matches("echofield task approve [0-9a-f]{8}");
  }

  /** Lets a web server fail whose rule has not fired two minutes later. */
  private void webFailsBeforeItsRule(VirtualNode node, String action, long holdMinutes) {
    Term down = Term.down("web", Hold.time(holdMinutes * MINUTE));
    node.rules = List.of(new Rule("web", List.of(down), List.of(new ActionName(action))));
    node.remedyMillis = 30 * MINUTE;
    node.restart();
    reads(node, WEB_DOWN);
    run(2);
  }

  @Test
  @Needs.Time
  @Gate
  void aProblemThatARuleIsAboutToRepairNeedsNoPersonAtAnyTime() {
    webFailsBeforeItsRule(van, "noop", 5);
    assertThat(only().get("details").toString()).contains("repair-due");
    for (int second = 0; second < 300; second++) {
      swarm.run(1_000);
      assertThat(brief()).containsExactly("service-down [van] nobody");
    }
    assertThat(only().get("details").toString()).contains("repair-runs");
  }

  @Test
  void thisNodeKnowsOfItsOwnDueRepair() {
    webFailsBeforeItsRule(base, "noop", 5);
    assertThat(brief()).containsExactly("service-down [base] nobody");
  }

  @ParameterizedTest
  @CsvSource({
    "noop, 60, false, false",
    "notify, 5, false, false",
    "noop, 5, true, false",
    "noop, 5, false, true"
  })
  void aRuleThatActsLateOrNotByItselfLeavesTheProblemToAPerson(
      String action, long holdMinutes, boolean asks, boolean dryRun) {
    van.requiresApproval = asks;
    van.dryRun = dryRun;
    webFailsBeforeItsRule(van, action, holdMinutes);
    assertThat(brief()).containsExactly("service-down [van] on-site");
  }

  @Test
  void aDueRepairHidesNoOtherFaultAndEndsWithAPause() {
    webFailsBeforeItsRule(base, "noop", 8);
    reads(base, WEB_DOWN, FULL);
    run(2);
    assertThat(brief()).containsExactly("disk-low [base] you");
    reads(base, WEB_DOWN, new Reading("pause", 0, HealthState.OK));
    run(2);
    assertThat(brief()).containsExactly("service-down [base] you");
  }

  @Test
  void anApprovalIsNotOfferedForAnotherFault() {
    repairsWeb(true);
    reads(van, FULL, WEB_DOWN);
    run(2);
    assertThat(rows())
        .extracting(row -> row.get("code"))
        .containsExactly("disk-low", "needs-approval");
    assertThat(rows().get(0)).doesNotContainKeys("command", "stuck");
    assertThat(rows().get(1).get("command").toString()).startsWith("echofield task approve ");
  }

  @Test
  void aPauseWithoutAnEndNeedsAPersonAtThatMachine() {
    reads(van, new Reading("pause", 0, HealthState.OK));
    reads(huts.get(0), new Reading("web_pause", 120_000, HealthState.OK));
    run(11);
    assertThat(brief()).containsExactly("paused [van] on-site", "paused-until [hut-1] nobody");
    assertThat(rows().get(0)).containsEntry("type_on", name(van));
    assertThat(rows().get(0).get("next").toString()).contains("--on " + name(van));
    assertThat(rows().get(1)).extractingByKey("fields", MAP).containsEntry("check", "web");
  }
}
