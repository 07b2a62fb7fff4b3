package io.echofield.swarmkit.api.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.record.RecordTypes;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.Announcement;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.ClockNotes;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Explanations of lists and {@code why task} for unfinished tasks. */
class TaskReasonsTest {
  private static final long MINUTE = 60_000;

  private final VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 2);
  private final VirtualNode first = swarm.node(0);
  private final VirtualNode second = swarm.node(1);

  private TaskId add(
      String action, List<String> labels, Optional<TaskId> after, boolean exclusive) {
    Spec spec = Spec.of(new TreeMap<>());
    Command add =
        new Command.AddTask(
            new ActionName(action),
            Optional.empty(),
            labels,
            after,
            spec,
            exclusive,
            exclusive,
            Optional.empty());
    return id(add);
  }

  private TaskId addFor(VirtualNode target, long expiresSeconds) {
    long notAfter = expiresSeconds == 0 ? 0 : nowSeconds() + expiresSeconds;
    Spec spec = new Spec(1, Spec.PRIORITY_DEFAULT, notAfter, 1, new TreeMap<>());
    return id(new Command.AddTask(new ActionName("noop"), target.author(), spec, false));
  }

  private TaskId id(Command command) {
    return ((Reply.Accepted) first.command(command).orElseThrow()).task().orElseThrow();
  }

  private long nowMillis() {
    return VirtualSwarm.WALL_START_MILLIS + swarm.nowMillis();
  }

  private long nowSeconds() {
    return (nowMillis() - HybridTime.BASE_MILLIS) / 1_000;
  }

  private TaskDocuments documents(VirtualNode node) {
    AlertIndex alertIndex = new AlertIndex();
    while (!node.core().ledger().index().advanceAll() || !alertIndex.catchUp(node.core())) {
      // continues
    }
    return new TaskDocuments(
        node.core(),
        alertIndex,
        new RecordTypes(List.of()),
        (any, core) -> Optional.empty(),
        nowMillis());
  }

  private Map<String, Object> why(VirtualNode node, TaskId task) {
    return JsonRecords.write(documents(node).explain(node.task(task).orElseThrow(), false));
  }

  /** Returns the task as lists show it. */
  private Map<String, Object> row(VirtualNode node, TaskId task) {
    while (!node.core().ledger().index().advanceAll()) {
      // continues
    }
    TaskSortKey place =
        node.core().ledger().index().page(TaskFilter.ALL, Optional.empty(), 1_000).stream()
            .filter(one -> one.task().equals(task.key()))
            .findFirst()
            .orElseThrow();
    return JsonRecords.write(documents(node).rows(List.of(place), TaskFilter.ALL).get(0));
  }

  @Test
  void anOrderKeepsItsAgeButHasNoEndIfItsMachinesClockIsBehind() {
    second.clock.skewMillis = -600 * MINUTE;
    second.restart();
    TaskId there = addFor(second, 0);
    TaskId here = addFor(first, 0);
    swarm.run(2 * MINUTE);
    assertThat(row(first, there)).containsEntry("status", "done").doesNotContainKey("age_unknown");
    assertThat(why(first, there)).doesNotContainKey("since");
    assertThat(why(first, here)).containsKey("since");
  }

  @Test
  void aTaskFromTheFutureHasNoAge() {
    first.clock.skewMillis = 600 * MINUTE;
    TaskId task = addFor(first, 0);
    first.clock.skewMillis = 0;
    assertThat(row(first, task)).containsEntry("age_unknown", true);
  }

  private static String brief(TaskId task) {
    return task.toString().substring(0, 8);
  }

  /** Returns the fields of a task's reason, which has this code in the list and in why task. */
  @SuppressWarnings("unchecked")
  private Map<String, Object> reason(VirtualNode node, TaskId task, TaskCode code) {
    Map<String, Object> why = why(node, task);
    assertThat(why).containsEntry("code", code.word());
    assertThat(row(node, task))
        .containsEntry("code", code.word())
        .containsEntry("fields", why.get("fields"));
    return (Map<String, Object>) why.get("fields");
  }

  @SuppressWarnings("unchecked")
  private Map<String, Object> lease(VirtualNode node, TaskId task, TaskCode code) {
    return (Map<String, Object>) reason(node, task, code).get("lease");
  }

  @Test
  void anOpenTaskSaysWhoMayClaimItAndWhyNotHere() {
    TaskId anywhere = add("wait", List.of(), Optional.empty(), false);
    TaskId north = add("noop", List.of("role=a", "site=north"), Optional.empty(), false);
    TaskId later = add("noop", List.of(), Optional.of(anywhere), false);
    TaskId unknown = add("unheard-of", List.of(), Optional.empty(), false);
    swarm.run(5_000);
    assertThat(reason(first, anywhere, TaskCode.TASK_UNCLAIMED))
        .containsEntry("here", Map.of("code", "wait-other-action"))
        .doesNotContainKey("unlabelled");
    assertThat(reason(first, north, TaskCode.TASK_UNCLAIMED))
        .containsEntry("labels", List.of("role=a", "site=north"))
        .containsKey("unlabelled")
        .containsEntry("here", Map.of("code", "wait-label", "label", "role=a"));
    assertThat(reason(first, unknown, TaskCode.TASK_UNCLAIMED))
        .containsEntry("here", Map.of("code", "wait-refused", "text", "unsupported"));
    assertThat(reason(first, later, TaskCode.AFTER_UNFINISHED)).containsEntry("status", "open");
    assertThat(row(first, later))
        .containsEntry("command", "echofield why task " + brief(anywhere))
        .containsEntry("expired", false)
        .doesNotContainKey("blocked");
  }

  @Test
  void aTaskWhoseDataHasArrivedDoesNotReadAsFailed() {
    Spec once = new Spec(1, Spec.PRIORITY_DEFAULT, 0, 1, new TreeMap<>());
    TaskId id = id(new Command.AddTask(new ActionName("unheard-of"), first.author(), once, false));
    swarm.run(5_000);
    TransferProgress arrived =
        new TransferProgress() {
          @Override
          public Optional<String> progress(TaskView task, SwarmNode node) {
            return Optional.empty();
          }

          @Override
          public boolean hasArrived(TaskView task) {
            return true;
          }
        };
    assertThat(row(first, id)).containsEntry("status", "failed");

    TaskRow shown =
        new TaskDocuments(
                first.core(), new AlertIndex(), new RecordTypes(List.of()), arrived, nowMillis())
            .row(first.task(id).orElseThrow());

    assertThat(JsonRecords.write(shown))
        .containsEntry("status", "done")
        .containsEntry("code", "task-arrived")
        .containsEntry("reason", "");
  }

  @Test
  void anExpiredTaskSaysSo() {
    swarm.run(5_000);
    second.leave();
    TaskId task = addFor(second, 60);
    swarm.run(30_000);
    assertThat(row(first, task)).containsEntry("expired", false);
    swarm.run(MINUTE);
    assertThat(row(first, task)).containsEntry("expired", true).containsEntry("status", "open");
    assertThat(reason(first, task, TaskCode.TASK_EXPIRED))
        .containsEntry("expires", "2026-09-21T14:14:25Z");
  }

  @Test
  void aBlockedTaskNamesTheDependencyThatWillNotFinish() {
    TaskId cause = add("wait", List.of(), Optional.empty(), false);
    TaskId next = add("noop", List.of(), Optional.of(cause), false);
    TaskId last = add("noop", List.of(), Optional.of(next), false);
    first.command(new Command.CancelTask(cause.key(), "typed twice"));
    swarm.run(5_000);
    assertThat(why(first, cause))
        .containsEntry("next", "nothing")
        .containsEntry("nothing_to_do", true);
    for (TaskId blocked : List.of(next, last)) {
      assertThat(row(second, blocked))
          .containsEntry("status", "open")
          .containsEntry("blocked_by", cause.toString())
          .containsKey("blocked");
      assertThat(reason(second, blocked, TaskCode.AFTER_CANCELLED))
          .containsEntry("blocker", brief(cause))
          .containsEntry("blocker_type_on", second.core().nameOf(first.author()));
      assertThat(reason(first, blocked, TaskCode.AFTER_CANCELLED))
          .doesNotContainKeys("blocker_type_on", "type_on");
    }
    assertThat(reason(second, last, TaskCode.AFTER_CANCELLED))
        .containsEntry("earlier", brief(next));
    first.command(new Command.ReopenTask(cause.key()));
    swarm.run(5_000);
    assertThat(row(second, last)).doesNotContainKey("blocked");
  }

  @Test
  void aTaskForAnotherNodeSaysWhetherThatNodeCanDoIt() {
    swarm.run(5_000);
    second.sendShutdownNotice();
    swarm.run(5_000);
    TaskId task = addFor(second, 0);
    assertThat(reason(first, task, TaskCode.TARGET_ABSENT))
        .containsEntry("node", first.core().nameOf(second.author()))
        .containsEntry("state", "offline")
        .containsKey("since");
    first.cut(swarm.cell(0));
    reason(first, task, TaskCode.TARGET_NO_LINK);
    assertThat(why(first, task)).containsEntry("command", "echofield link list");
    Body.RosterItem.Item revoke = new Body.RosterItem.Revoke(second.author(), List.of());
    first.importEntries(List.of(swarm.parts().rosterItem(2, 1, revoke)));
    reason(first, task, TaskCode.TARGET_REMOVED);
  }

  @Test
  void aTaskForAStationSaysThatItNeedsACarrierAndWhenItExpires() {
    swarm.run(5_000);
    second.sendShutdownNotice();
    swarm.run(5_000);
    TaskId task = addFor(second, 3_600);
    assertThat(reason(first, task, TaskCode.TARGET_ABSENT))
        .doesNotContainKeys("carried", "expires");

    var board = first.core().board();
    assertThat(board.offer(board.peer(second.author()).orElseThrow().withCarriedReport()))
        .isPresent();

    assertThat(reason(first, task, TaskCode.TARGET_ABSENT)).containsKeys("carried", "expires");
  }

  @Test
  void aTaskThatAStationHasBegunAdvisesAVisit() {
    swarm.run(5_000);
    second.remedyMillis = 600 * MINUTE;
    TaskId task = addFor(second, 0);
    swarm.run(MINUTE);
    second.crash();
    swarm.run(30 * MINUTE);
    assertThat(why(first, task).get("next")).asString().startsWith("check ");

    var board = first.core().board();
    assertThat(board.offer(board.peer(second.author()).orElseThrow().withCarriedReport()))
        .isPresent();

    assertThat(reason(first, task, TaskCode.HOLDER_ABSENT)).containsKey("carried");
    assertThat(why(first, task).get("next")).asString().startsWith("send a van or USB drive");
  }

  @Test
  void theSilenceOfAMachineWithALongestAbsenceIsNoFailure() {
    swarm.run(5_000);
    second.command(AlertTasks.availability(second.author(), Availability.absentUpTo(600 * MINUTE)));
    swarm.run(MINUTE);
    second.cutWithWill(second.cells().get(0), 0);
    swarm.run(5 * MINUTE);
    TaskId task = addFor(second, 0);

    assertThat(reason(first, task, TaskCode.TARGET_ABSENT))
        .containsEntry("text", "no news since the last contact");
  }

  /** Keeps the second node from starting further tasks, as its real gate would. */
  private void occupySecond() {
    second.remedyMillis = 600 * MINUTE;
    addFor(second, 0);
    swarm.run(MINUTE);
  }

  @Test
  void aTaskForAPausedNodeNamesThePause() {
    second.labels.put("site", "north");
    second.profile = Optional.of(new NodeProfile(second.labels, "approve", "", List.of(), false));
    second.restart();
    occupySecond();
    second.machine = () -> Findings.of(List.of(new Reading("pause", 120_000, HealthState.OK)));
    long until = nowMillis() + 120 * MINUTE;
    second.command(AlertTasks.pause(second.author(), Announcement.State.PAUSED, until, "pump"));
    TaskId task = addFor(second, 0);
    TaskId north = add("noop", List.of("site=north"), Optional.empty(), false);
    swarm.run(2 * MINUTE);
    assertThat(reason(first, task, TaskCode.TARGET_PAUSED))
        .containsEntry("note", "pump")
        .containsKey("until");
    assertThat(reason(first, north, TaskCode.TASK_UNCLAIMED))
        .containsEntry("paused", List.of(first.core().nameOf(second.author())))
        .doesNotContainKey("able");

    second.machine = () -> Findings.of(List.of(new Reading("web_pause", 0, HealthState.OK)));
    swarm.run(11 * MINUTE);
    reason(first, task, TaskCode.TARGET_ASKS);
  }

  @Test
  void aTaskNamesAPausedSwarmAndAModeThatHoldItBack() {
    second.profile = Optional.of(new NodeProfile(new TreeMap<>(), "off", "", List.of(), false));
    second.restart();
    occupySecond();
    TaskId task = addFor(second, 0);
    reason(first, task, TaskCode.TARGET_OFF);
    first.importEntries(
        List.of(swarm.parts().rosterItem(2, 1, new Body.RosterItem.Pause(2, true))));
    reason(first, task, TaskCode.TARGET_SWARM_PAUSED);
  }

  @Test
  void aHarmlessTaskIsNotSaidToWaitForApproval() {
    second.profile = Optional.of(new NodeProfile(new TreeMap<>(), "approve", "", List.of(), false));
    second.restart();
    occupySecond();
    Spec spec = Spec.of(new TreeMap<>());
    TaskId task = id(new Command.AddTask(new ActionName("notify"), second.author(), spec, false));
    reason(first, task, TaskCode.TARGET_NOT_STARTED);
  }

  @Test
  @Tag("words")
  void noAdviceAssumesHowAnotherMachineStartsItsNode() {
    swarm.run(5_000);
    second.sendShutdownNotice();
    swarm.run(5_000);
    for (TaskId task :
        List.of(addFor(second, 0), add("noop", List.of("node=ship"), Optional.empty(), false))) {
      assertThat(why(first, task).get("next").toString())
          .contains("echofield doctor")
          .doesNotContain("agent run");
    }
  }

  @Test
  void aTaskForANameThatNoNodeHasWaitsForIt() {
    TaskId task = add("noop", List.of("node=ship"), Optional.empty(), false);
    assertThat(reason(first, task, TaskCode.TARGET_UNSEEN)).containsEntry("node", "ship");
  }

  @Test
  void aRunningTaskShowsItsHolderLeaseEndAndNextStep() {
    swarm.run(MINUTE);
    swarm.nodes().forEach(node -> node.remedyMillis = 10 * MINUTE);
    TaskId task = add("noop", List.of(), Optional.empty(), false);
    swarm.run(5_000);
    VirtualNode holder = first.executedJobs.isEmpty() ? second : first;
    VirtualNode other = holder.equals(first) ? second : first;
    String name = other.core().nameOf(holder.author());
    assertThat(why(other, task))
        .containsEntry("holder", name)
        .containsEntry("lease_lost", false)
        .containsKey("lease_until");
    assertThat(lease(other, task, TaskCode.TASK_RUNNING))
        .containsEntry("code", "lease-of-peer")
        .containsEntry("node", name)
        .doesNotContainKey("here");
    assertThat(lease(holder, task, TaskCode.TASK_RUNNING)).containsEntry("code", "lease-own");

    holder.cut(swarm.cell(0));
    swarm.run(3 * MINUTE);
    holder.heal(swarm.cell(0));
    swarm.run(5_000);
    assertThat(lease(holder, task, TaskCode.TASK_RUNNING)).containsEntry("code", "lease-lost");
    swarm.run(20 * MINUTE);
    reason(first, task, TaskCode.TASK_DONE);
    assertThat(why(first, task).get("why").toString())
        .contains(first.core().nameOf(first.author()), first.core().nameOf(second.author()));
  }

  @Test
  void anExclusiveTaskSaysThatNoNodeTakesOver() {
    swarm.run(MINUTE);
    swarm.nodes().forEach(node -> node.remedyMillis = 10 * MINUTE);
    TaskId task = add("noop", List.of(), Optional.empty(), true);
    swarm.run(5_000);
    VirtualNode other = first.executedJobs.isEmpty() ? first : second;
    assertThat(lease(other, task, TaskCode.TASK_RUNNING)).containsEntry("code", "lease-exclusive");
    (other.equals(first) ? second : first).crash();
    swarm.run(30 * MINUTE);
    assertThat(lease(other, task, TaskCode.HOLDER_ABSENT)).containsEntry("code", "lease-exclusive");
  }

  @Test
  void aRefusedTaskThatWillBeTriedAgainNamesItsConsent() {
    swarm.run(5_000);
    second.remedyMillis = MINUTE;
    second.remedyText = "refused: repairs=* does not cover web: it is transient";
    Spec once = new Spec(1, Spec.PRIORITY_DEFAULT, 0, 1, new TreeMap<>());
    TaskId task = id(new Command.AddTask(new ActionName("broken"), second.author(), once, false));
    swarm.run(2 * MINUTE);
    second.sendShutdownNotice();
    swarm.run(5_000);
    first.command(new Command.RetryTask(task.key()));
    assertThat(reason(first, task, TaskCode.TASK_RETRIES).get("cause").toString())
        .contains("failed-no-service", "repairs=web");
  }

  @Test
  void aFailedTaskCannotBeRunAgainAfterItsExpiry() {
    swarm.run(5_000);
    long expirySeconds = (nowMillis() + MINUTE - HybridTime.BASE_MILLIS) / 1_000;
    Spec once = new Spec(1, Spec.PRIORITY_DEFAULT, expirySeconds, 1, new TreeMap<>());
    TaskId task = id(new Command.AddTask(new ActionName("broken"), second.author(), once, false));
    swarm.run(2 * MINUTE);
    for (Command again :
        List.of(new Command.RetryTask(task.key()), new Command.ReopenTask(task.key()))) {
      assertThat(first.command(again)).get().isInstanceOf(Reply.Refused.class);
      assertThat(reason(first, task, TaskCode.TASK_GIVEN_UP)).containsKey("cause");
    }
  }

  @Test
  void aTaskThatWillBeTriedAgainSaysWhatItWaitsFor() {
    swarm.run(5_000);
    second.remedyMillis = MINUTE;
    Spec once = new Spec(1, Spec.PRIORITY_DEFAULT, 0, 1, new TreeMap<>());
    TaskId task = id(new Command.AddTask(new ActionName("broken"), second.author(), once, false));
    swarm.run(2 * MINUTE);
    assertThat(reason(first, task, TaskCode.TASK_GIVEN_UP).get("cause").toString())
        .contains("failed-otherwise");
    second.sendShutdownNotice();
    swarm.run(5_000);
    first.command(new Command.RetryTask(task.key()));
    assertThat(reason(first, task, TaskCode.TASK_RETRIES).get("waits").toString())
        .contains("target-absent");
  }

  @Test
  @Tag("words")
  void theListIsShortAndWhyTaskSaysWhatToType() {
    TaskId cause = add("noop", List.of("role=a", "site=north"), Optional.empty(), false);
    TaskId next = add("noop", List.of(), Optional.of(cause), false);
    swarm.run(5_000);
    assertThat(row(first, cause))
        .containsEntry("why", "It waits until a node with role=a and site=north claims it.");
    assertThat(why(first, cause))
        .containsEntry("here", "this node has no label role=a")
        .containsEntry(
            "why",
            "Any member with role=a and site=north may claim it."
                + " This node cannot now: this node has no label role=a.");
    first.command(new Command.CancelTask(cause.key(), "typed twice!"));
    swarm.run(5_000);
    assertThat(row(first, cause)).containsEntry("why", "It was cancelled: typed twice!");
    assertThat(row(second, next))
        .containsEntry("blocked", brief(cause) + " was cancelled")
        .containsEntry("why", "It waits for task " + brief(cause) + ", which was cancelled.");
    String there = "type on " + second.core().nameOf(first.author()) + ": echofield task ";
    assertThat(why(second, next))
        .containsEntry(
            "next",
            "%sreopen %s, to run that task after all; %scancel %s, to give up"
                .formatted(there, brief(cause), there, brief(next)));
  }

  @Test
  void theCreatorSeesThatATaskWaitsForTheTime() {
    swarm.run(MINUTE);
    second.clock.set(0);
    TaskId task = addFor(second, 3_600);
    swarm.runUntil(
        () -> ClockNotes.hasAsked(first.task(task).orElseThrow(), second.author()), MINUTE);
    second.crash();
    swarm.run(5 * MINUTE);

    assertThat(reason(first, task, TaskCode.TARGET_CLOCK)).containsKeys("node", "creator");
  }

  @Test
  void theAdviceToAddATaskAgainHasItsParameters() {
    Spec spec = new Spec(1, 4, nowSeconds() - 1, 1, new TreeMap<>(Map.of("text", "a b")));
    TaskId task = id(new Command.AddTask(new ActionName("notify"), second.author(), spec, false));
    swarm.run(MINUTE);

    assertThat(why(first, task).get("next"))
        .asString()
        .containsPattern("echofield task add notify --on \\S+ --param 'text=a b'");
  }
}
