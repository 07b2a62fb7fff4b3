package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;

/**
 * An acknowledgement that temporarily silences alerts about a machine's problem. It replaces
 * earlier acknowledgements with the same subject.
 *
 * @param subject the subject: the name of a reading, {@link #MISSING}, {@link #taskSubject} or
 *     another word
 * @param extent for a problem that its acknowledgement ends, such as lost files: how much of it was
 *     acknowledged; otherwise empty
 * @param level the acknowledged severity; a more severe problem still raises an alert
 * @param untilMillis when the acknowledgement expires; 0 if it was withdrawn
 * @param note the user's comment; may be empty
 * @param author the node on which the problem was acknowledged
 */
public record Acknowledgement(
    String subject,
    String extent,
    HealthState level,
    long untilMillis,
    String note,
    Author author,
    HybridTime time) {
  /** Subject for acknowledging that a machine is silent, unreachable or overdue. */
  public static final String MISSING = "is-missing";

  /** Returns the subject for acknowledging a task that needs manual intervention. */
  public static String taskSubject(TaskKey task) {
    return "task-" + task.brief();
  }
}
