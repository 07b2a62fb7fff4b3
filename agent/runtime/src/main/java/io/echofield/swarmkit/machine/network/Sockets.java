package io.echofield.swarmkit.machine.network;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;

/** Utility methods for sockets. */
public final class Sockets {
  private Sockets() {}

  /** Whether a server accepts a connection in time. Sends nothing. */
  public static boolean canConnect(String host, int port, int timeoutMillis) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), timeoutMillis);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns the timeout for the next call of a socket. Never 0, which would mean no timeout.
   *
   * @throws SocketTimeoutException if the deadline has passed
   */
  public static int millisLeft(long deadlineNanos) throws SocketTimeoutException {
    long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    if (millis <= 0) {
      throw new SocketTimeoutException("Read timed out");
    }
    return (int) millis;
  }

  /** Closes a socket or channel, unless it is null. */
  public static void close(Closeable socket) {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      // The socket is closed even if close() throws.
    }
  }
}
