package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.sync.SlowLine;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A slow TCP connection between one node and its broker. It keeps the order and loses no frame, but
 * a lost packet holds up all later ones until it has been resent.
 */
public final class VirtualLine {
  /**
   * Overhead per frame of MQTT, TLS and TCP, including the acknowledgement of a frame in the other
   * direction.
   */
  private static final int OVERHEAD_BYTES = 200;

  private static final int PACKET_BYTES = 524;
  private static final long MODEM_QUEUE_MILLIS = 30_000;

  /**
   * Maximum number of retransmissions of a packet. A connection that needs more is effectively
   * down.
   */
  private static final int RESENDS_MAX = 3;

  private final int bitsPerSecond;
  private final long delayMillis;
  private final double loss;
  private final SplittableRandom random;

  final Direction upstream = new Direction();
  final Direction downstream = new Direction();
  private long unacknowledgedBytes;
  private long carriedBytes;

  /** Creates a line with this rate, delay and share of lost packets in each direction. */
  public VirtualLine(int bitsPerSecond, long delayMillis, double loss, long seed) {
    this.bitsPerSecond = bitsPerSecond;
    this.delayMillis = delayMillis;
    this.loss = loss;
    this.random = new SplittableRandom(seed);
  }

  /** Returns the number of bytes transferred in both directions. */
  public long carriedBytes() {
    return carriedBytes;
  }

  /**
   * Starts a new connection. Frames of the old connection only use bandwidth if they are already in
   * the modem.
   */
  void connect(long nowMillis) {
    for (Direction direction : List.of(upstream, downstream)) {
      direction.freeAtMillis = Math.min(direction.freeAtMillis, nowMillis + MODEM_QUEUE_MILLIS);
      direction.lastArrivalMillis = direction.freeAtMillis;
    }
  }

  boolean isCongested() {
    return unacknowledgedBytes >= SlowLine.CONGESTED_BYTES;
  }

  /**
   * Adjusts the count of unacknowledged bytes; a negative value acknowledges bytes. Returns whether
   * the congestion state changed.
   */
  boolean queue(int bytes) {
    boolean before = isCongested();
    unacknowledgedBytes += bytes;
    return before != isCongested();
  }

  final class Direction {
    private long freeAtMillis;
    private long lastArrivalMillis;

    /** Queues a frame and returns its delivery delay in milliseconds. */
    long transmit(int frameBytes, long nowMillis) {
      carriedBytes += frameBytes + OVERHEAD_BYTES;
      for (int left = frameBytes + OVERHEAD_BYTES; left > 0; left -= PACKET_BYTES) {
        long packetMillis = Math.min(left, PACKET_BYTES) * 8_000L / bitsPerSecond;
        freeAtMillis = Math.max(freeAtMillis, nowMillis) + packetMillis;
        long stallMillis = 0;
        for (int i = 0; i < RESENDS_MAX && random.nextDouble() < loss; i++) {
          stallMillis += (2 * delayMillis + packetMillis) << i;
          freeAtMillis += packetMillis;
        }
        lastArrivalMillis = Math.max(lastArrivalMillis, freeAtMillis + stallMillis + delayMillis);
      }
      return lastArrivalMillis - nowMillis;
    }

    /** Returns after how many milliseconds an acknowledgement arrives. */
    long acknowledgementMillis(long nowMillis) {
      return Math.max(delayMillis, lastArrivalMillis - nowMillis);
    }
  }
}
