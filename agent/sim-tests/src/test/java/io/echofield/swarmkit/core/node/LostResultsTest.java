package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A van's store has lost its newest batches, with tasks and their results. */
@Needs.Time
@Gate
class LostResultsTest {
  private static final long MINUTE = 60_000;

  private VirtualSwarm swarm;
  private VirtualNode base;
  private VirtualNode van;

  @Seeded(count = 4)
  @Shows("C-23")
  void aLostTaskThatIsSentAgainFailsAndLaterOrdersRun(long seed) {
    start(seed);
    List<List<Write>> intact = van.backup();
    TaskId retried = order();
    TaskId reopened = base.add(van, "noop", 3).orElseThrow();
    swarm.run(5_000);
    van.cut(swarm.cell(0));
    loseAllAfter(intact);
    TaskId neverSeen = order();
    van.start();
    swarm.run(30 * MINUTE);
    van.restart();
    van.heal(swarm.cell(0));
    swarm.run(10 * MINUTE);
    assertThat(List.of(retried, reopened)).allSatisfy(task -> assertUnknown(base, task));
    assertThat(runs()).containsExactly(neverSeen);

    base.retry(retried);
    base.reopen(reopened);
    swarm.run(MINUTE);
    assertThat(runs()).containsExactlyInAnyOrder(neverSeen, retried, reopened);
  }

  @Test
  void aLaterOrderDoesNotWaitForEntriesThatNoPeerHas() {
    start(1);
    List<List<Write>> intact = van.backup();
    TaskId lost = order();
    swarm.run(5_000);
    van.cut(swarm.cell(0));
    loseAllAfter(intact);
    van.start();
    van.heal(swarm.cell(0));
    TaskId later = order();
    swarm.run(MINUTE);
    assertThat(runs()).containsExactly(later);
    assertUnknown(base, lost);
  }

  @Seeded(count = 4)
  void theResultFromAPeerThatReturnsLaterWins(long seed) {
    start(seed);
    List<TaskId> tasks = List.of(order(), order());
    swarm.run(5_000);
    loseAllAfter(van.backup());
    van.cut(swarm.cell(0));
    van.start();
    swarm.run(10 * MINUTE);
    assertThat(tasks).allSatisfy(task -> assertUnknown(van, task));
    van.heal(swarm.cell(0));
    swarm.run(5 * MINUTE);
    assertThat(tasks).allMatch(task -> van.task(task).orElseThrow().status() == TaskStatus.DONE);
    assertThat(runs()).isEmpty();
  }

  @Test
  void aTrueFailureWinsToo() {
    start(1);
    van.remedyMillis = 10 * MINUTE;
    List<TaskId> tasks = Stream.generate(this::order).limit(8).toList();
    swarm.run(5_000);
    List<List<Write>> intact = van.backup();
    for (int i = 0; i < tasks.size(); i++) {
      van.restart();
      swarm.run(20_000);
    }
    loseAllAfter(intact);
    van.cut(swarm.cell(0));
    van.start();
    swarm.run(10 * MINUTE);
    assertThat(tasks).allSatisfy(task -> assertUnknown(van, task));
    van.heal(swarm.cell(0));
    swarm.run(5 * MINUTE);
    assertThat(tasks)
        .extracting(task -> base.task(task).orElseThrow().reason())
        .containsOnly(TaskSteps.INTERRUPTED);
  }

  @Test
  void aWaitingTaskRunsOnceThePeersHaveReturnedEverything() {
    start(1);
    van.remedyMillis = 10 * MINUTE;
    List<List<Write>> intact = van.backup();
    TaskId running = order();
    swarm.run(5_000);
    TaskId waiting = order();
    assertThat(runs()).containsExactly(running);
    loseAllAfter(intact);
    van.start();
    swarm.run(MINUTE);
    assertThat(runs()).containsExactly(waiting);
  }

  @Test
  void anAnyNodeTaskDoesNotRunAgainEither() {
    start(1);
    van.cut(swarm.cell(0));
    swarm.run(10 * MINUTE);
    TaskId task = van.addForAny("noop", 2).orElseThrow();
    loseAllAfter(van.backup());
    van.start();
    swarm.run(10 * MINUTE);
    assertUnknown(van, task);
    assertThat(runs()).isEmpty();
  }

  private void start(long seed) {
    swarm = VirtualSwarm.ofOneCell(seed, 2);
    base = swarm.node(0);
    van = swarm.node(1);
    van.remedyMillis = 20_000;
    swarm.run(MINUTE);
  }

  private TaskId order() {
    return base.add(van, "noop").orElseThrow();
  }

  /** Lets the van work, then kills it and damages its store. */
  private void loseAllAfter(List<List<Write>> intact) {
    swarm.run(2 * MINUTE);
    assertThat(runs()).isNotEmpty();
    SortedMap<LogId, Long> heads = new TreeMap<>();
    van.core().ledger().logs().forEach((log, state) -> heads.put(log, state.maxSeq()));
    van.crash();
    van.restoreStore(intact);
    van.store().markRepaired(heads);
    van.executedJobs.clear();
    van.remedyMillis = 50;
  }

  private List<TaskId> runs() {
    return van.executedJobs.stream().map(Job.RunAction::task).toList();
  }

  private static void assertUnknown(VirtualNode node, TaskId task) {
    assertThat(node.task(task).filter(TaskView::isSettled).map(TaskView::reason))
        .contains(TaskSteps.RESULT_LOST);
  }
}
