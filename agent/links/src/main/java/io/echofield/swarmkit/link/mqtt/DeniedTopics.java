package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.SetAside;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Remembers the topics on which the broker accepts nothing from this link.
 *
 * <p>Some brokers close the connection after a denied publish, which would cause an endless loop of
 * reconnect, publish and close. So a topic is blocked for {@value #DEAD_MILLIS} ms if the broker
 * denied it {@value #DENIALS_MAX} times in a row, or closed {@value #SUSPICIONS_MAX} new
 * connections while it was the oldest in flight. The link then counts and shows payloads for this
 * topic but does not send them; other topics continue. Thread-safe.
 */
final class DeniedTopics {
  static final int DENIALS_MAX = 3;
  static final int SUSPICIONS_MAX = 5;
  static final long DEAD_MILLIS = 300_000;

  private static final class Tally {
    int denials;
    int suspicions;
    long deadUntilMillis = Long.MIN_VALUE;
    long frames;
    long bytes;
  }

  // Bounded by the topics that this node writes: 6 kinds, the tail slots, and the configured alert
  // topics.
  private final Map<String, Tally> records = new HashMap<>();
  private String newest; // Null if no topic is currently denied.

  /** Reports that the broker denied a publish. Returns whether the topic is blocked from now on. */
  synchronized boolean denied(String topic, long monoMillis) {
    Tally record = records.computeIfAbsent(topic, any -> new Tally());
    newest = topic;
    record.denials++;
    return bury(record, record.denials >= DENIALS_MAX, monoMillis);
  }

  /**
   * Reports that the broker closed the connection while this topic was unanswered. Returns whether
   * the topic is blocked from now on.
   */
  synchronized boolean suspected(String topic, long monoMillis) {
    Tally record = records.computeIfAbsent(topic, any -> new Tally());
    record.suspicions++;
    boolean dead = bury(record, record.suspicions >= SUSPICIONS_MAX, monoMillis);
    if (dead) {
      newest = topic;
    }
    return dead;
  }

  /** Reports that the broker accepted a payload. */
  synchronized void taken(String topic) {
    records.remove(topic);
    if (topic.equals(newest)) {
      newest = null;
    }
  }

  /** Counts a payload that was refused or not sent. */
  synchronized void setAside(String topic, int payloadBytes) {
    Tally record = records.computeIfAbsent(topic, any -> new Tally());
    record.frames++;
    record.bytes += payloadBytes;
  }

  /** Returns the refused payloads of each topic that has not worked since. */
  synchronized List<SetAside> setAside(Function<String, MqttFault> why) {
    List<SetAside> all = new ArrayList<>();
    new TreeMap<>(records)
        .forEach(
            (topic, record) -> {
              if (record.frames > 0) {
                MqttFault fault = why.apply(topic);
                all.add(
                    new SetAside(topic, record.frames, record.bytes, fault.reason(), fault.next()));
              }
            });
    return all;
  }

  synchronized boolean isDead(String topic, long monoMillis) {
    Tally record = records.get(topic);
    return record != null && monoMillis < record.deadUntilMillis;
  }

  /** Returns the latest topic that was denied and has not worked since. */
  synchronized Optional<String> shown() {
    return Optional.ofNullable(newest);
  }

  private static boolean bury(Tally record, boolean enough, long monoMillis) {
    if (enough) {
      record.denials = 0;
      record.suspicions = 0;
      record.deadUntilMillis = monoMillis + DEAD_MILLIS;
    }
    return enough;
  }
}
