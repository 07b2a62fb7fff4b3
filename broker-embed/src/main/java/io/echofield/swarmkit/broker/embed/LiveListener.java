package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import java.util.ArrayList;
import java.util.List;

/**
 * A listener, as configured or as the running broker reports it.
 *
 * @param kind HiveMQ's name for the listener type
 * @param port the port; 0 for any free port
 */
record LiveListener(String kind, String bind, int port) {
  static final String PLAIN = "TCP_LISTENER";
  static final String TLS = "TLS_TCP_LISTENER";

  /**
   * Returns the ports in use, in the order of {@code requested}, if the broker has exactly these
   * listeners.
   *
   * @throws BrokerException if the listeners differ, because the broker may listen where it should
   *     not
   */
  static List<Integer> requireOnly(List<LiveListener> live, List<LiveListener> requested)
      throws BrokerException {
    List<LiveListener> rest = new ArrayList<>(live);
    List<Integer> ports = new ArrayList<>();
    for (LiveListener wanted : requested) {
      rest.stream()
          .filter(wanted::matches)
          .findFirst()
          .ifPresent(found -> {
            rest.remove(found);
            ports.add(found.port());
          });
    }
    if (!rest.isEmpty() || ports.size() != requested.size()) {
      throw new BrokerException(
          Reason.FAILED, "broker should listen on " + requested + " but listens on " + live);
    }
    return ports;
  }

  private boolean matches(LiveListener found) {
    boolean portFits = port == 0 ? found.port() > 0 : found.port() == port;
    return portFits && found.kind().equals(kind) && found.bind().equals(bind);
  }

  @Override
  public String toString() {
    return kind + " " + bind + ":" + port;
  }
}
