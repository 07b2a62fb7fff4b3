package io.echofield.swarmkit.machine.network;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A loopback TCP proxy with which tests and demos simulate network failures. It listens on its own
 * port and forwards every connection to the target.
 *
 * <p>{@link #cut} closes the listener and all connections, so both ends notice at once, as with an
 * unplugged cable. {@link #heal} listens on the same port again. {@link #blackhole} simulates a
 * silent failure: no data arrives, and neither end gets an error. Thread-safe. Uses two threads per
 * connection.
 */
public final class TcpProxy implements AutoCloseable {
  private static final int BUFFER_BYTES = 16_384;
  private static final int CONNECT_MILLIS_MAX = 2_000;
  private static final int ACCEPTOR_JOIN_MILLIS_MAX = CONNECT_MILLIS_MAX + 1_000;

  /** Maximum late wake-up of a forwarding thread for which the rate limiter compensates. */
  private static final long CATCH_UP_NANOS_MAX = 5_000_000;

  /** Injects additional faults, such as those of a proxy or a cellular network. */
  public interface Faults {
    /**
     * Returns the filter for both directions of a new connection. No other connection is accepted
     * during this call.
     *
     * @throws IOException to close the connection
     */
    Filter filter(Socket caller, Socket target) throws IOException;
  }

  /** Decides what a connection forwards. Called concurrently by the threads of both directions. */
  public interface Filter {
    /**
     * Whether to forward these bytes. If {@code count} is 0, whether to forward the closing of the
     * connection.
     */
    boolean forwards(byte[] data, int count);
  }

  // Set at construction.
  private final Faults faults;
  private final InetSocketAddress target;
  private final int port;

  // totals over all connections
  private final AtomicLong bytesToTarget = new AtomicLong();
  private final AtomicLong bytesFromTarget = new AtomicLong();

  // while connected; guarded by this object's monitor
  private ServerSocket listener;
  private Thread acceptor;

  @GuardedBy("this")
  private final List<Socket> connections = new ArrayList<>();

  private volatile boolean blackholing;

  /** Rate limit for each direction of each connection; 0 for no limit. */
  private volatile long bytesPerSecond;

  private volatile long delayMillis;

  private TcpProxy(InetSocketAddress target, Faults faults, ServerSocket listener) {
    this.faults = faults;
    this.target = target;
    this.listener = listener;
    this.port = listener.getLocalPort();
  }

  /** Starts a proxy to a loopback port. */
  public static TcpProxy to(int targetPort) throws IOException {
    return to(targetPort, (caller, target) -> (data, count) -> true);
  }

  /** Starts a proxy to a loopback port that injects the given faults. */
  public static TcpProxy to(int targetPort, Faults faults) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    TcpProxy proxy = new TcpProxy(new InetSocketAddress(loopback, targetPort), faults, listen(0));
    proxy.acceptor = proxy.startAcceptor(proxy.listener);
    return proxy;
  }

  /** Returns the port on which the proxy listens. */
  public int port() {
    return port;
  }

  /** Returns the number of TCP payload bytes forwarded to the target so far. */
  public long bytesToTarget() {
    return bytesToTarget.get();
  }

  /** Returns the number of TCP payload bytes forwarded from the target so far. */
  public long bytesFromTarget() {
    return bytesFromTarget.get();
  }

  /**
   * Limits the throughput in bytes per second. The kernel's buffers then fill up, like those of a
   * modem.
   */
  public void limitRate(long perSecond) {
    bytesPerSecond = perSecond;
  }

  /** Delays each direction without lowering its throughput. The delay must never fall. */
  public void setDelay(long millis) {
    delayMillis = millis;
  }

  /** Closes the listener and both ends of all connections, and returns when they are closed. */
  public void cut() {
    Thread ending;
    synchronized (this) {
      Sockets.close(listener);
      listener = null;
      endConnections();
      ending = acceptor;
    }
    // The kernel frees the port only after the accepting thread has left accept().
    Daemons.awaitEnd(ending, ACCEPTOR_JOIN_MILLIS_MAX);
  }

  /**
   * Drops all data from now on but closes nothing, like a router without power. New connections
   * succeed but never get an answer.
   */
  public synchronized void blackhole() {
    blackholing = true;
  }

  /**
   * Resumes forwarding. Closes connections that lost data to {@link #blackhole}.
   *
   * @throws IOException if another program has taken the port
   */
  public synchronized void heal() throws IOException {
    if (blackholing) {
      endConnections();
    }
    if (listener == null) {
      listener = listen(port);
      acceptor = startAcceptor(listener);
    }
  }

  private synchronized void endConnections() {
    connections.forEach(Sockets::close);
    connections.clear();
    blackholing = false;
  }

  @Override
  public void close() {
    cut();
  }

  private static ServerSocket listen(int port) throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.setReuseAddress(true);
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    return socket;
  }

  private Thread startAcceptor(ServerSocket accepting) {
    return Daemons.start("cable-accept", () -> acceptUntilClosed(accepting));
  }

  private void acceptUntilClosed(ServerSocket accepting) {
    while (!accepting.isClosed()) {
      try {
        connect(accepting, accepting.accept());
      } catch (IOException e) {
        // After a cut, the loop condition ends the loop. Any other error affects only one client.
        Thread.onSpinWait();
      }
    }
  }

  private void connect(ServerSocket accepting, Socket client) throws IOException {
    Socket upstream = new Socket();
    Filter filter;
    try {
      upstream.connect(target, CONNECT_MILLIS_MAX);
      client.setTcpNoDelay(true);
      upstream.setTcpNoDelay(true);
      filter = faults.filter(client, upstream);
    } catch (IOException e) {
      Sockets.close(client);
      Sockets.close(upstream);
      throw e;
    }
    if (register(accepting, client, upstream)) {
      Daemons.start("cable-there", () -> pump(client, upstream, filter, bytesToTarget));
      Daemons.start("cable-back", () -> pump(upstream, client, filter, bytesFromTarget));
    }
  }

  /** Registers a connection. Closes it and returns false if the proxy was cut meanwhile. */
  private synchronized boolean register(ServerSocket accepting, Socket client, Socket upstream) {
    if (!accepting.equals(listener)) {
      Sockets.close(client);
      Sockets.close(upstream);
      return false;
    }
    connections.removeIf(Socket::isClosed);
    connections.add(client);
    connections.add(upstream);
    return true;
  }

  private void pump(Socket from, Socket to, Filter filter, AtomicLong bytes) {
    byte[] buffer = new byte[BUFFER_BYTES];
    ScheduledExecutorService line = Daemons.timer("cable-delay");
    try {
      InputStream in = from.getInputStream();
      long freeNanos = System.nanoTime();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        freeNanos = throttle(count, freeNanos);
        if (!blackholing && filter.forwards(buffer, count)) {
          // Count before forwarding, so that the counter is up to date when the bytes arrive.
          bytes.addAndGet(count);
          byte[] data = Arrays.copyOf(buffer, count);
          afterDelay(line, () -> write(data, from, to));
        }
      }
    } catch (IOException e) {
      // One end is gone or the proxy was cut; the code below closes the other end.
      Sockets.close(from);
    } finally {
      Sockets.close(from);
      if (!blackholing && filter.forwards(buffer, 0)) {
        afterDelay(line, () -> Sockets.close(to));
      }
      line.shutdown();
    }
  }

  private void afterDelay(ScheduledExecutorService line, Runnable work) {
    if (delayMillis == 0) {
      work.run();
    } else {
      var _ = line.schedule(work, delayMillis, TimeUnit.MILLISECONDS);
    }
  }

  private static void write(byte[] data, Socket from, Socket to) {
    try {
      to.getOutputStream().write(data);
    } catch (IOException e) {
      Sockets.close(from);
    }
  }

  /**
   * Sleeps for the transmission time of these bytes, and returns the time at which the transmission
   * ends.
   */
  private long throttle(int count, long freeNanos) {
    long rate = bytesPerSecond;
    if (rate == 0) {
      return System.nanoTime();
    }
    long end =
        Math.max(freeNanos, System.nanoTime() - CATCH_UP_NANOS_MAX) + count * 1_000_000_000L / rate;
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
    return end;
  }
}
