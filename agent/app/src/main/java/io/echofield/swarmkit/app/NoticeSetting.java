package io.echofield.swarmkit.app;

import io.echofield.swarmkit.feature.alerts.AlertsModule;
import io.echofield.swarmkit.notice.Destination;
import java.util.List;
import java.util.Optional;

/**
 * Which messages people get, and where.
 *
 * @param to where they go, each of them to every destination; empty: nowhere
 * @param silentAfterMillis how long a machine is silent before that is one; 10,000 to 604,800,000
 * @param alive the URL that is called while all is well, or {@code file:PATH} with it
 * @param comesAndGoes whether this machine may be away without notice
 * @param shutdowns whether a machine that shuts down unasked and stays away is an alert
 * @param rules whether a rule's {@code notify} without an address is an alert
 * @param repairs whether this node sends an alert for each repair that helped
 */
public record NoticeSetting(
    List<Destination> to,
    long silentAfterMillis,
    Optional<String> alive,
    boolean comesAndGoes,
    boolean shutdowns,
    boolean rules,
    boolean repairs) {
  /** Ten minutes of silence, and nobody who is told. */
  public static final NoticeSetting USUAL =
      new NoticeSetting(List.of(), AlertsModule.SILENT_AFTER.byDefault(), Optional.empty(), false);

  public NoticeSetting {
    to = List.copyOf(to);
  }

  /** With the usual choice of what is an alert. */
  public NoticeSetting(
      List<Destination> to, long silentAfterMillis, Optional<String> alive, boolean comesAndGoes) {
    this(
        to,
        silentAfterMillis,
        alive,
        comesAndGoes,
        AlertsModule.SHUTDOWNS.byDefault(),
        AlertsModule.RULES.byDefault(),
        AlertsModule.REPAIRS.byDefault());
  }

  /** Without secrets. */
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
