package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds failed upgrades that no longer matter, because a later one of that machine succeeded. */
public final class SupersededUpgrades {
  public static final ActionName ACTION = new ActionName("upgrade");

  /** Maximum number of successful upgrades to search, newest first. */
  private static final int UPGRADES_MAX = 1_000;

  private SupersededUpgrades() {}

  /** Removes such upgrades from a list, whoever ordered them. */
  static void removeFrom(List<StalledTask> stalled, SwarmNode node) {
    List<TaskView> failures =
        stalled.stream()
            .filter(
                one -> one.kind() == StalledTask.Kind.FAILED && one.action().equals(ACTION.text()))
            .flatMap(one -> node.ledger().task(one.task()).stream())
            .toList();
    if (failures.isEmpty()) {
      return;
    }
    long oldest =
        failures.stream().mapToLong(task -> task.create().hlc().bits()).min().orElseThrow();
    Map<Author, TaskView> successes = newestSuccesses(node, oldest);
    for (TaskView failure : failures) {
      Optional<Entry> done =
          failure.holder().map(successes::get).flatMap(task -> AttemptTimes.lastStep(node, task));
      if (done.isPresent()
          && AttemptTimes.lastStep(node, failure)
              .filter(failed -> isBefore(failed, done.get()))
              .isPresent()) {
        stalled.removeIf(one -> one.task().equals(failure.id().key()));
      }
    }
  }

  private static Map<Author, TaskView> newestSuccesses(SwarmNode node, long createdAfterBits) {
    Map<Author, TaskView> byMachine = new TreeMap<>();
    TaskFilter done = TaskFilter.of(ACTION).withStatus(TaskStatus.DONE);
    node.ledger().index().page(done, Optional.empty(), UPGRADES_MAX).stream()
        .takeWhile(sortKey -> sortKey.created() > createdAfterBits)
        .flatMap(sortKey -> node.ledger().task(sortKey.task()).stream())
        .filter(TaskView::accepted)
        .forEach(task -> task.holder().ifPresent(machine -> byMachine.putIfAbsent(machine, task)));
    return byMachine;
  }

  /** Compares two entries of one machine, without its clock where possible. */
  private static boolean isBefore(Entry one, Entry other) {
    return one.log().equals(other.log())
        ? one.seq() < other.seq()
        : one.hlc().compareTo(other.hlc()) < 0;
  }
}
