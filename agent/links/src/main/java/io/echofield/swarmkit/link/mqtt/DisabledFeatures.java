package io.echofield.swarmkit.link.mqtt;

/**
 * Remembers what the broker refused and the link does without, until the link ends; a limit that it
 * only guessed, for a day. The link's thread reads it; any thread may report.
 */
final class DisabledFeatures {
  /** An implementation specific error, with which Azure Event Grid refuses a last will. */
  static final int RULE_OF_ITS_OWN = 131;

  static final int PACKET_TOO_LARGE = 149;
  static final int PAYLOAD_FORMAT_REFUSED = 153;
  static final int RETAIN_REFUSED = 154;
  static final int QOS_REFUSED = 155;

  /** Connections in a row that the broker closed while a large packet was the oldest in flight. */
  static final int CLOSES_MAX = 2;

  /** Smaller packets are not suspected. */
  static final int SUSPECT_BYTES_MIN = 1_024;

  /** A bad network also closes connections, so a guessed limit is tried again after this time. */
  static final long GUESS_MILLIS = 86_400_000;

  private static final long NOT_YET = Long.MAX_VALUE;

  private volatile boolean wills = true;
  private volatile boolean retains = true;
  private volatile int qosMax = 1;
  private volatile int packetBytesMax = Integer.MAX_VALUE;
  private volatile int guessedBytesMax = Integer.MAX_VALUE;
  private long guessEndMillis = NOT_YET;
  private int closes;

  /**
   * Whether CONNECT names a last will. Without one, others notice later that this node vanished.
   */
  boolean wills() {
    return wills;
  }

  boolean retains() {
    return retains;
  }

  /** 0 or 1. */
  int qosMax() {
    return qosMax;
  }

  int packetBytesMax() {
    return Math.min(packetBytesMax, guessedBytesMax);
  }

  /** Reports that the link makes a new connection, for which an old guess no longer applies. */
  void reconnects(long monoMillis) {
    if (monoMillis >= guessEndMillis) {
      guessedBytesMax = Integer.MAX_VALUE;
      guessEndMillis = NOT_YET;
    } else if (guessedBytesMax < Integer.MAX_VALUE && guessEndMillis == NOT_YET) {
      guessEndMillis = monoMillis + GUESS_MILLIS;
    }
  }

  /**
   * Reports that the broker refused CONNECT with this code. Returns whether the next CONNECT can do
   * without the refused feature.
   */
  boolean refused(int code) {
    if (code == RULE_OF_ITS_OWN || code == PAYLOAD_FORMAT_REFUSED) {
      wills = !wills; // refused without one too: there was another reason
      return !wills;
    }
    if (code == RETAIN_REFUSED && retains) {
      retains = false;
      return true;
    }
    if (code == QOS_REFUSED && qosMax > 0) {
      qosMax = 0;
      return true;
    }
    return false;
  }

  /** Reports that the broker refused a packet of about this size as too large. */
  void tooLarge(int bytes) {
    packetBytesMax = Math.min(packetBytesMax, below(bytes));
  }

  private static int below(int refusedBytes) {
    return Math.max(refusedBytes / 4, SUSPECT_BYTES_MIN);
  }

  /**
   * Reports that the broker closed the connection while a packet of this size was the oldest in
   * flight: brokers of MQTT 3.1.1 have no other way to refuse a large one. Returns whether the link
   * now sends smaller packets.
   */
  boolean closed(int bytes) {
    closes = bytes > SUSPECT_BYTES_MIN ? closes + 1 : 0;
    if (closes < CLOSES_MAX) {
      return false;
    }
    closes = 0;
    guessedBytesMax = Math.min(guessedBytesMax, below(bytes));
    return true;
  }

  /** Reports that the broker accepted a packet of this size. */
  void taken(int bytes) {
    closes = bytes > SUSPECT_BYTES_MIN ? 0 : closes;
  }
}
