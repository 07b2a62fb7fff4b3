package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.List;
import java.util.Optional;

/**
 * An alert that is due now.
 *
 * @param incidentTask the incident's record; empty if it is not reported yet
 * @param number the incident number, shared by all messages about the incident
 * @param subject the broken link that caused an absence, the critical readings, or the stalled
 *     task; may be empty
 * @param machines the machines that the alert is about
 * @param otherMachines the incident's other machines: in a first alert those already back, in an
 *     all-clear those still missing
 * @param lastRoute where the machine was last reachable: a link or another machine; may be empty
 * @param sinceMillis when the incident began
 * @param untilMillis when the incident ended; 0 if it is still open
 * @param occurrences number of such incidents of the machine within a day, including this one
 */
public record DueAlert(
    Stage stage,
    Optional<TaskKey> incidentTask,
    String number,
    Kind kind,
    String subject,
    List<AlertedMachine> machines,
    List<AlertedMachine> otherMachines,
    String lastRoute,
    long sinceMillis,
    long untilMillis,
    int occurrences) {
  /** The stage of an incident that an alert reports. */
  public enum Stage {
    /** The first alert about the incident, which may be over already. */
    BEGUN,
    /** A reminder: nothing changed for a day. */
    LASTS,
    /** An all-clear: machines have recovered or are reachable again. */
    BACK,
    /** Machines were removed from the swarm, which ends their incident. */
    REMOVED
  }

  public DueAlert {
    machines = List.copyOf(machines);
    otherMachines = List.copyOf(otherMachines);
  }

  /** Returns the key that identifies this alert. */
  public String key() {
    return number + " " + stage;
  }
}
