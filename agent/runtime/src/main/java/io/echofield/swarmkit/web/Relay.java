package io.echofield.swarmkit.web;

import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.network.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Forwards TCP connections from other machines to a server on loopback, unchanged.
 *
 * <p>The JDK's HTTPS server does a reverse DNS lookup of each client before the TLS handshake. If
 * DNS does not respond, that takes 10 s or more, and clients give up. A loopback client is resolved
 * from {@code /etc/hosts}.
 *
 * <p>A single thread serves all connections with non-blocking I/O. Each connection holds at most
 * one buffer of unsent data, and reading pauses until that buffer drains.
 */
final class Relay {
  private static final int BUFFER_BYTES = 32_768;

  /** Interval at which connections are checked against {@link #DRAIN_NANOS_MAX}. */
  private static final long CHECK_INTERVAL_MILLIS = 5_000;

  /**
   * How long a client may take to read the remaining data after the server has closed the
   * connection.
   */
  private static final long DRAIN_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);

  /** How long clients may take to read the remaining data when the relay is closed. */
  private static final long SHUTDOWN_DRAIN_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

  /** Backoff after an I/O error, such as too many open files. */
  private static final long BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  // Set at construction.
  private final InetSocketAddress server;
  private final ServerSocketChannel listener;
  private final Selector selector;
  private final Thread thread = new Thread(this::run, "relay");

  // confined to the relay's thread
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final Set<ConnectionPair> pairs = new HashSet<>();

  private volatile Predicate<InetAddress> clientFilter = any -> true;
  private volatile boolean closing;

  private Relay(ServerSocketChannel listener, Selector selector, InetSocketAddress server) {
    this.listener = listener;
    this.selector = selector;
    this.server = server;
    thread.setDaemon(true);
  }

  /**
   * Binds the listening socket. Connections are accepted only after {@link #start}.
   *
   * @throws IOException if the address cannot be bound
   */
  static Relay bind(InetSocketAddress address, InetSocketAddress server) throws IOException {
    ServerSocketChannel listener = ServerSocketChannel.open();
    try {
      listener.socket().bind(address); // throws an IOException for an unknown host too
      listener.configureBlocking(false);
      Selector selector = Selector.open();
      listener.register(selector, SelectionKey.OP_ACCEPT);
      return new Relay(listener, selector, server);
    } catch (IOException | RuntimeException e) {
      listener.close();
      throw e;
    }
  }

  /**
   * Restricts the relay to the accepted client addresses. Other connections are closed immediately.
   */
  Relay restrictTo(Predicate<InetAddress> accepted) {
    clientFilter = accepted;
    return this;
  }

  void start() {
    thread.start();
  }

  int port() {
    return listener.socket().getLocalPort();
  }

  /**
   * Accepts no more connections, and closes existing connections once the server has closed them
   * and the clients have received the remaining data. Returns when the address is free.
   */
  void close() {
    closing = true;
    selector.wakeup();
    Daemons.awaitEnd(thread, TimeUnit.NANOSECONDS.toMillis(4 * SHUTDOWN_DRAIN_NANOS_MAX));
  }

  private void run() {
    try (selector;
        listener) {
      while (!closing) {
        selectOnce(CHECK_INTERVAL_MILLIS);
        long late = System.nanoTime() - DRAIN_NANOS_MAX;
        List.copyOf(pairs).stream()
            .filter(pair -> pair.serverClosedBefore(late))
            .forEach(ConnectionPair::close);
      }
      listener.close();
      long end = System.nanoTime() + SHUTDOWN_DRAIN_NANOS_MAX;
      while (!pairs.isEmpty() && System.nanoTime() - end < 0) {
        selectOnce(TimeUnit.NANOSECONDS.toMillis(SHUTDOWN_DRAIN_NANOS_MAX) / 10);
      }
    } catch (IOException e) {
      // Ignore a failed close; the address is released anyway.
    } finally {
      List.copyOf(pairs).forEach(ConnectionPair::close);
    }
  }

  private void selectOnce(long millisMax) {
    try {
      var _ = selector.select(millisMax);
    } catch (IOException e) {
      LockSupport.parkNanos(BACKOFF_NANOS); // Back off to avoid a busy loop.
      return;
    }
    Set<SelectionKey> ready = selector.selectedKeys();
    for (SelectionKey key : ready) {
      if (!key.isValid()) {
        continue; // The channel was closed together with its other end.
      }
      if (key.attachment() instanceof Endpoint end) {
        end.pair.serve(end);
      } else if (!closing) {
        accept();
      }
    }
    ready.clear();
  }

  private void accept() {
    try {
      SocketChannel client = listener.accept();
      if (client != null && clientFilter.test(client.socket().getInetAddress())) {
        pairs.add(new ConnectionPair(client));
      } else if (client != null) {
        client.close();
      }
    } catch (IOException e) {
      LockSupport.parkNanos(BACKOFF_NANOS);
    }
  }

  /** A client connection and the matching connection to the server. */
  private final class ConnectionPair {
    private final Endpoint client;
    private final Endpoint upstream;
    private long inputClosedNanos;

    /** Connects to the server. Closes the client's connection if that fails. */
    ConnectionPair(SocketChannel channel) throws IOException {
      SocketChannel upstreamChannel = null;
      try {
        upstreamChannel = SocketChannel.open();
        client = new Endpoint(this, channel);
        upstream = new Endpoint(this, upstreamChannel);
        upstream.connected = upstreamChannel.connect(server);
        client.connected = true;
        update();
      } catch (IOException | RuntimeException e) {
        channel.close();
        if (upstreamChannel != null) {
          upstreamChannel.close();
        }
        throw e;
      }
    }

    void serve(Endpoint end) {
      try {
        if (!end.connected) {
          end.connected = end.channel.finishConnect();
        }
        if (end.unsent.hasRemaining()) {
          var _ = end.channel.write(end.unsent);
        }
        if (end.key.isReadable() && end.mayRead(other(end))) {
          read(end, other(end));
        }
        update();
      } catch (IOException | RuntimeException e) {
        close(); // The client or the server has disconnected.
      }
    }

    private Endpoint other(Endpoint end) {
      return end == client ? upstream : client;
    }

    private void read(Endpoint from, Endpoint to) throws IOException {
      buffer.clear();
      if (from.channel.read(buffer) < 0) {
        from.inputClosed = true;
        inputClosedNanos = System.nanoTime();
        return;
      }
      buffer.flip();
      var _ = to.channel.write(buffer);
      if (buffer.hasRemaining()) {
        to.unsent = ByteBuffer.allocate(buffer.remaining()).put(buffer).flip();
      }
    }

    private void update() throws IOException {
      for (Endpoint end : List.of(client, upstream)) {
        Endpoint from = other(end);
        if (from.inputClosed && !end.outputClosed && end.connected && !end.unsent.hasRemaining()) {
          end.outputClosed = true;
          end.channel.shutdownOutput();
        }
      }
      if (client.outputClosed) {
        close();
        return;
      }
      client.update(upstream);
      upstream.update(client);
    }

    /** Whether the server has closed the connection before this time. */
    boolean serverClosedBefore(long nanos) {
      return upstream.inputClosed && inputClosedNanos - nanos < 0;
    }

    void close() {
      pairs.remove(this);
      Sockets.close(client.channel);
      Sockets.close(upstream.channel);
    }
  }

  private final class Endpoint {
    private static final ByteBuffer EMPTY_BUFFER = ByteBuffer.allocate(0);

    private final ConnectionPair pair;
    private final SocketChannel channel;
    private final SelectionKey key;
    private boolean connected;

    /** Bytes from the other end that have not been written to this channel yet. */
    private ByteBuffer unsent = EMPTY_BUFFER;

    /** Whether this channel has reached the end of its input. */
    private boolean inputClosed;

    /** Whether this channel's output has been shut down. */
    private boolean outputClosed;

    Endpoint(ConnectionPair pair, SocketChannel channel) throws IOException {
      this.pair = pair;
      this.channel = channel;
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      this.key = channel.register(selector, 0, this);
    }

    boolean mayRead(Endpoint to) {
      return connected && !inputClosed && to.connected && !to.unsent.hasRemaining();
    }

    void update(Endpoint other) {
      if (!unsent.hasRemaining()) {
        unsent = EMPTY_BUFFER;
      }
      key.interestOps(
          (connected ? 0 : SelectionKey.OP_CONNECT)
              | (unsent.hasRemaining() ? SelectionKey.OP_WRITE : 0)
              | (mayRead(other) ? SelectionKey.OP_READ : 0));
    }
  }
}
