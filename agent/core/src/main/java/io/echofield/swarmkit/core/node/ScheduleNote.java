package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.ScheduleReading;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A task note that identifies the schedule that started the task. Released nodes parse its text, so
 * the words must not change.
 *
 * @param parallel whether the schedule holds up no other job
 */
public record ScheduleNote(String name, boolean parallel) {

  private static final String PARALLEL_SUFFIX = ", parallel";

  private static final Pattern NOTE_PATTERN = Pattern.compile("schedule ([a-z0-9-]{1,32}): .*");

  /** Formats the note, for example {@code schedule update-maps: at 03:00}. */
  public static String text(String schedule, String when, boolean parallel) {
    return "schedule " + schedule + ": " + when + (parallel ? PARALLEL_SUFFIX : "");
  }

  /** Reads a {@link #text}; empty for any other note. */
  static Optional<ScheduleNote> read(String text) {
    Matcher found = NOTE_PATTERN.matcher(text);
    return found.matches()
        ? Optional.of(new ScheduleNote(found.group(1), text.endsWith(PARALLEL_SUFFIX)))
        : Optional.empty();
  }

  /** Returns the schedule notes written by a task's creator. */
  private static Stream<ScheduleNote> of(TaskView task) {
    return task.remarks().stream()
        .filter(remark -> remark.author().equals(task.creator()))
        .flatMap(remark -> read(remark.noteText()).stream());
  }

  /** Returns the name of a task's schedule. */
  public static Optional<String> schedule(TaskView task) {
    return of(task).map(ScheduleNote::name).findFirst();
  }

  /** Whether the machine that wrote a task reports that the task's schedule is failing. */
  public static boolean isFailing(SwarmNode node, TaskView task) {
    Optional<String> name = schedule(task);
    Optional<HealthReport> report =
        task.creator().equals(node.self())
            ? node.report()
            : node.board().peer(task.creator()).flatMap(Peer::report);
    return name.isPresent()
        && report.stream()
            .flatMap(one -> one.readings().stream())
            .map(ScheduleReading.FAILURES::schedule)
            .anyMatch(name::equals);
  }

  /**
   * Whether a task is a scheduled run that does not block orders. A run that needed approval is
   * treated as an order.
   */
  static boolean isParallel(TaskView task) {
    return !task.approved()
        && task.term() == 1
        && task.gen() == 0
        && of(task).anyMatch(ScheduleNote::parallel);
  }
}
