package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.hivemq.extension.sdk.api.services.publish.RetainedMessageStore;
import com.hivemq.extension.sdk.api.services.publish.RetainedPublish;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Limits the retained messages above {@link BrokerLimits#SMALL_BYTES_MAX}. HiveMQ loads 25 retained
 * messages at a time for each new subscription, whatever their size. Thread-safe.
 */
final class LargeRetainedMessages {
  /** Maximum total size. Further messages are delivered, but not retained. */
  static final int BYTES_MAX = 4 << 20;

  /** Rate at which all new subscriptions together may load them. */
  private static final int BYTES_PER_MILLI = 4_000;

  private final AccessPolicy policy;
  private final RetainedMessageStore store;

  @GuardedBy("this")
  private final Map<String, Integer> bytesByTopic = new HashMap<>();

  @GuardedBy("this")
  private long nextLoadMillis = Long.MIN_VALUE;

  LargeRetainedMessages(AccessPolicy policy, RetainedMessageStore store) {
    this.policy = policy;
    this.store = store;
  }

  /** Counts the stored messages of these topics. Blocks while it reads them. */
  void restore(Set<String> topics) {
    for (String topic : topics) {
      if (!policy.isSwarmTopic(topic)) {
        store
            .getRetainedMessage(topic)
            .join()
            .flatMap(RetainedPublish::getPayload)
            .ifPresent(payload -> tryReplace(topic, payload.remaining()));
      }
    }
  }

  /** Returns whether a topic's new message may be retained. If not, deletes its outdated one. */
  synchronized boolean tryReplace(String topic, int bytes) {
    bytesByTopic.remove(topic);
    if (bytes <= BrokerLimits.SMALL_BYTES_MAX) {
      return true;
    }
    if (bytesMatching("#") + bytes > BYTES_MAX) {
      var unused = store.remove(topic);
      return false;
    }
    bytesByTopic.put(topic, bytes);
    return true;
  }

  /** Stops counting the messages that {@link Eviction} deletes. */
  synchronized void forgetEvicted() {
    bytesByTopic.keySet().removeIf(topic -> !policy.shouldKeepRetained(topic, Set.of()));
  }

  /** Reserves a turn for a new subscription, and returns how many milliseconds it must wait. */
  synchronized long reserveTurn(String filter, long monoMillis) {
    int bytes = bytesMatching(filter);
    if (bytes == 0) {
      return 0;
    }
    long turnMillis = Math.max(monoMillis, nextLoadMillis);
    nextLoadMillis = turnMillis + bytes / BYTES_PER_MILLI;
    return turnMillis - monoMillis;
  }

  @GuardedBy("this")
  private int bytesMatching(String filter) {
    return bytesByTopic.entrySet().stream()
        .filter(entry -> TopicFilters.covers(filter, entry.getKey()))
        .mapToInt(Map.Entry::getValue)
        .sum();
  }
}
