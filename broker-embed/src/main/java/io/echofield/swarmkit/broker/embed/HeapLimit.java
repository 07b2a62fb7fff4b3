package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.hivemq.bootstrap.ClientConnectionContext;
import io.echofield.swarmkit.link.LinkThread;
import io.netty.channel.Channel;
import java.util.Collection;
import java.util.List;

/**
 * Keeps a part of the heap free. HiveMQ loads up to 6 MiB for each subscriber, and queues messages
 * at QoS 0 for its store without a limit, so limits for each client do not bound the sum.
 * Thread-safe.
 */
final class HeapLimit {
  /** Room for the batches that are being loaded, and for messages that have just been read. */
  private static final long RESERVE_BYTES =
      Math.min(40 << 20, Runtime.getRuntime().maxMemory() / 4);

  /** Time for which a full heap is not measured again, because that stops all threads. */
  private static final long MEASURE_MILLIS = 250;

  private static final long CLOSE_MILLIS_MAX = 1_000;

  private final Collection<Channel> connections;

  @GuardedBy("this")
  private long fullUntilMillis = Long.MIN_VALUE;

  /** Takes a live view of all connections of a broker. */
  HeapLimit(Collection<Channel> connections) {
    this.connections = connections;
  }

  /**
   * Returns whether the heap has room. If not, first disconnects the subscribers that are behind,
   * except the agent; their queues stay. Must not be called on a connection's thread.
   */
  @CanIgnoreReturnValue
  boolean makeRoom() {
    if (isReserveFree() || !isFull()) {
      return true;
    }
    List<Channel> behind = connections.stream().filter(HeapLimit::holdsMessages).toList();
    for (Channel connection : behind) {
      DisconnectLog.report(
          clientId(connection),
          connection.remoteAddress(),
          "Is behind while the broker's RAM is full");
      // The extension API would first send a DISCONNECT, which a stalled client never takes.
      connection.close().awaitUninterruptibly(CLOSE_MILLIS_MAX);
    }
    return false;
  }

  private synchronized boolean isFull() {
    if (LinkThread.monoMillis() < fullUntilMillis) {
      return true;
    }
    System.gc(); // Until then, garbage counts as used.
    boolean full = !isReserveFree();
    if (full) {
      fullUntilMillis = LinkThread.monoMillis() + MEASURE_MILLIS;
    }
    return full;
  }

  private static boolean isReserveFree() {
    Runtime heap = Runtime.getRuntime();
    return heap.maxMemory() - heap.totalMemory() + heap.freeMemory() >= RESERVE_BYTES;
  }

  private static boolean holdsMessages(Channel connection) {
    PublishBackpressure tool = connection.pipeline().get(PublishBackpressure.class);
    return connection.isActive()
        && !ClientIds.isAgent(clientId(connection))
        && (!connection.isWritable() || (tool != null && tool.awaitsAcknowledgements()));
  }

  private static String clientId(Channel connection) {
    return String.valueOf(ClientConnectionContext.of(connection).getClientId());
  }
}
