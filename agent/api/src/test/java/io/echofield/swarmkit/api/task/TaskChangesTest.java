package io.echofield.swarmkit.api.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Task events for other programs, in a whole swarm. */
class TaskChangesTest {
  private static final long MINUTE = 60_000;

  private final VirtualSwarm swarm = VirtualSwarm.ofOneCell(3, 2);
  private final VirtualNode first = swarm.node(0);
  private final VirtualNode second = swarm.node(1);
  private TaskChanges changes;

  @BeforeEach
  void begin() {
    swarm.run(MINUTE);
    changes = new TaskChanges(first.core());
  }

  private List<Map<String, Object>> all() {
    List<Map<String, Object>> all = new ArrayList<>();
    do {
      all.addAll(changes.next(first.core()));
    } while (!changes.isCaughtUp());
    return all;
  }

  private static String text(Map<String, Object> change) {
    return change.get("status") + " by " + change.get("by") + " " + change.get("reason");
  }

  private String name(VirtualNode node) {
    return first.core().nameOf(node.author());
  }

  @Test
  void eachStepOfATaskIsReportedOnceWithItsAuthor() {
    TaskId task = first.add(second, "noop").orElseThrow();
    swarm.run(MINUTE);
    List<Map<String, Object>> told = all();
    assertThat(told)
        .extracting(TaskChangesTest::text)
        .containsExactly(
            "open by " + name(first) + " ",
            "running by " + name(second) + " ",
            "done by " + name(second) + " ");
    assertThat(told.get(0))
        .containsEntry("schema", "echofield.task.event/1")
        .containsEntry("id", task.toString())
        .containsEntry("action", "noop")
        .containsEntry("target", name(second))
        .containsKey("time");
    assertThat(all()).isEmpty();
  }

  @Test
  void aCancelledTaskSaysWhy() {
    TaskId task = first.add(second, "wait").orElseThrow();
    first.command(new Command.CancelTask(task.key(), "typed \"twice\""));
    assertThat(all())
        .extracting(TaskChangesTest::text)
        .containsExactly(
            "open by " + name(first) + " ", "cancelled by " + name(first) + " typed \"twice\"");
  }

  @Test
  void afterAPartitionTheLastReportedChangeIsTheCurrentStatus() {
    TaskId task = first.add(second, "wait").orElseThrow();
    swarm.run(MINUTE);
    second.cut(swarm.cell(0));
    first.command(new Command.CancelTask(task.key(), "away"));
    second.add(second, "noop");
    swarm.run(MINUTE);
    all();
    second.heal(swarm.cell(0));
    swarm.run(5 * MINUTE);
    List<Map<String, Object>> told = all();
    assertThat(told).isNotEmpty();
    for (Map<String, Object> change : told) {
      String status =
          told.stream()
              .filter(each -> each.get("id").equals(change.get("id")))
              .reduce((earlier, later) -> later)
              .map(last -> String.valueOf(last.get("status")))
              .orElseThrow();
      TaskId id =
          List.of(task, second.acknowledgedTasks.get(0)).stream()
              .filter(each -> each.toString().equals(change.get("id")))
              .findFirst()
              .orElseThrow();
      assertThat(status).isEqualTo(first.task(id).orElseThrow().status().word());
    }
  }
}
