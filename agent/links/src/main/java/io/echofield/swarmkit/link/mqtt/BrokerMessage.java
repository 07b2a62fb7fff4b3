package io.echofield.swarmkit.link.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;
import java.util.Map;

/**
 * An MQTT message of a program outside the swarm.
 *
 * @param properties the MQTT 5 user properties to publish; those of received messages are left out
 */
public record BrokerMessage(
    String topic, Bytes payload, boolean retained, List<Map.Entry<String, String>> properties) {
  private static final int PROPERTY_OVERHEAD_BYTES = 5;

  public BrokerMessage {
    properties = List.copyOf(properties);
  }

  /** Whether Paho accepts all characters of a topic or filter. It refuses more than MQTT does. */
  public static boolean hasLegalCharacters(String topic) {
    return topic
        .codePoints()
        .noneMatch(c ->
            Character.isISOControl(c) || (c >= 0xfdd0 && c <= 0xffff) || (c & 0xfffe) == 0xfffe);
  }

  /**
   * Whether the topic can be published. A received topic with illegal characters consists of #
   * signs.
   */
  public boolean hasLegalTopic() {
    return isLegalTopic(topic);
  }

  static boolean isLegalTopic(String topic) {
    return !topic.isEmpty()
        && !topic.contains("#")
        && !topic.contains("+")
        && hasLegalCharacters(topic);
  }

  /** Returns the length of the topic in UTF-8. */
  public int topicBytes() {
    return topic.getBytes(UTF_8).length;
  }

  /** Returns an upper bound for the size of its packet. */
  int packetBytes() {
    return ConnectionLimits.ENVELOPE_BYTES
        + topicBytes()
        + payload.size()
        + properties.stream()
            .mapToInt(pair ->
                PROPERTY_OVERHEAD_BYTES + (pair.getKey() + pair.getValue()).getBytes(UTF_8).length)
            .sum();
  }
}
