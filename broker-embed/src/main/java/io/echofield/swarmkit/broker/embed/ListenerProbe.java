package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.ProbePackets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a plain listener belongs to this broker.
 *
 * <p>If the broker has two listeners, it starts even if one port is in use, and reports that
 * listener as live. So the probe connects with a random client ID, which must reach this broker.
 * The broker refuses it like any unknown client.
 */
final class ListenerProbe {
  static final String ID_PREFIX = "-probe-";

  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int KEEP_ALIVE_SECONDS = 10;

  /** The probe's user name, which belongs to no node or tool. */
  private static final String USER_NAME = "-";

  private final String clientId = ID_PREFIX + UUID.randomUUID();
  private final CountDownLatch probeReceived = new CountDownLatch(1);

  /** Called for each client that connects to this broker. */
  void onConnect(String connectingId) {
    if (connectingId.equals(clientId)) {
      probeReceived.countDown();
    }
  }

  /**
   * Connects to a listener and blocks until this broker reports the connection.
   *
   * @throws BrokerException with {@code PORT_IN_USE} if another program listens there, or none
   */
  void requireOwnListener(InetSocketAddress listener) throws BrokerException {
    try (Socket socket = new Socket()) {
      socket.connect(listener, TIMEOUT_MILLIS);
      byte[] connect = ProbePackets.connect(clientId, Optional.of(USER_NAME), KEEP_ALIVE_SECONDS);
      socket.getOutputStream().write(connect);
      if (probeReceived.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        return;
      }
      throw portInUseError(listener, null);
    } catch (IOException e) {
      throw portInUseError(listener, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BrokerException(Reason.FAILED, "interrupted while starting the broker", e);
    }
  }

  private static BrokerException portInUseError(InetSocketAddress listener, Throwable cause) {
    return new BrokerException(
        Reason.PORT_IN_USE,
        "port "
            + listener.getPort()
            + " on "
            + listener.getAddress().getHostAddress()
            + " is in use: another program answers there",
        cause);
  }
}
