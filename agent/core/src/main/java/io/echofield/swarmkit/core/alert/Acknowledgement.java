package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;

/**
 * An acknowledgement of a machine's problem, which silences it for a while. A later one on the same
 * subject replaces it.
 *
 * @param about the subject: the name of a reading, {@link #MISSING}, {@link #task} or another word
 * @param level how bad it was; nothing worse is covered
 * @param untilMillis 0: it was withdrawn
 * @param note for people, or empty
 * @param by the node where it was made
 */
public record Acknowledgement(
    String about, HealthState level, long untilMillis, String note, Author by, HybridTime at) {
  /** The subject of a machine that is silent, cut off or late. */
  public static final String MISSING = "is-missing";

  /** Returns the subject of a task that waits for people. */
  public static String task(TaskKey task) {
    return "task-" + task.brief();
  }
}
