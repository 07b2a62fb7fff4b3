package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.SizedSwarms;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The base of a virtual swarm lists each problem once, with who must act. */
@Campaign
class ProblemsTest {
  private static final long MINUTE = 60_000;
  private static final Reading HOT = new Reading("temp_c", 96_000, HealthState.DEGRADED);
  private static final Reading FULL = new Reading("disk_free_pct", 2_100, HealthState.CRITICAL);
  private static final Reading WEB_DOWN = new Reading("web_up", 0, HealthState.CRITICAL);

  private final VirtualSwarm swarm =
      SizedSwarms.closed(37, Sizes.of("beacons-per-minute", 1, SizedSwarms.BEACONS_MAX));
  private final VirtualCell near = swarm.cell("near");
  private final VirtualCell ridge = swarm.cell("ridge");
  private final VirtualNode base = swarm.node("base", near, ridge);
  private final VirtualNode van = swarm.node("van", near);
  private final List<VirtualNode> huts =
      Stream.of("hut-1", "hut-2", "hut-3").map(name -> swarm.node(name, ridge)).toList();
  private final List<Reason> outside = new ArrayList<>();
  private FleetHistory memory = new FleetHistory();
  private FleetHistory.SavedState kept;
  private long ridgeSince;
  private LinkStatus.State working = LinkStatus.State.UP;

  @BeforeEach
  void start() {
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    ridgeSince = base.wallMillis();
    run(2);
    assertThat(rows()).isEmpty();
  }

  private List<LinkStatus> links() {
    return Stream.of(near, ridge)
        .map(
            cell ->
                new LinkStatus(
                    cell.name(),
                    "mqtt",
                    "",
                    cell.isUp() ? working : LinkStatus.State.DOWN,
                    cell.isUp() ? "" : "connection refused",
                    "",
                    ridgeSince,
                    0,
                    0,
                    0,
                    0,
                    0))
        .toList();
  }

  /**
   * Lets minutes pass while the base glances as an agent does. Returns how often states changed.
   */
  private int run(long minutes) {
    int changes = 0;
    for (long passed = 0; passed < minutes * MINUTE; passed += 10_000) {
      swarm.run(10_000);
      Optional<FleetHistory.SavedState> changed =
          memory.recordStateChanges(base.core(), links(), base.wallMillis());
      kept = changed.orElse(kept);
      changes += changed.isPresent() ? 1 : 0;
    }
    return changes;
  }

  private void restartBase(Runnable meanwhile) {
    base.crash();
    meanwhile.run();
    swarm.run(20 * MINUTE);
    base.start();
    ridgeSince = base.wallMillis();
    memory = new FleetHistory();
    memory.restore(base.core(), kept);
    run(2);
  }

  private List<Map<String, Object>> rows() {
    return rows(links());
  }

  private List<Map<String, Object>> rows(List<LinkStatus> links) {
    AgentInfo info =
        new AgentInfo(
            base.id(),
            "swarm",
            Path.of("/"),
            true,
            IncidentSettings.DEFAULT,
            () -> "",
            List::of,
            any -> Optional.empty());
    while (!base.core().ledger().index().advanceAll()
        || !memory.alertIndex().catchUp(base.core())) {
      swarm.run(1);
    }
    NodeSnapshot snapshot = NodeSnapshot.of(base.core(), info, links, memory, base.wallMillis());
    return Problems.rows(Problems.of(snapshot, outside), base.wallMillis()).stream()
        .<Map<String, Object>>map(JsonRecords::write)
        .toList();
  }

  private List<String> brief() {
    return rows().stream()
        .map(row -> row.get("code") + " " + nodes(row) + " " + row.get("who"))
        .toList();
  }

  /** The roster of a virtual swarm names nodes after their keys. */
  private String name(VirtualNode node) {
    return base.core().nameOf(node.author());
  }

  private List<String> nodes(Map<String, Object> row) {
    List<?> named = (List<?>) row.get("nodes");
    return swarm.nodes().stream()
        .filter(node -> named.contains(name(node)) || named.contains(node.id().text()))
        .map(node -> node.id().text())
        .toList();
  }

  private Map<String, Object> only() {
    assertThat(rows()).hasSize(1);
    return rows().get(0);
  }

  @Test
  void aMachineThatShutDownUnaskedNeedsSomebodyIfItStaysAway() {
    van.sendSignalShutdownNotice();
    swarm.run(1_000);
    van.leave();
    run(9);
    assertThat(brief()).containsExactly("may-be-restarting [van] nobody");

    run(2);
    assertThat(only()).containsEntry("code", "shut-down").containsEntry("by_itself", false);
  }

  @Test
  void aProblemKeepsItsAgeWhileItsMachineRestarts() {
    reads(van, WEB_DOWN);
    run(2);
    Object since = only().get("since");

    van.leave();
    run(1);
    reads(van); // the first report lacks slow checks
    van.start();
    swarm.run(5_000);
    assertThat(rows()).isEmpty();
    reads(van, WEB_DOWN);
    run(2);
    assertThat(only()).containsEntry("since", since);

    reads(van);
    run(2);
    reads(van, WEB_DOWN);
    run(2);
    assertThat(only().get("since")).isNotEqualTo(since);
  }

  @ParameterizedTest
  @CsvSource({"365, 365 days ahead", "-3, 3 days behind", "-20000, not set"})
  void aWrongClockIsOneProblemThatEndsWhenItIsSet(long days, String offset) {
    VirtualNode hut = huts.get(0);
    hut.clock.skewMillis = days * 24 * 60 * MINUTE;
    hut.restart();
    hut.add(hut, "noop");
    run(1);
    assertThat(brief()).containsExactly("clock-off [hut-1] on-site");
    assertThat(only().get("fields")).asString().contains(offset);

    hut.clock.skewMillis = 0;
    run(1);
    assertThat(rows()).isEmpty();
  }

  @Test
  void aMachineWithOnePeerIsNamedUntilItsClockIsSet() {
    van.clock.skewMillis = 600 * MINUTE;
    van.add(van, "noop");
    run(1);
    assertThat(brief()).containsExactly("entries-ahead [van] you");

    van.clock.skewMillis = 0;
    run(1);
    assertThat(rows()).isEmpty();
  }

  private static void reads(VirtualNode node, Reading... readings) {
    node.machine = () -> Findings.of(List.of(readings));
  }

  private void know(VirtualNode node, String about, HealthState level, long minutes) {
    long until = minutes == 0 ? 0 : base.wallMillis() + minutes * MINUTE;
    node.command(
        AlertTasks.acknowledgement(node.author(), about, level, until, "parts are ordered"));
    run(1);
  }

  @Test
  void aQuietSwarmHasNoChangeToDescribe() {
    assertThat(run(30)).isZero();
    reads(van, HOT);
    assertThat(run(2)).isOne();
  }

  @Test
  void theWorstReadingIsTheProblemAndTheOthersAreDetails() {
    reads(van, HOT, FULL);
    run(2);
    assertThat(only())
        .containsEntry("code", "disk-low")
        .containsEntry("state", "critical")
        .containsEntry("who", "on-site")
        .containsEntry("details", List.of("too-hot"))
        .containsEntry("ack", "echofield ack " + name(van) + " disk_free_pct")
        .doesNotContainKey("command")
        .extractingByKey("fields", MAP)
        .containsEntry("value", "2.1");
  }

  @Test
  @Tag("words")
  void eachPartIsASentence() {
    reads(van, HOT, FULL);
    ridge.stopBroker();
    run(3);
    assertThat(rows().get(0))
        .containsEntry("what", name(van) + " has 2.1 % of its disk left.")
        .containsEntry("why", name(van) + " is at 96 °C. Check its fan, or switch it off.")
        .containsEntry(
            "why_parts", List.of("", name(van) + " is at 96 °C. Check its fan, or switch it off."))
        .containsEntry(
            "next",
            "Delete files that are no longer needed there. To delete files of root or other"
                + " users, log in or use a root script.");
    assertThat(rows().get(1))
        .containsEntry("why", "The link reports: connection refused.")
        .extractingByKey("what", STRING)
        .isEqualTo("hut-1, hut-2 and hut-3 are cut off because the link ridge is down.");
  }

  @Test
  void aMachineThatTakesTasksIsAskedToCleanItself() {
    NodeProfile.Action clean =
        new NodeProfile.Action(new ActionName("clean-spool"), "", List.of(), false, false);
    van.profile = Optional.of(new NodeProfile(new TreeMap<>(), "auto", "", List.of(clean), false));
    van.restart();
    reads(van, FULL);
    run(2);
    assertThat(only())
        .containsEntry("who", "you")
        .containsEntry("command", "echofield task add clean-spool --on " + name(van));
  }

  @ParameterizedTest
  @CsvSource({
    "load1, run-command, echofield run --on NODE -- top -bn1",
    "web_stopped, restart, echofield task add restart --on NODE --param service=NAME"
  })
  void adviceNeedsNoLoginOnAMachineThatTakesTheOrder(String reading, String order, String command) {
    reads(van, new Reading(reading, 17_000, HealthState.DEGRADED));
    run(2);
    assertThat(only()).doesNotContainKey("command");

    NodeProfile.Action action =
        new NodeProfile.Action(new ActionName(order), "", List.of(), false, false);
    van.profile = Optional.of(new NodeProfile(new TreeMap<>(), "auto", "", List.of(action), false));
    van.restart();
    run(2);
    assertThat(only()).containsEntry("command", command.replace("NODE", name(van)));
  }

  @Test
  void aSuggestedCommandNeverContainsUntrustedText() {
    Author other = van.author();
    NodeNames names = new NodeNames(base.author(), List.of(other), any -> "x; rm -rf ~");
    assertThat(names.forCommand(other)).isEqualTo(other.toString());
  }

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
  @Tag("words")
  void anOrderIsNotCalledARepair() {
    van.requiresApproval = true;
    van.restart();
    base.add(van, "noop");
    van.add(van, "restart");
    run(2);
    assertThat(rows())
        .hasSize(2)
        .allSatisfy(
            row -> {
              assertThat(row).containsEntry("code", "needs-approval");
              assertThat(row.toString()).doesNotContain("repair");
            });
  }

  @Test
  @Tag("words")
  void aFailedOrderSaysHowItLeavesTheList() {
    TaskId task = base.add(van, "broken", 1).orElseThrow();
    run(2);
    assertThat(only().get("next").toString())
        .contains("echofield task cancel " + task.key().brief());
    base.cancel(task);
    assertThat(rows()).isEmpty();
  }

  @Test
  void aFailedUpgradeIsListedUntilALaterOneOfThatMachineSucceeds() {
    VirtualMachine failing =
        new VirtualMachine() {
          @Override
          public Findings runChecks() {
            return VirtualMachine.HEALTHY.runChecks();
          }

          @Override
          public boolean execute(Job.RunAction job) {
            return false;
          }
        };
    van.machine = failing;
    TaskId first = van.add(van, "upgrade", 1).orElseThrow();
    run(1);
    base.add(huts.get(0), "upgrade", 1);
    run(1);
    assertThat(brief()).containsExactly("task-failed [van] you");
    van.machine = VirtualMachine.HEALTHY;
    base.add(van, "upgrade", 1);
    run(2);
    assertThat(rows()).isEmpty();
    van.machine = failing;
    van.retry(first);
    run(5);
    assertThat(brief()).containsExactly("task-failed [van] you");
  }

  @Test
  void tasksThatFailAlikeOnOneMachineAreOneProblemOfThatMachine() {
    for (int i = 0; i < 3; i++) {
      van.add(van, "broken", 1);
    }
    run(2);
    assertThat(brief()).containsExactly("task-failed [van] you");
    assertThat(only())
        .containsEntry("stuck", "task")
        .containsEntry("details", List.of("same-again"));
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

  @Test
  void machinesThatFellSilentTogetherAreOneProblem() {
    huts.get(0).crash();
    huts.get(1).crash();
    run(10);
    van.crash();
    run(3);
    assertThat(brief())
        .containsExactly("silent [hut-1, hut-2] on-site", "may-be-gone [van] nobody");
    assertThat(rows().get(0)).containsEntry("details", List.of("last-link"));
  }

  @Test
  void membersThatNeverReportedAreOneProblemWheneverTheyJoined() {
    for (int i = 4; i <= 6; i++) {
      run(6);
      VirtualNode node = swarm.node("hut-" + i, ridge);
      Body.RosterItem.Member member =
          new Body.RosterItem.Member(
              node.id(), node.keys().publicKey(), List.of(Capability.R0), List.of(), 0);
      HybridTime now = HybridTime.ofWall(base.wallMillis());
      base.importEntries(List.of(swarm.parts().rosterItem(i - 2, 1, member, now)));
    }
    run(1);
    assertThat(brief())
        .containsExactly("never-heard [hut-4, hut-5] on-site", "not-heard-yet [hut-6] nobody");
    assertThat(rows().get(0)).containsEntry("command", "echofield why node hut-4");
  }

  @Test
  void oneReadingOfManyIsOneProblemAndTheirOtherProblemsStayApart() {
    huts.forEach(node -> reads(node, FULL));
    outside.add(ProblemCode.BROKER_PORT_HIDDEN.reason().with("port", 8883));
    run(2);
    assertThat(rows())
        .extracting(row -> row.get("code"))
        .containsExactly("broker-port-hidden", "disk-low");
    assertThat((List<?>) rows().get(1).get("nodes")).hasSize(3);
  }

  @Test
  void thisNodeAndMachinesWithFurtherProblemsAreNotGrouped() {
    huts.forEach(node -> reads(node, FULL));
    reads(base, FULL);
    reads(van, FULL, WEB_DOWN);
    run(2);
    assertThat(brief())
        .containsExactlyInAnyOrder(
            "disk-low [base] you",
            "disk-low [van] on-site",
            "disk-low [hut-1, hut-2, hut-3] on-site");
  }

  @Test
  void anotherReadingIsAnotherProblemWithItsOwnStartTime() {
    reads(base, FULL);
    run(3);
    long before = base.wallMillis();
    restartBase(() -> reads(base, WEB_DOWN));
    assertThat(Instant.parse((String) only().get("since"))).isAfter(Instant.ofEpochMilli(before));
    assertThat(only()).containsEntry("details", List.of("start-unknown"));
  }

  @Test
  void aStartTimeFromBeforeTheClockWasSetIsDiscarded() {
    van.crash();
    run(10);
    kept.periods()
        .replaceAll((key, one) -> new FleetHistory.StatePeriod(one.state(), 60_000, true));
    restartBase(() -> {});
    assertThat(brief()).containsExactly("silent [van] on-site");
  }

  @Test
  void anUnacknowledgedReadingComesBeforeAnAcknowledgedOne() {
    reads(van, FULL, HOT);
    know(van, "disk_free_pct", HealthState.CRITICAL, 600);
    run(1);
    assertThat(brief()).containsExactly("too-hot [van] on-site");
  }

  @Test
  @Needs.Time
  void aMachineSilentForMoreThanADayNeedsNoPerson() {
    van.crash();
    run(25 * 60);
    assertThat(rows()).isEmpty();
  }

  @Test
  void aMissingBrokerIsAProblemOnceOnlyNeighboursAreLeft() {
    outside.add(ProblemCode.BROKER_MISSING.reason());
    LinkStatus nearby =
        new LinkStatus(new LinkName("nearby"), "http", "", working, "", "", 0, 0, 0, 0, 0, 0);

    assertThat(rows(List.of(nearby, links().get(0)))).isEmpty();
    assertThat(rows(List.of(nearby)))
        .extracting(row -> row.get("code"))
        .containsExactly("broker-missing");
  }

  @Test
  void aRemovedNodeHasNoOtherProblem() {
    reads(van, FULL);
    outside.add(ProblemCode.REMOVED.reason());
    run(2);
    assertThat(only()).containsEntry("code", "removed");
  }

  @Test
  void theCauseAndItsStartTimeSurviveARestart() {
    reads(base, FULL);
    reads(van, HOT);
    run(3);
    ridge.stopBroker();
    ridgeSince = base.wallMillis();
    run(5);
    List<Object> since = rows().stream().map(row -> row.get("since")).toList();
    assertThat(brief())
        .containsExactly(
            "disk-low [base] you", "cut-off [hut-1, hut-2, hut-3] you", "too-hot [van] on-site");
    List<String> before = brief();

    restartBase(() -> {});
    restartBase(() -> {});

    assertThat(brief()).isEqualTo(before);
    assertThat(rows()).extracting(row -> row.get("since")).isEqualTo(since);
    assertThat(rows()).allMatch(row -> row.get("details").equals(List.of()));
  }

  @Test
  void eventsWhileTheNodeWasOffAreReportedAsUnknown() {
    restartBase(
        () -> {
          van.crash();
          reads(huts.get(0), FULL);
        });
    assertThat(brief()).containsExactly("disk-low [hut-1] on-site", "silent [van] on-site");
    assertThat(rows())
        .extracting(row -> row.get("details"))
        .containsExactly(List.of("start-unknown"), List.of("last-link", "unwatched"));
  }

  @Test
  void noMachineIsBlamedWhileTheLinksConnectAfterAStart() {
    base.crash();
    swarm.run(20 * MINUTE);
    Stream.of(near, ridge).forEach(base::cut);
    base.start();
    ridgeSince = base.wallMillis();
    working = LinkStatus.State.CONNECTING;
    memory = new FleetHistory();
    memory.restore(base.core(), kept);

    assertThat(rows()).extracting(row -> row.get("code")).containsExactly("not-heard-yet");
  }

  @Test
  void aCarriedReportShowsItsAgeAndItsCriticalReading() {
    VirtualNode station = huts.get(0);
    VirtualCell visit = swarm.cell("visit");
    station.cut(ridge);
    van.cut(near);
    reads(station, FULL);
    run(20);
    for (VirtualNode node : List.of(van, station)) {
      node.attach(visit);
      node.heal(visit);
    }
    run(2);
    long left = base.wallMillis();
    van.detach(visit);
    run(120);
    van.restart();
    van.relayReportsOf(List.of(station.author()));
    van.heal(near);
    run(1);

    assertThat(brief()).contains("disk-low [hut-1] on-site");
    assertThat(rows())
        .anyMatch(row -> row.get("details") instanceof List<?> all && all.contains("last-report"));
    assertThat(base.core().board().peer(station.author()).orElseThrow().lastSeenWallMillis())
        .isBetween(left - 5 * MINUTE, left + 1_000);
  }

  /** The van visits a station, and is switched off for an hour before it returns to the base. */
  private void visit(VirtualNode station, VirtualCell site, long vanClockLossMinutes) {
    van.cut(near);
    van.attach(site);
    van.heal(site);
    run(6);
    van.detach(site);
    van.crash();
    swarm.run(60 * MINUTE);
    van.clock.skewMillis -= vanClockLossMinutes * MINUTE;
    van.start();
    van.relayReportsOf(List.of(station.author()));
    van.heal(near);
    run(1);
  }

  private VirtualCell moveAway(VirtualNode station) {
    VirtualCell site = swarm.cell("site");
    station.cut(ridge);
    swarm.run(60 * MINUTE);
    station.attach(site);
    station.heal(site);
    return site;
  }

  @ParameterizedTest
  @CsvSource({"172800, false, 120 days behind", "60, true, behind"})
  void aVanShowsThatAStationsClockIsBehind(long minutes, boolean hasTask, String offset) {
    // The first roster of a virtual swarm has no date.
    VirtualNode station = swarm.node("station", ridge);
    Body.RosterItem.Member member =
        new Body.RosterItem.Member(
            station.id(), station.keys().publicKey(), List.of(Capability.R0), List.of(), 0);
    HybridTime now = HybridTime.ofWall(base.wallMillis());
    base.importEntries(List.of(swarm.parts().rosterItem(2, 1, member, now)));
    station.start();
    run(2);
    VirtualCell site = moveAway(station);
    station.clock.skewMillis = -minutes * MINUTE;
    station.restart();
    if (hasTask) {
      base.add(station, "noop");
    }
    TaskId own = station.add(station, "noop", 1).orElseThrow();
    run(1);
    visit(station, site, 0);
    assertThat(brief()).containsOnlyOnce("clock-off [station] on-site");
    assertThat(rows().toString()).contains(offset);
    assertThat(TaskDates.isAgeUnknown(base.core(), base.task(own).orElseThrow(), base.wallMillis()))
        .isTrue();
    station.clock.skewMillis = 0;
    visit(station, site, 0);
    assertThat(brief()).noneMatch(row -> row.startsWith("clock-off"));
  }

  @Test
  void anOldReportIsNoWrongClockEvenIfTheVansClockStoodStill() {
    VirtualNode station = huts.get(0);
    visit(station, moveAway(station), 60);
    assertThat(brief()).doesNotContain("clock-off [hut-1] on-site");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "600, 1"})
  void aFailedCommandIsListedUnlessItIsKnownToHaveEndedQuickly(long minutesBehind, int problems) {
    van.clock.skewMillis = -minutesBehind * MINUTE;
    van.restart();
    Spec command = Spec.of(new TreeMap<>(Map.of(RemoteCommands.COMMAND, "false")));
    base.command(new Command.AddTask(RemoteCommands.ACTION, van.author(), command, false));
    run(2);
    assertThat(brief()).filteredOn(row -> row.startsWith("task-failed")).hasSize(problems);
  }

  @Test
  void aFailureOnAMachineWhoseClockIsBehindKeepsTheTimeOfItsArrival() {
    van.clock.skewMillis = -600 * MINUTE;
    van.restart();
    Instant ordered = Instant.ofEpochMilli(base.wallMillis());
    base.add(van, "broken", 1);
    run(2);
    assertThat(only()).containsEntry("code", "task-failed");
    String since = (String) only().get("since");
    assertThat(Instant.parse(since)).isBetween(ordered, ordered.plusSeconds(120));
    restartBase(() -> {});
    assertThat(only()).containsEntry("since", since);
  }

  @Test
  void aProblemThatEndedAfterARestartBeginsAgain() {
    reads(van, HOT);
    run(3);
    restartBase(() -> van.machine = VirtualMachine.HEALTHY);
    long well = base.wallMillis();
    reads(van, HOT);
    run(2);
    assertThat(Instant.parse((String) only().get("since"))).isAfter(Instant.ofEpochMilli(well));
    assertThat(only()).containsEntry("details", List.of());
  }

  @Test
  void aKnownProblemNeedsNoPersonUntilTheAckExpiresOrIsWithdrawn() {
    reads(van, HOT);
    run(2);
    know(van, "temp_c", HealthState.DEGRADED, 30);
    assertThat(only())
        .containsEntry("who", "nobody")
        .containsKeys("known", "known_until")
        .doesNotContainKey("ack");
    run(30);
    assertThat(only()).containsEntry("who", "on-site");
    know(van, "temp_c", HealthState.DEGRADED, 30);
    know(van, "temp_c", HealthState.DEGRADED, 0);
    assertThat(only()).containsEntry("who", "on-site");
  }

  @Test
  void aFillingHeapIsNotBlamedOnTasksIfFewWait() {
    van.reportUsage(Resource.HEAP, 80);
    run(2);
    assertThat(only()).containsEntry("code", "heap-high");
    assertThat(only().toString()).doesNotContain("waiting");
  }

  @Test
  void aKnownProblemReturnsWhenItGetsWorse() {
    reads(van, HOT);
    know(van, "temp_c", HealthState.DEGRADED, 600);
    reads(van, new Reading("temp_c", 99_000, HealthState.CRITICAL));
    run(2);
    assertThat(brief()).containsExactly("too-hot [van] on-site");
    reads(van, HOT, new Reading("mem_pct", 93_000, HealthState.DEGRADED));
    run(2);
    assertThat(only()).containsEntry("who", "on-site");
    reads(van, HOT);
    run(11);
    assertThat(brief()).containsExactly("too-hot [van] nobody");
    van.crash();
    run(10);
    assertThat(brief()).containsExactly("silent [van] on-site");
  }

  @Test
  void aGroupIsKnownIfAllItsMachinesAreAndOnlyUntilTheyReturn() {
    ridge.stopBroker();
    run(5);
    long until = base.wallMillis() + 600 * MINUTE;
    for (VirtualNode hut : huts) {
      assertThat(brief()).containsExactly("cut-off [hut-1, hut-2, hut-3] you");
      base.command(
          AlertTasks.acknowledgement(
              hut.author(), Acknowledgement.MISSING, HealthState.CRITICAL, until, ""));
    }
    assertThat(brief()).containsExactly("cut-off [hut-1, hut-2, hut-3] nobody");
    ridge.startBroker();
    run(2);
    ridge.stopBroker();
    run(5);
    assertThat(brief()).containsExactly("cut-off [hut-1, hut-2, hut-3] you");
  }
}
