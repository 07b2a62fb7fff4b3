package io.echofield.swarmkit.link.mqtt;

/**
 * The MQTT features that the broker rejected and the link no longer uses. They stay disabled until
 * the link stops; a guessed size limit expires after a day. Read by the link's thread; any thread
 * may report.
 */
final class DisabledFeatures {
  /** An implementation specific error, with which Azure Event Grid refuses a last will. */
  static final int IMPLEMENTATION_SPECIFIC_ERROR = 131;

  static final int PACKET_TOO_LARGE = 149;
  static final int PAYLOAD_FORMAT_REFUSED = 153;
  static final int RETAIN_REFUSED = 154;
  static final int QOS_REFUSED = 155;

  /**
   * Number of consecutive disconnects during a large publish after which a size limit is assumed.
   */
  static final int CLOSES_MAX = 2;

  /** Packet size up to which a disconnect is never attributed to a size limit. */
  static final int SUSPECT_BYTES_MIN = 1_024;

  /** Lifetime of a guessed size limit. It expires because a bad network also closes connections. */
  static final long GUESS_LIFETIME_MILLIS = 86_400_000;

  private static final long NO_EXPIRY = Long.MAX_VALUE;

  private volatile boolean willEnabled = true;
  private volatile boolean retainEnabled = true;
  private volatile int qosMax = 1;
  private volatile int packetBytesMax = Integer.MAX_VALUE;
  private volatile int guessedBytesMax = Integer.MAX_VALUE;
  private long guessEndMillis = NO_EXPIRY;
  private int consecutiveCloses;

  /**
   * Whether CONNECT includes a last will. Without a will, peers take longer to notice that this
   * node is gone.
   */
  boolean isWillEnabled() {
    return willEnabled;
  }

  boolean isRetainEnabled() {
    return retainEnabled;
  }

  /** Returns the highest QoS to use, 0 or 1. */
  int qosMax() {
    return qosMax;
  }

  int packetBytesMax() {
    return Math.min(packetBytesMax, guessedBytesMax);
  }

  /** Called before each new connection, to expire an old guessed size limit. */
  void onReconnect(long monoMillis) {
    if (monoMillis >= guessEndMillis) {
      guessedBytesMax = Integer.MAX_VALUE;
      guessEndMillis = NO_EXPIRY;
    } else if (guessedBytesMax < Integer.MAX_VALUE && guessEndMillis == NO_EXPIRY) {
      guessEndMillis = monoMillis + GUESS_LIFETIME_MILLIS;
    }
  }

  /**
   * Records that the broker refused CONNECT with this code. Returns whether the next CONNECT can do
   * without the refused feature.
   */
  boolean onConnectRefused(int code) {
    if (code == IMPLEMENTATION_SPECIFIC_ERROR || code == PAYLOAD_FORMAT_REFUSED) {
      // Toggle: if CONNECT is also refused without a will, the will was not the cause.
      willEnabled = !willEnabled;
      return !willEnabled;
    }
    if (code == RETAIN_REFUSED && retainEnabled) {
      retainEnabled = false;
      return true;
    }
    if (code == QOS_REFUSED && qosMax > 0) {
      qosMax = 0;
      return true;
    }
    return false;
  }

  /** Records that the broker refused a packet of about this size as too large. */
  void onPacketTooLarge(int bytes) {
    packetBytesMax = Math.min(packetBytesMax, reducedLimit(bytes));
  }

  private static int reducedLimit(int refusedBytes) {
    return Math.max(refusedBytes / 4, SUSPECT_BYTES_MIN);
  }

  /**
   * Records that the broker closed the connection while a packet of this size was the oldest in
   * flight: brokers of MQTT 3.1.1 have no other way to refuse a large one. Returns whether the link
   * now sends smaller packets.
   */
  boolean onClosed(int bytes) {
    consecutiveCloses = bytes > SUSPECT_BYTES_MIN ? consecutiveCloses + 1 : 0;
    if (consecutiveCloses < CLOSES_MAX) {
      return false;
    }
    consecutiveCloses = 0;
    guessedBytesMax = Math.min(guessedBytesMax, reducedLimit(bytes));
    return true;
  }

  /** Records that the broker accepted a packet of this size. */
  void onAccepted(int bytes) {
    consecutiveCloses = bytes > SUSPECT_BYTES_MIN ? 0 : consecutiveCloses;
  }
}
