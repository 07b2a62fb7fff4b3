package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.eclipse.paho.mqttv5.common.util.MqttTopicValidator;

/**
 * Recognises the retained messages that one connection receives twice. If a client stops just after
 * its first subscription, its session still has them, and the next subscription asks for them
 * again. It must ask, because a session keeps nothing at QoS 0. Thread-safe.
 */
final class RetainedRepeats {
  /** Maximum number of remembered topics. Messages on further ones are received twice. */
  private static final int TOPICS_MAX = 5_000;

  private final List<String> newFilters;

  @GuardedBy("this")
  private final Map<String, Long> checksumByTopic = new HashMap<>();

  @GuardedBy("this")
  private boolean subscribed;

  /**
   * @param newFilters those for which the subscription asks for retained messages
   */
  RetainedRepeats(List<String> newFilters) {
    this.newFilters = newFilters;
  }

  /** Call this before the subscription is sent. Earlier messages come from the session. */
  synchronized void onSubscribe() {
    subscribed = true;
  }

  /** Returns whether this retained message is the second copy of one from the session. */
  synchronized boolean isRepeat(String topic, byte[] payload) {
    if (subscribed) {
      Long earlier = checksumByTopic.remove(topic);
      return earlier != null && earlier == checksum(payload);
    }
    if (checksumByTopic.size() < TOPICS_MAX
        && BrokerMessage.isLegalTopic(topic)
        && newFilters.stream().anyMatch(filter -> MqttTopicValidator.isMatched(filter, topic))) {
      checksumByTopic.put(topic, checksum(payload));
    }
    return false;
  }

  private static long checksum(byte[] payload) {
    CRC32 sum = new CRC32();
    sum.update(payload);
    return sum.getValue();
  }
}
