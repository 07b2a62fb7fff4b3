package io.echofield.swarmkit.link;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.LongSupplier;

/**
 * Estimates a link's traffic on the wire, in both directions together, as a cellular provider
 * counts it. Thread-safe.
 *
 * <p>A program sees only what it writes to a connection and reads from it. To these bytes this
 * class adds, with the constants below,
 *
 * <ul>
 *   <li>the header and checksum of each TLS record. One write is one record, and so is one message
 *       of the peer. MQTT clients read the first byte of each message alone;
 *   <li>the headers of IP and TCP for each packet. One write begins a packet, and so does a read
 *       unless it follows another one immediately: then the same packets brought both;
 *   <li>packets that only acknowledge others: one for every two of a long transfer, and one for
 *       each message. It is saved only in conversations, where each message is answered at once and
 *       the answer acknowledges it;
 *   <li>the packets that open and close a connection, and the handshake of TLS.
 * </ul>
 *
 * <p>The estimate excludes lost packets, failed connection attempts and DNS lookups.
 */
public final class Traffic {
  /** Headers of IPv4 (20) and TCP (20) with time stamps (12). IPv6 has 20 more. */
  static final int HEADER_BYTES = 52;

  /** TCP payload size of a 1,500-byte packet. */
  static final int PACKET_BYTES = 1_448;

  /**
   * Overhead of a sent TLS 1.3 record: header 5, type 1, checksum 16, and the 16 zeros that Java
   * appends.
   */
  static final int RECORD_WRITTEN_BYTES = 38;

  /** Average overhead of a received TLS record: 22 bytes from OpenSSL, 38 from Java. */
  static final int RECORD_READ_BYTES = 30;

  static final int RECORD_BYTES_MAX = 16_384;

  /**
   * Overhead of a TCP connection: three packets open it and three close it; the first two have more
   * options.
   */
  static final int CONNECTION_BYTES = 6 * HEADER_BYTES + 2 * 8;

  /**
   * Typical size of a TLS handshake, including packet headers: 3,000 bytes with a self-signed
   * certificate, up to 6,000 with a public CA's chain.
   */
  static final int HANDSHAKE_BYTES = 4_000;

  /** Maximum gap between reads that belong to the same burst. */
  static final long READ_GAP_MILLIS = 3;

  /**
   * TCP's delayed ACK timeout: how long a machine waits for outgoing data before it sends a bare
   * ACK.
   */
  static final long DELAYED_ACK_MILLIS = 40;

  /** Maximum assumed round-trip time, which is that of a satellite link. */
  static final long ROUND_TRIP_MILLIS_MAX = 1_000;

  private static final long NEVER = Long.MIN_VALUE / 2;

  /** Models how the receiver acknowledges the messages of one direction. */
  private static final class Direction {
    /** Time of the last message in this direction; NEVER if it was answered. */
    long unansweredAtMillis = NEVER;

    /**
     * Whether the last message was answered immediately, in which case Linux delays the next ACK.
     */
    boolean interactive;

    void onMessage(long nowMillis, long waitMillis) {
      if (unansweredAtMillis != NEVER && nowMillis - unansweredAtMillis > waitMillis) {
        interactive = false; // The previous message was never answered.
      }
      unansweredAtMillis = nowMillis;
    }

    /** Records an answer and returns whether it made a separate ACK packet unnecessary. */
    boolean onAnswer(long nowMillis, long waitMillis) {
      if (unansweredAtMillis == NEVER) {
        return false;
      }
      boolean prompt = nowMillis - unansweredAtMillis <= waitMillis;
      boolean saved = prompt && interactive;
      interactive = prompt;
      unansweredAtMillis = NEVER;
      return saved;
    }
  }

  private final LongSupplier monoMillis;

  @GuardedBy("this")
  private long bytes;

  @GuardedBy("this")
  private boolean secure;

  @GuardedBy("this")
  private Direction outbound = new Direction();

  @GuardedBy("this")
  private Direction inbound = new Direction();

  @GuardedBy("this")
  private long lastReadMillis = NEVER;

  /** Shortest round-trip time seen on this connection. */
  @GuardedBy("this")
  private long roundTripMillis;

  /** Bytes read in the current burst. The next field counts its TLS records. */
  @GuardedBy("this")
  private long burstBytes;

  @GuardedBy("this")
  private long burstRecords;

  @GuardedBy("this")
  private int lastReadBytes;

  public Traffic() {
    this(LinkThread::monoMillis);
  }

  Traffic(LongSupplier monoMillis) {
    this.monoMillis = monoMillis;
  }

  /** Counts a new connection, including a TLS handshake if {@code tls} is true. */
  public synchronized void recordConnection(boolean tls) {
    bytes += CONNECTION_BYTES + (tls ? HANDSHAKE_BYTES : 0);
    secure = tls;
    roundTripMillis = ROUND_TRIP_MILLIS_MAX;
    outbound = new Direction();
    inbound = new Direction();
    lastReadMillis = NEVER;
  }

  /** Counts one write of this many bytes to the connection, before encryption. */
  public synchronized void recordWrite(int count) {
    if (count <= 0) {
      return;
    }
    long now = monoMillis.getAsLong();
    bytes += wireBytes(count, ceilDiv(count, RECORD_BYTES_MAX) * RECORD_WRITTEN_BYTES);
    if (inbound.onAnswer(now, DELAYED_ACK_MILLIS)) {
      bytes -= HEADER_BYTES;
    }
    outbound.onMessage(now, roundTripMillis + DELAYED_ACK_MILLIS);
    lastReadMillis = NEVER;
  }

  /** Counts one read of this many bytes, after decryption. */
  public synchronized void recordRead(int count) {
    if (count <= 0) {
      return;
    }
    long now = monoMillis.getAsLong();
    if (now - lastReadMillis > READ_GAP_MILLIS) {
      burstBytes = 0;
      burstRecords = 0;
    }
    long before = burstBytes == 0 ? 0 : wireBytes(burstBytes, burstRecords * RECORD_READ_BYTES);
    burstBytes += count;
    if (burstRecords == 0 || (count == 1 && lastReadBytes > 1)) {
      burstRecords++;
    }
    burstRecords = Math.max(burstRecords, ceilDiv(burstBytes, RECORD_BYTES_MAX));
    lastReadBytes = count;
    bytes += wireBytes(burstBytes, burstRecords * RECORD_READ_BYTES) - before;
    if (outbound.unansweredAtMillis != NEVER) {
      roundTripMillis = Math.min(roundTripMillis, now - outbound.unansweredAtMillis);
    }
    if (outbound.onAnswer(now, roundTripMillis + DELAYED_ACK_MILLIS)) {
      bytes -= HEADER_BYTES;
    }
    inbound.onMessage(now, DELAYED_ACK_MILLIS);
    lastReadMillis = now;
  }

  /** Returns the bytes on the wire since the link was made. */
  public synchronized long bytes() {
    return bytes;
  }

  /**
   * Returns the bytes of one burst in either direction, with its acknowledgements.
   *
   * @param recordBytes total overhead of the TLS records
   */
  @GuardedBy("this")
  private long wireBytes(long count, long recordBytes) {
    long sealed = secure ? count + recordBytes : count;
    long packets = ceilDiv(sealed, PACKET_BYTES);
    return sealed + HEADER_BYTES * (packets + Math.max(1, packets / 2));
  }

  private static long ceilDiv(long dividend, long divisor) {
    return (dividend + divisor - 1) / divisor;
  }
}
