package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.Optional;

/**
 * The negotiated limits of one MQTT connection.
 *
 * @param window maximum number of publishes in flight
 * @param frameBytesMax largest payload
 * @param retainAvailable whether the broker stores retained messages
 * @param qosMax 0 or 1
 * @param allowsGateways whether the swarm's broker lets this node publish the health of others
 */
record ConnectionLimits(
    int window, int frameBytesMax, boolean retainAvailable, int qosMax, boolean allowsGateways) {
  /**
   * Maximum number of publishes in flight. More gain nothing on a LAN and would fill a slow link
   * with payloads that may be stale by then.
   */
  static final int WINDOW_FRAMES_MAX = 64;

  /**
   * Bytes of a packet besides topic and payload: header 5, topic length 2, packet ID 2, properties
   * length 1, alias 3, content type 19, format 2, expiry 5, and room for what a broker adds when it
   * forwards the packet.
   */
  static final int ENVELOPE_BYTES = 48;

  /** Returns conservative limits for use before a connection is established. */
  static ConnectionLimits defaults() {
    return new ConnectionLimits(1, LinkLimits.LAN_FRAME_BYTES, true, 1, false);
  }

  /**
   * Returns the limits of a connection.
   *
   * @param connack absent if the answer could not be read; then one publish at a time is safest
   * @param topicBytesMax length of the longest topic
   */
  static ConnectionLimits of(
      Optional<Connack> connack, DisabledFeatures disabledFeatures, int topicBytesMax) {
    Connack announced = connack.orElseGet(() -> Connack.of(0));
    int packet = Math.min(announced.packetBytesMax(), disabledFeatures.packetBytesMax());
    return new ConnectionLimits(
        window(connack.isPresent() ? announced.receiveMaximum() : 1),
        Math.min(LinkLimits.LAN_FRAME_BYTES, packet - ENVELOPE_BYTES - topicBytesMax),
        announced.retainAvailable() && disabledFeatures.isRetainEnabled(),
        Math.min(announced.qosMax(), disabledFeatures.qosMax()),
        announced.allowsGateways());
  }

  /**
   * Returns a window below the broker's limit if possible, because Paho counts a publish as
   * answered only after it has reported the answer.
   */
  static int window(int receiveMaximum) {
    return Math.clamp(receiveMaximum - 1, 1, WINDOW_FRAMES_MAX);
  }
}
