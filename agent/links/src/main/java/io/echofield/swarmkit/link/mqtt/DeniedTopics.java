package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
 * reconnect, publish and close. So a topic is blocked for {@value #BLOCK_MILLIS} ms if the broker
 * denied it {@value #DENIALS_MAX} times in a row, or closed {@value #SUSPICIONS_MAX} new
 * connections while it was the oldest in flight. The link then counts and shows payloads for this
 * topic but does not send them; other topics continue. Thread-safe.
 */
final class DeniedTopics {
  static final int DENIALS_MAX = 3;
  static final int SUSPICIONS_MAX = 5;
  static final long BLOCK_MILLIS = 300_000;

  private static final class Tally {
    int denials;
    int suspicions;
    long blockedUntilMillis = Long.MIN_VALUE;
    long frames;
    long bytes;
  }

  // Bounded by the topics that this node writes: 6 kinds, the tail slots, and the configured alert
  // topics.
  @GuardedBy("this")
  private final Map<String, Tally> tallyByTopic = new HashMap<>();

  @GuardedBy("this")
  private String lastDeniedTopic; // Null if no topic is currently denied.

  /** Records that the broker denied a publish. Returns whether the topic is blocked from now on. */
  synchronized boolean recordDenial(String topic, long monoMillis) {
    Tally tally = tallyByTopic.computeIfAbsent(topic, any -> new Tally());
    lastDeniedTopic = topic;
    tally.denials++;
    return blockIf(tally, tally.denials >= DENIALS_MAX, monoMillis);
  }

  /**
   * Records that the broker closed the connection while this topic was unanswered. Returns whether
   * the topic is blocked from now on.
   */
  synchronized boolean recordDisconnect(String topic, long monoMillis) {
    Tally tally = tallyByTopic.computeIfAbsent(topic, any -> new Tally());
    tally.suspicions++;
    boolean blocked = blockIf(tally, tally.suspicions >= SUSPICIONS_MAX, monoMillis);
    if (blocked) {
      lastDeniedTopic = topic;
    }
    return blocked;
  }

  /** Records that the broker accepted a payload. */
  synchronized void recordSuccess(String topic) {
    tallyByTopic.remove(topic);
    if (topic.equals(lastDeniedTopic)) {
      lastDeniedTopic = null;
    }
  }

  /** Counts a payload that was refused or not sent. */
  synchronized void setAside(String topic, int payloadBytes) {
    Tally tally = tallyByTopic.computeIfAbsent(topic, any -> new Tally());
    tally.frames++;
    tally.bytes += payloadBytes;
  }

  /** Returns the refused payload totals for each topic that is still denied. */
  synchronized List<SetAside> setAside(Function<String, MqttFault> faultOfTopic) {
    List<SetAside> all = new ArrayList<>();
    new TreeMap<>(tallyByTopic)
        .forEach((topic, tally) -> {
          if (tally.frames > 0) {
            MqttFault fault = faultOfTopic.apply(topic);
            all.add(new SetAside(topic, tally.frames, tally.bytes, fault.reason(), fault.advice()));
          }
        });
    return all;
  }

  synchronized boolean isBlocked(String topic, long monoMillis) {
    Tally tally = tallyByTopic.get(topic);
    return tally != null && monoMillis < tally.blockedUntilMillis;
  }

  /** Returns the most recently denied topic, unless a later publish to it succeeded. */
  synchronized Optional<String> lastDeniedTopic() {
    return Optional.ofNullable(lastDeniedTopic);
  }

  private static boolean blockIf(Tally tally, boolean thresholdReached, long monoMillis) {
    if (thresholdReached) {
      tally.denials = 0;
      tally.suspicions = 0;
      tally.blockedUntilMillis = monoMillis + BLOCK_MILLIS;
    }
    return thresholdReached;
  }
}
