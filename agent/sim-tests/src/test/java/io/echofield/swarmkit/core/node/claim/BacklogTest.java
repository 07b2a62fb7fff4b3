package io.echofield.swarmkit.core.node.claim;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static io.echofield.swarmkit.core.node.SwarmTasks.addAny;
import static io.echofield.swarmkit.core.node.SwarmTasks.runs;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.SwarmTasks;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.sync.HeadsIndex;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that catches up does not run what others have finished meanwhile. */
class BacklogTest {
  private static final String WORKER = "role=worker";

  /** 18 beacon intervals of the simulated swarm. */
  private static final long GIVE_UP_MILLIS = 270_000;

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell cell = swarm.cell("lan");
  private final VirtualNode base = swarm.node(cell);
  private final VirtualNode worker = worker(cell);
  private final List<TaskId> tasks = new ArrayList<>();

  private VirtualNode worker(VirtualCell... cells) {
    VirtualNode node = swarm.node(cells);
    node.labels.put("role", "worker");
    return node;
  }

  /** All creations come before the first end, in another log. */
  private void finishTasks(int count) {
    base.start();
    for (int i = 0; i < count; i++) {
      tasks.add(SwarmTasks.addLabelled(base, WORKER));
    }
    worker.start();
    awaitDone(worker);
    swarm.run(MINUTE);
    cell.clearRetained(); // the simulated broker would deliver its retained tails in no time
  }

  private void awaitHeldTasks(VirtualNode node, WaitCode why) {
    assertThat(swarm.runUntil(() -> !node.core().tasksWaitingFor(why).isEmpty(), 10 * MINUTE))
        .as("creations arrive before their ends")
        .isNotNegative();
  }

  private void awaitDone(VirtualNode node) {
    for (TaskId task : tasks) {
      assertThat(swarm.runUntil(() -> SwarmTasks.is(node, task, TaskStatus.DONE), 60 * MINUTE))
          .isNotNegative();
    }
  }

  private static long ownSteps(VirtualNode node) {
    return node.core().ledger().reader().arrivals(0, Integer.MAX_VALUE).stream()
        .map(StoredEntry::entry)
        .filter(entry -> entry.author().equals(node.author()) && entry.body() instanceof Body.Life)
        .count();
  }

  private Optional<Reason.Code> reason(VirtualNode node, TaskId task) {
    return node.core().waitReason(task.key()).map(Reason::code);
  }

  @ParameterizedTest(name = "metered: {0}")
  @ValueSource(booleans = {false, true})
  @Shows("C-18")
  void aNewMemberOnASlowLineClaimsNothingThatIsFinished(boolean metered) {
    VirtualNode late = worker(cell);
    late.metered = metered;
    finishTasks(150);
    cell.bytesPerSecond = 1_500;
    late.start();
    awaitHeldTasks(late, WaitCode.WAIT_CATCH_UP);
    awaitDone(late);
    assertThat(ownSteps(late)).isZero();
  }

  @Test
  @Shows("C-18")
  void aNodeBehindAGatewayThatCatchesUpClaimsNothingThatIsFinished() {
    VirtualCell site = swarm.cell("site");
    VirtualNode gateway = swarm.node(cell, site);
    VirtualNode late = worker(site);
    gateway.cut(cell);
    gateway.start();
    late.start();
    finishTasks(150);
    cell.bytesPerSecond = 1_500;
    gateway.heal(cell);
    awaitHeldTasks(late, WaitCode.WAIT_GATEWAY);
    awaitDone(late);
    assertThat(late.executedJobs).isEmpty();
  }

  @Test
  @Shows("C-18")
  void ownNewTasksAndTargetedOnesDoNotWaitForABacklog() {
    VirtualNode late = worker(cell);
    finishTasks(150);
    cell.bytesPerSecond = 1_000;
    late.start();
    awaitHeldTasks(late, WaitCode.WAIT_CATCH_UP);
    TaskId any = addAny(late, "noop");
    TaskId targeted = late.add(late, "noop").orElseThrow();
    swarm.run(1_000);
    assertThat(late.executedJobs)
        .extracting(Job.RunAction::task)
        .containsExactlyInAnyOrder(any, targeted);
    assertThat(late.core().tasksWaitingFor(WaitCode.WAIT_CATCH_UP)).isNotEmpty();
    awaitDone(late);
    assertThat(runs(swarm, any)).isEqualTo(1);
  }

  @Test
  @Shows("C-18")
  void anOldOpenTaskWaitsForTheFirstComparison() {
    VirtualNode returning = returnsWithAnOpenTask();
    swarm.run(2 * MINUTE);
    assertThat(reason(returning, tasks.get(0))).contains(WaitCode.WAIT_FIRST_SYNC);
    returning.heal(cell);
    awaitDone(returning);
    assertThat(ownSteps(returning)).isZero();
  }

  @Test
  @Shows("C-18")
  void aNodeThatStaysAloneRunsOldTasksAfterABoundedTime() {
    VirtualNode returning = returnsWithAnOpenTask();
    TaskId own = addAny(returning, "noop");
    swarm.run(GIVE_UP_MILLIS - 1_000);
    assertThat(returning.executedJobs).extracting(Job.RunAction::task).containsExactly(own);
    swarm.run(5_000);
    assertThat(runs(returning, tasks.get(0))).isEqualTo(1);
  }

  /** Returns a node that has just started without its link, with a task that is finished. */
  private VirtualNode returnsWithAnOpenTask() {
    VirtualNode returning = swarm.node(cell);
    base.start();
    returning.start();
    tasks.add(SwarmTasks.addLabelled(base, WORKER));
    swarm.run(MINUTE);
    returning.leave();
    worker.start();
    awaitDone(worker);
    swarm.run(5 * MINUTE);
    returning.labels.put("role", "worker");
    returning.cut(cell);
    returning.start();
    return returning;
  }

  @Test
  @Shows("C-18")
  void aTaskFromAFileWaitsForTheRestOfTheFile() {
    VirtualNode island = worker();
    finishTasks(3);
    island.start();
    carry(island, entriesOf(base), List.of());
    swarm.run(MINUTE);
    assertThat(reason(island, tasks.get(0))).contains(WaitCode.WAIT_REST_OF_FILE);
    carry(island, entriesOf(worker), List.of(heads(worker)));
    swarm.run(10 * MINUTE);
    assertThat(ownSteps(island)).isZero();
  }

  @Test
  @Shows("C-18")
  void anOpenTaskFromACompleteFileRunsSoon() {
    VirtualNode island = worker();
    base.start();
    TaskId task = SwarmTasks.addLabelled(base, WORKER);
    island.start();
    carry(island, entriesOf(base), List.of());
    carry(island, List.of(), List.of(heads(base)));
    swarm.run(BacklogGate.NEXT_FILE_MILLIS + 1_000);
    assertThat(runs(island, task)).isEqualTo(1);
  }

  @Test
  @Shows("C-18")
  void aNodeGivesUpOnTheRestOfAFile() {
    VirtualNode island = worker();
    base.start();
    TaskId task = SwarmTasks.addLabelled(base, WORKER);
    island.start();
    carry(island, entriesOf(base), List.of());
    swarm.run(GIVE_UP_MILLIS + 1_000);
    assertThat(runs(island, task)).isEqualTo(1);
  }

  private void carry(VirtualNode to, List<Entry> entries, List<Message.Heads> heads) {
    to.command(
        new Command.ImportBundle(
            Optional.empty(), base.author(), "", 0, entries, List.of(), heads));
  }

  private static List<Entry> entriesOf(VirtualNode node) {
    return node.core().ledger().reader().arrivals(0, Integer.MAX_VALUE).stream()
        .map(StoredEntry::entry)
        .filter(entry -> entry.author().equals(node.author()))
        .toList();
  }

  private static Message.Heads heads(VirtualNode node) {
    List<Message.Heads.Item> items =
        node.core().ledger().logs().values().stream().map(HeadsIndex::item).toList();
    return new Message.Heads(items, new Message.Stamp(1, 1), Bytes.EMPTY, Bytes.EMPTY, false);
  }
}
