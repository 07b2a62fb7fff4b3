package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static io.echofield.swarmkit.core.node.SwarmTasks.addLabelled;
import static io.echofield.swarmkit.core.node.SwarmTasks.runs;
import static io.echofield.swarmkit.core.node.SwarmTasks.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.text.CancelReason;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A task that nobody can finish after the removal of a member ends, and says why. */
class OrphanedTasksTest {
  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell lan = swarm.cell("lan");
  private final VirtualNode base = swarm.node(lan);
  private final VirtualNode van = swarm.node(lan);
  private final VirtualNode gone = swarm.node(lan);

  @BeforeEach
  void start() {
    van.labels.put("role", "van");
    swarm.startAll();
    swarm.run(MINUTE);
  }

  @Test
  @Shows("C-20")
  void anAnyNodeTaskOfARemovedCreatorEnds() {
    TaskId task = addLabelled(gone, "role=none");
    TaskId other = addLabelled(van, "role=none");
    remove();
    assertCancelled(task, CancelReason.AUTHOR_REMOVED.text());
    assertThat(view(base, other).status()).isEqualTo(TaskStatus.OPEN);
    base.reopen(task);
    assertCancelled(task, CancelReason.AUTHOR_REMOVED.text());
  }

  @Test
  void aMemberFinishesWhatItHasStarted() {
    van.remedyMillis = 4 * MINUTE;
    TaskId task = addLabelled(gone, "role=van");
    remove();
    swarm.run(2 * MINUTE);
    assertThat(view(base, task).status()).isEqualTo(TaskStatus.RUNNING);
    van.crash();
    swarm.run(2 * MINUTE);
    assertThat(view(base, task).reason()).isEqualTo(CancelReason.AUTHOR_REMOVED.text());
  }

  @Test
  void tasksForARemovedTargetEndWithThoseBehindThemAlsoAfterARestart() {
    gone.remedyMillis = 60 * MINUTE;
    TaskId running = van.add(gone, "noop").orElseThrow();
    TaskId open = van.add(gone, "noop").orElseThrow();
    TaskId second = after(open, Optional.of(van));
    TaskId third = after(second, Optional.empty());
    remove();
    base.restart();
    assertCancelled(running, CancelReason.TARGET_REMOVED.text());
    assertCancelled(open, CancelReason.TARGET_REMOVED.text());
    assertCancelled(second, CancelReason.EARLIER_LOST.text());
    assertCancelled(third, CancelReason.EARLIER_LOST.text());
    assertThat(base.core().dueTasks()).isZero();
  }

  @Test
  void aTaskThatArrivesAfterTheRemovalEnds() {
    van.cut(lan);
    remove();
    swarm.run(MINUTE);
    TaskId task = van.add(gone, "wait").orElseThrow();
    van.heal(lan);
    assertCancelled(task, CancelReason.TARGET_REMOVED.text());
  }

  @Test
  void anExclusiveTaskOfARemovedHolderEndsWithoutASecondRun() {
    for (VirtualNode busy : List.of(base, van)) {
      busy.remedyMillis = MINUTE;
      busy.add(busy, "noop");
    }
    gone.remedyMillis = 60 * MINUTE;
    TaskId task = SwarmTasks.add(base, "noop", 1, true);
    remove();
    assertCancelled(task, CancelReason.HOLDER_REMOVED.text());
    assertThat(runs(swarm, task)).isEqualTo(1);
  }

  @Test
  void aFailureStaysAndSoDoesATaskBehindOneThatCanBeRetried() {
    TaskId failed = base.add(gone, "broken", 1).orElseThrow();
    TaskId behind = after(base.add(van, "broken", 1).orElseThrow(), Optional.of(van));
    remove();
    swarm.run(MINUTE);
    assertThat(view(base, failed).status()).isEqualTo(TaskStatus.FAILED);
    assertThat(view(base, behind).status()).isEqualTo(TaskStatus.OPEN);
  }

  private TaskId after(TaskId earlier, Optional<VirtualNode> target) {
    swarm.run(1_000);
    return van.add(target, "noop", 1, Optional.of(earlier), false).orElseThrow();
  }

  private void remove() {
    swarm.run(MINUTE);
    Body.RosterItem.Item revoke =
        new Body.RosterItem.Revoke(gone.author(), base.core().ledger().headsOf(gone.author()));
    base.importEntries(List.of(swarm.parts().rosterItem(2, 1, revoke)));
  }

  private void assertCancelled(TaskId task, String reason) {
    swarm.run(MINUTE);
    assertThat(view(van, task).status()).isEqualTo(TaskStatus.CANCELLED);
    assertThat(view(van, task).reason()).isEqualTo(reason);
  }
}
