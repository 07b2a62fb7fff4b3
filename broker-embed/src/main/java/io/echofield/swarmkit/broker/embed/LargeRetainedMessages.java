package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.hivemq.extension.sdk.api.services.publish.RetainedMessageStore;
import com.hivemq.extension.sdk.api.services.publish.RetainedPublish;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Limits the tools' retained messages above {@link BrokerLimits#PACKET_BYTES_MAX}, and all of them
 * if the store is in RAM. HiveMQ loads 25 retained messages at a time for each new subscription,
 * whatever their size. Thread-safe.
 */
final class LargeRetainedMessages {
  /** Maximum total size. Further messages are delivered, but not retained. */
  static final int BYTES_MAX = 4 << 20;

  /** What a smaller message takes in a store in RAM. */
  private static final int MESSAGE_BYTES_MIN = 1_024;

  private final AccessPolicy policy;
  private final RetainedMessageStore store;
  private final Supplier<Set<String>> storedTopics;
  private final int uncountedBytesMax;

  @GuardedBy("this")
  private final Map<String, Integer> bytesByTopic = new HashMap<>();

  @GuardedBy("this")
  private boolean restored;

  LargeRetainedMessages(
      AccessPolicy policy,
      RetainedMessageStore store,
      Supplier<Set<String>> storedTopics,
      boolean inMemory) {
    this.policy = policy;
    this.store = store;
    this.storedTopics = storedTopics;
    this.uncountedBytesMax = inMemory ? 0 : BrokerLimits.PACKET_BYTES_MAX;
  }

  /**
   * Returns whether a topic's new message may be retained. If not, deletes its outdated one. For
   * the first large message, it blocks while it reads the store.
   */
  synchronized boolean tryReplace(String topic, int bytes) {
    if (bytes > uncountedBytesMax && !restored) {
      restored = true;
      restore();
    }
    bytesByTopic.remove(topic);
    if (bytes > uncountedBytesMax
        && bytesByTopic.values().stream().mapToLong(size -> size).sum() + bytes > BYTES_MAX) {
      var _ = store.remove(topic);
      return false;
    }
    count(topic, bytes);
    return true;
  }

  /** Stops counting the messages that {@link Eviction} deletes. */
  synchronized void forgetEvicted() {
    bytesByTopic.keySet().removeIf(topic -> !policy.shouldKeepRetained(topic, Set.of()));
  }

  @GuardedBy("this")
  private void restore() {
    for (String topic : storedTopics.get()) {
      if (!policy.isSwarmTopic(topic)) {
        var stored = store.getRetainedMessage(topic).join().flatMap(RetainedPublish::getPayload);
        count(topic, stored.isPresent() ? stored.get().remaining() : 0);
      }
    }
  }

  @GuardedBy("this")
  private void count(String topic, int bytes) {
    if (bytes > uncountedBytesMax) {
      bytesByTopic.put(topic, Math.max(MESSAGE_BYTES_MIN, bytes));
    }
  }
}
