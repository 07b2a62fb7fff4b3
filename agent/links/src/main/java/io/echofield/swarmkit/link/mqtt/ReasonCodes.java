package io.echofield.swarmkit.link.mqtt;

import java.util.Set;

/**
 * Classifies the reason codes of MQTT 5 (section 2.4), and replaces those at which Paho would close
 * the connection. It rejects even legal ones, such as "quota exceeded" in a SUBACK. Has no side
 * effects.
 */
final class ReasonCodes {
  static final int PUBACK = 4;
  static final int SUBACK = 9;
  static final int QUOTA_EXCEEDED = 151;

  /**
   * The reason codes for limits: server busy, and receive maximum, message rate, quota or
   * connection rate exceeded.
   */
  private static final Set<Integer> LIMITS = Set.of(137, 147, 150, QUOTA_EXCEEDED, 159);

  /**
   * Substitute SUBACK code that carries a limit through Paho. It normally rejects shared
   * subscriptions, which nodes never request.
   */
  private static final int SUBACK_LIMIT = 158;

  private static final Set<Integer> PAHO_SUBACK = Set.of(131, 135, 143, 145);

  private ReasonCodes() {}

  /** Whether the code means "not now" rather than "not allowed". */
  static boolean isLimit(int code) {
    return LIMITS.contains(code);
  }

  /** Returns the closest code that Paho accepts in a packet of this type. */
  static int toPaho(int type, int code) {
    if (isLimit(code)) {
      return type == PUBACK ? QUOTA_EXCEEDED : SUBACK_LIMIT;
    }
    // An unknown PUBACK code closes the connection, from which the link guesses what was wrong.
    boolean kept = type == PUBACK || PAHO_SUBACK.contains(code);
    return kept ? code : Math.min(code, BrokerConnection.REASON_REFUSED_MIN);
  }

  /** Translates a SUBACK code from Paho, undoing the substitution for limits. */
  static int ofSuback(int code) {
    return code == SUBACK_LIMIT ? QUOTA_EXCEEDED : code;
  }
}
