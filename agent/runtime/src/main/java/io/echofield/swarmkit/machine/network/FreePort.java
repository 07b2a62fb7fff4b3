package io.echofield.swarmkit.machine.network;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Finds a port for a server that starts later. */
public final class FreePort {
  private static final int PORT_MIN = 12_000;
  private static final int PORT_END = 32_000;

  private FreePort() {}

  /**
   * Returns a free loopback port. It lies below the ephemeral range (from 32,768), so the system
   * will not assign it to another socket in the meantime.
   */
  public static int find() throws IOException {
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(PORT_MIN, PORT_END);
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return socket.getLocalPort();
      } catch (BindException e) {
        // The port is in use; try another one.
      }
    }
  }
}
