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

/** Connects to several ports of a host at once, until one answers. */
final class PortProbe {
  private static final String REFUSED = "refused";

  /** Most addresses of one host that are tried. */
  private static final int ADDRESSES_MAX = 4;

  private PortProbe() {}

  /**
   * Returns when a port accepted the connection, or refused it if that counts. Interruptible.
   *
   * @param refusalCounts whether a refusal is an answer
   * @throws IOException with a reason for people if no port answered
   */
  static void any(
      String host,
      List<Integer> ports,
      Optional<String> via,
      boolean refusalCounts,
      long deadlineNanos)
      throws IOException {
    List<SocketChannel> channels = new ArrayList<>();
    InetAddress[] addresses = EgressInterface.resolve(host);
    try (Selector selector = Selector.open()) {
      IOException last = null;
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
            if (refusalCounts && isRefusal(e)) {
              return;
            }
            last = e;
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
            if (refusalCounts && isRefusal(e)) {
              return;
            }
            last = e;
          }
          key.cancel();
          open--;
        }
        selector.selectedKeys().clear();
      }
      throw last == null ? new IOException("no address") : last;
    } finally {
      for (SocketChannel channel : channels) {
        channel.close();
      }
    }
  }

  /** Checks the message too, because a timeout of the kernel is also a {@link ConnectException}. */
  private static boolean isRefusal(IOException e) {
    return e instanceof ConnectException && String.valueOf(e.getMessage()).contains(REFUSED);
  }
}
