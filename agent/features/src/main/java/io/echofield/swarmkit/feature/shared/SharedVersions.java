package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.SettingsTasks;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The shared settings that a ledger announces. Equal ledgers give equal results.
 *
 * @param shares those of operators, the newest first. What a removed operator shared before its
 *     removal stays, like its other work
 * @param ignored the newest one of each member that is no operator
 */
record SharedVersions(List<Rollout> shares, List<Rollout> ignored) {
  /** Tasks that are read in one step of the node's thread. */
  private static final int PAGE_TASKS = 100;

  private static final int RECENT_TASKS = 16;

  /** Enough for all parts of the largest text; a backlog must not hold up the node. */
  private static final int RECENT_STEPS_MAX = 8;

  private static final TaskFilter HEADS =
      new TaskFilter(Optional.empty(), Optional.of(SettingsTasks.HEAD), Optional.empty());

  /** Reads the ledger in small steps. Any thread but the node's own. */
  static SharedVersions read(NodeDriver driver) {
    while (!ask(driver, node -> node.ledger().listNext())) {
      if (ask(driver, node -> node.ledger().lacksRoom())) {
        throw new IllegalStateException("the disk has no room for the index of tasks");
      }
    }
    SortedSet<Rollout> shares = new TreeSet<>(Rollout.NEWEST_FIRST);
    Map<Author, Rollout> ignored = new TreeMap<>();
    List<TaskSortKey> page = List.of();
    do {
      Optional<TaskSortKey> after = page.stream().reduce((one, next) -> next);
      page = ask(driver, node -> page(node, after, PAGE_TASKS, shares, ignored));
    } while (page.size() == PAGE_TASKS);
    return new SharedVersions(List.copyOf(shares), List.copyOf(ignored.values()));
  }

  /** Reads only the newest ones, in one step. On the node's thread. */
  static SharedVersions recent(SwarmNode node) {
    // Lists lack what was written a moment ago until its tasks are computed.
    int steps = 0;
    while (steps < RECENT_STEPS_MAX && !node.ledger().recentNext()) {
      steps++;
    }
    SortedSet<Rollout> shares = new TreeSet<>(Rollout.NEWEST_FIRST);
    List<TaskSortKey> unused = page(node, Optional.empty(), RECENT_TASKS, shares, new TreeMap<>());
    return new SharedVersions(List.copyOf(shares), List.of());
  }

  private static List<TaskSortKey> page(
      SwarmNode node,
      Optional<TaskSortKey> after,
      int tasksMax,
      Set<Rollout> shares,
      Map<Author, Rollout> ignored) {
    List<TaskSortKey> page = node.ledger().page(HEADS, after, tasksMax);
    for (TaskSortKey place : page) {
      Optional<Rollout> share =
          node.ledger()
              .task(place.task())
              .filter(task -> HEADS.fits(task) && task.counts())
              .flatMap(Rollout::of)
              // A stolen key must leave a higher number to the operators that remain.
              .filter(
                  one -> one.number() < Rollout.NUMBER_MAX || node.ledger().mayWrite(one.author()));
      if (share.isPresent() && node.ledger().operator(share.get().author())) {
        shares.add(share.get());
      } else if (share.isPresent() && node.roster().member(share.get().author()).isPresent()) {
        ignored.putIfAbsent(share.get().author(), share.get());
      }
    }
    return page;
  }

  static <T> T ask(NodeDriver driver, Function<SwarmNode, T> question) {
    return NodeAnswers.await(driver.query(question));
  }

  /** Returns for each label all that was shared for it, the newest first. */
  SortedMap<String, List<Rollout>> byLabel() {
    return shares.stream()
        .collect(Collectors.groupingBy(Rollout::label, TreeMap::new, Collectors.toList()));
  }

  /** Whether a label has something to stop, or with {@code orStopped} something to undo. */
  boolean isShared(String label, boolean orStopped) {
    return shares.stream()
        .filter(share -> share.label().equals(label))
        .limit(1)
        .anyMatch(share -> orStopped || !share.isStop());
  }

  long nextNumber() {
    return shares.isEmpty() ? 1 : Math.min(Rollout.NUMBER_MAX, shares.get(0).number() + 1);
  }
}
