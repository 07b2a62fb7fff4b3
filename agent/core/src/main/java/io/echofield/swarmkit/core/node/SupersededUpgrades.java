package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds failed upgrades that no longer matter, because a later one of that machine succeeded. */
public final class SupersededUpgrades {
  public static final ActionName ACTION = new ActionName("upgrade");

  /** Maximum number of successful upgrades to search, newest first. */
  private static final int UPGRADES_MAX = 1_000;

  /** Keeps the page of a few failures short enough for the index to cache it. */
  private static final int UPGRADES_PER_FAILURE = 20;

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
    Map<Author, TaskView> successes = newestSuccesses(node, failures);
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

  /** Returns the newest later success of each machine that has failed. */
  private static Map<Author, TaskView> newestSuccesses(SwarmNode node, List<TaskView> failures) {
    long oldest =
        failures.stream().mapToLong(task -> task.create().hlc().bits()).min().orElseThrow();
    Set<String> machines = new TreeSet<>();
    failures.forEach(task -> task.holder().map(Author::toString).ifPresent(machines::add));
    TaskFilter done =
        new TaskFilter(Optional.of(TaskStatus.DONE), Optional.of(ACTION), Optional.of(machines));
    int limit = Math.min(UPGRADES_MAX, UPGRADES_PER_FAILURE * failures.size());
    Map<Author, TaskView> byMachine = new TreeMap<>();
    for (TaskSortKey sortKey : node.ledger().index().page(done, Optional.empty(), limit)) {
      if (sortKey.created() <= oldest || byMachine.size() == machines.size()) {
        break;
      }
      node.ledger()
          .task(sortKey.task())
          .filter(task -> task.accepted() && done.matches(task))
          .ifPresent(
              task -> task.holder().ifPresent(machine -> byMachine.putIfAbsent(machine, task)));
    }
    return byMachine;
  }

  /** Compares two entries of one machine, without its clock where possible. */
  private static boolean isBefore(Entry one, Entry other) {
    return one.log().equals(other.log())
        ? one.seq() < other.seq()
        : one.hlc().compareTo(other.hlc()) < 0;
  }
}
