package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.List;
import java.util.Optional;

/**
 * An alert that is due now.
 *
 * @param incidentTask the incident's record; empty if it is not reported yet
 * @param number the same in all messages about one incident
 * @param subject the broken link that caused an absence, the critical readings, or the stalled
 *     task; may be empty
 * @param machines those that the message is about
 * @param others if only some machines are back: when it began those that are, later those that are
 *     still missing
 * @param over where the machine was last reachable: a link or another machine; may be empty
 * @param sinceMillis when it began
 * @param untilMillis when it ended; 0 if it lasts
 * @param times how often this happened to the machine within a day, with this time
 */
public record DueAlert(
    Stage stage,
    Optional<TaskKey> incidentTask,
    String number,
    Kind kind,
    String subject,
    List<AlertedMachine> machines,
    List<AlertedMachine> others,
    String over,
    long sinceMillis,
    long untilMillis,
    int times) {
  /** What the message is for. */
  public enum Stage {
    /** The first alert about the incident, which may be over already. */
    BEGUN,
    /** A reminder: nothing changed for a day. */
    LASTS,
    /** Machines are back. */
    BACK,
    /** Machines were removed from the swarm, which ends their incident. */
    REMOVED
  }

  public DueAlert {
    machines = List.copyOf(machines);
    others = List.copyOf(others);
  }

  /** Returns the key that identifies this alert. */
  public String key() {
    return number + " " + stage;
  }
}
