package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.ScheduleReading;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes and reads the note by which a task names the schedule that it is a run of. Pure. */
public final class ScheduleNote {
  /** Follows the times of a schedule that holds up no other job. */
  private static final String PARALLEL = ", parallel";

  private static final Pattern TEXT = Pattern.compile("schedule ([a-z0-9-]{1,32}): .*");

  private ScheduleNote() {}

  /** Returns {@code schedule update-maps: at 03:00}. */
  public static String text(String schedule, String when, boolean parallel) {
    return "schedule " + schedule + ": " + when + (parallel ? PARALLEL : "");
  }

  /** Returns the name of a task's schedule; only its creator can give one. */
  public static Optional<String> schedule(TaskView task) {
    return task.remarks().stream()
        .filter(remark -> remark.author().equals(task.creator()))
        .map(remark -> TEXT.matcher(remark.noteText()))
        .filter(Matcher::matches)
        .map(found -> found.group(1))
        .findFirst();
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

  /** Whether a task is a run beside the orders. One that needed approval is an order. */
  static boolean isParallel(TaskView task) {
    return !task.approved()
        && task.term() == 1
        && task.gen() == 0
        && task.remarks().stream()
            .anyMatch(
                remark ->
                    remark.body() instanceof Body.Note note && note.text().endsWith(PARALLEL));
  }
}
