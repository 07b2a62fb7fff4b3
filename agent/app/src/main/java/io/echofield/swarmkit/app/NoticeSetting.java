package io.echofield.swarmkit.app;

import io.echofield.swarmkit.feature.alerts.AlertsModule;
import io.echofield.swarmkit.notice.Destination;
import java.util.List;
import java.util.Optional;

/**
 * Which alerts are sent, and to which destinations.
 *
 * @param to the destinations, each of which gets every alert; empty to send none
 * @param silentAfterMillis how long a machine must be silent before an alert is sent; 10,000 to
 *     604,800,000
 * @param alive the heartbeat URL that is called while all is well, or {@code file:PATH} of a file
 *     that contains it
 * @param comesAndGoes whether this machine may go offline without causing an alert, by its own
 *     file. A shared {@code presence} never changes it, because it weakens an upgrade's trial
 * @param shutdowns whether to alert when a machine shuts down unexpectedly and stays offline
 * @param rules whether a rule's {@code notify} without an address sends an alert
 * @param repairs whether this node sends an alert for each successful repair
 */
public record NoticeSetting(
    List<Destination> to,
    long silentAfterMillis,
    Optional<String> alive,
    boolean comesAndGoes,
    boolean shutdowns,
    boolean rules,
    boolean repairs) {
  /** The defaults: no destinations, and a silence threshold of ten minutes. */
  public static final NoticeSetting USUAL =
      new NoticeSetting(
          List.of(),
          AlertsModule.SILENT_AFTER.byDefault(),
          Optional.empty(),
          false,
          AlertsModule.SHUTDOWNS.byDefault(),
          AlertsModule.RULES.byDefault(),
          AlertsModule.REPAIRS.byDefault());

  public NoticeSetting {
    to = List.copyOf(to);
  }

  /** Describes the settings without revealing secrets. */
  @Override
  public String toString() {
    return "NoticeSetting[to="
        + to
        + ", silentAfterMillis="
        + silentAfterMillis
        + ", alive="
        + alive.map(url -> Destination.of(Destination.Kind.URL, url))
        + ", comesAndGoes="
        + comesAndGoes
        + ", shutdowns="
        + shutdowns
        + ", rules="
        + rules
        + ", repairs="
        + repairs
        + "]";
  }
}
