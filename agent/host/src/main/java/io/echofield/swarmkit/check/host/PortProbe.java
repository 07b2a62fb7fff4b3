package io.echofield.swarmkit.check.host;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Connects to several ports of a host concurrently, until one answers. */
final class PortProbe {
  private static final String REFUSED = "refused";

  /** Maximum number of addresses that are tried per host. */
  private static final int ADDRESSES_MAX = 4;

  private PortProbe() {}

  /**
   * Returns as soon as a port accepts the connection, or refuses it if {@code acceptRefusal} is
   * set. Interruptible.
   *
   * @param acceptRefusal whether a refused connection is treated as a response
   * @throws IOException with a user-facing message if no port responded
   */
  static void connectToAny(
      String host,
      List<Integer> ports,
      Optional<String> via,
      boolean acceptRefusal,
      long deadlineNanos)
      throws IOException {
    List<SocketChannel> channels = new ArrayList<>();
    InetAddress[] addresses = EgressInterface.resolve(host);
    try (Selector selector = Selector.open()) {
      IOException lastFailure = null;
      int open = 0;
      for (int i = 0; i < Math.min(ADDRESSES_MAX, addresses.length); i++) {
        for (int port : ports) {
          try {
            SocketChannel channel = SocketChannel.open();
            channels.add(channel);
            channel.configureBlocking(false);
            EgressInterface.bind(channel, via, addresses[i]);
            if (channel.connect(new InetSocketAddress(addresses[i], port))) {
              return;
            }
            channel.register(selector, SelectionKey.OP_CONNECT);
            open++;
          } catch (IOException e) {
            if (acceptRefusal && isRefusal(e)) {
              return;
            }
            lastFailure = e;
          }
        }
      }
      while (open > 0) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        if (left <= 0 || Thread.currentThread().isInterrupted()) {
          throw new NoAnswerException();
        }
        selector.select(left);
        for (SelectionKey key : selector.selectedKeys()) {
          try {
            ((SocketChannel) key.channel()).finishConnect();
            return;
          } catch (IOException e) {
            if (acceptRefusal && isRefusal(e)) {
              return;
            }
            lastFailure = e;
          }
          key.cancel();
          open--;
        }
        selector.selectedKeys().clear();
      }
      throw lastFailure == null ? new IOException("no address") : lastFailure;
    } finally {
      for (SocketChannel channel : channels) {
        channel.close();
      }
    }
  }

  /**
   * Whether the connection was refused. Checks the message too, because a kernel timeout is also a
   * {@link ConnectException}.
   */
  private static boolean isRefusal(IOException e) {
    return e instanceof ConnectException && String.valueOf(e.getMessage()).contains(REFUSED);
  }
}
