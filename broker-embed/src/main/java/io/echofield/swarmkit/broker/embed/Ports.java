package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.machine.network.Sockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that ports are free before the broker uses them. The broker would leave threads behind, or
 * not report the conflict.
 */
final class Ports {
  private Ports() {}

  /**
   * Briefly binds all ports at once, which also detects two listeners configured with the same
   * port.
   *
   * @param addresses the addresses to check; port 0 always succeeds
   * @throws BrokerException with {@code PORT_IN_USE}
   */
  static void requireFree(List<InetSocketAddress> addresses) throws BrokerException {
    List<ServerSocket> probes = new ArrayList<>();
    try {
      for (InetSocketAddress address : addresses) {
        probes.add(bind(address));
      }
    } finally {
      probes.forEach(Sockets::close);
    }
  }

  private static ServerSocket bind(InetSocketAddress address) throws BrokerException {
    ServerSocket probe = null;
    try {
      probe = new ServerSocket();
      probe.bind(address, 1);
      return probe;
    } catch (IOException e) {
      Sockets.close(probe);
      String where = address.getAddress().getHostAddress();
      throw new BrokerException(
          Reason.PORT_IN_USE,
          "port " + address.getPort() + " on " + where + " is in use (" + e.getMessage() + ")",
          e);
    }
  }
}
