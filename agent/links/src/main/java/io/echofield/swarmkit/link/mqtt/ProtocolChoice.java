package io.echofield.swarmkit.link.mqtt;

/**
 * Chooses the MQTT version for the next connection: 5 first, and 3.1.1 if the broker supports
 * nothing newer. Not thread-safe.
 *
 * <p>A closed connection is weak evidence: a port forwarder closes them too while its broker
 * starts. And a broker may be updated, or refuse in 3.1.1 what it would negotiate in 5, such as a
 * long keep-alive. So after a guess or a refusal, 3.1.1 is kept only if 5 has failed just before.
 */
final class ProtocolChoice {
  /** The supported versions. */
  enum Version {
    V5("5"),
    V3("3.1.1");

    final String text;

    Version(String text) {
      this.text = text;
    }
  }

  /**
   * Number of consecutive unanswered CONNECTs after which the other version is tried. Some old
   * brokers close the connection without an answer. A broker that has just died does so too, but
   * not twice in a row.
   */
  static final int SILENT_CLOSES_MAX = 2;

  /** Paho v5's code for a CONNACK that is not MQTT 5 (rule 7). */
  static final int MALFORMED_PACKET = 50_001;

  static final int UNSUPPORTED_VERSION = 132;
  static final int V3_UNACCEPTABLE_VERSION = 1;
  static final int CONNECTION_LOST = 32_109;

  /** Highest CONNACK refusal code of MQTT 3.1.1 (section 3.2.2.3). */
  private static final int V3_REFUSAL_MAX = 5;

  private Version version = Version.V5;
  private int silentCloses;

  /** Whether MQTT 3.1.1 is a guess, made because the broker did not respond to MQTT 5. */
  private boolean v3Guessed;

  /**
   * Whether the next connection should retry MQTT 5, although the broker last answered in 3.1.1.
   */
  private boolean retryV5;

  /** Whether version 5 failed immediately before this connection. */
  private boolean v5JustFailed;

  Version version() {
    return version;
  }

  BrokerConnection newConnection() {
    version = retryV5 ? Version.V5 : version;
    return version == Version.V5 ? new Mqtt5Connection() : new Mqtt3Connection();
  }

  /**
   * Records that the broker accepted CONNECT.
   *
   * @return whether to use this connection; if not, version 5 should be tried at once
   */
  boolean onConnected() {
    silentCloses = 0;
    retryV5 = version == Version.V3 && v3Guessed;
    boolean settled = !retryV5 || v5JustFailed;
    v5JustFailed = false;
    return settled;
  }

  /**
   * Records that CONNECT failed with this Paho or MQTT code.
   *
   * @return whether the other version should be tried at once
   */
  boolean onFailure(int code) {
    silentCloses = code == CONNECTION_LOST ? silentCloses + 1 : 0;
    return version == Version.V5 ? onV5Failure(code) : onV3Failure(code);
  }

  private boolean onV5Failure(int code) {
    boolean unsupported = code == MALFORMED_PACKET || code == UNSUPPORTED_VERSION;
    v5JustFailed = unsupported || (retryV5 && code == CONNECTION_LOST);
    retryV5 = false;
    if (v5JustFailed || silentCloses >= SILENT_CLOSES_MAX) {
      v3Guessed = !unsupported;
      switchTo(Version.V3);
    }
    return v5JustFailed;
  }

  private boolean onV3Failure(int code) {
    retryV5 = code > V3_UNACCEPTABLE_VERSION && code <= V3_REFUSAL_MAX;
    boolean atOnce = retryV5 && !v5JustFailed;
    v5JustFailed = false;
    if (code == V3_UNACCEPTABLE_VERSION || silentCloses >= SILENT_CLOSES_MAX) {
      switchTo(Version.V5);
    }
    return atOnce;
  }

  private void switchTo(Version other) {
    version = other;
    silentCloses = 0;
  }
}
