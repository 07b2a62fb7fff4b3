package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.MemberPoll;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * How many finished tasks the swarm keeps. The task that says so also asks members whether they
 * know floors (O-8). The node's thread, after {@code Ledger.recentNext}.
 */
public final class KeepPoll {
  /** The number that lets the swarm keep everything. */
  public static final long ALL = 0;

  public static final long TASKS_MIN = 100;
  public static final long TASKS_MAX = 100_000_000;

  /** The note by which a member answers. */
  public static final String ANSWER = "knows floors";

  private static final String TASKS = "tasks";
  private static final String NUMBER = "number";

  private KeepPoll() {}

  public static MemberPoll of(SwarmNode node) {
    return new MemberPoll(node, InternalTasks.KEEP, ANSWER);
  }

  public static long tasks(SwarmNode node) {
    return newest(node).map(task -> number(task, TASKS)).orElse(ALL);
  }

  /** Returns the number of tasks in an argument of a call; empty if it is not given. */
  public static OptionalLong tasks(Arguments arguments, String name) {
    long tasks = arguments.number(name, -1, ALL, TASKS_MAX);
    if (tasks > ALL && tasks < TASKS_MIN) {
      throw new IllegalArgumentException("a swarm keeps at least " + TASKS_MIN + " tasks");
    }
    return tasks < 0 ? OptionalLong.empty() : OptionalLong.of(tasks);
  }

  public static Command question(SwarmNode node, long tasks) {
    long number = newest(node).map(task -> number(task, NUMBER)).orElse(0L) + 1;
    return new Command.RecordTask(
        InternalTasks.KEEP,
        new TreeMap<>(Map.of(TASKS, Long.toString(tasks), NUMBER, Long.toString(number))));
  }

  /** By its number, because a clock may be wrong. */
  private static Optional<TaskView> newest(SwarmNode node) {
    return of(node).questions().stream()
        .flatMap(key -> node.ledger().task(key).stream())
        .max(
            Comparator.comparingLong((TaskView task) -> number(task, NUMBER))
                .thenComparing(task -> task.create().hlc())
                .thenComparing(TaskView::id));
  }

  private static long number(TaskView task, String name) {
    String text = task.body().spec().parameters().getOrDefault(name, "");
    return text.matches("[0-9]{1,12}") ? Long.parseLong(text) : 0;
  }
}
