package io.echofield.swarmkit.broker.embed;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Counts the messages at QoS 0 on each connection of the agent. HiveMQ discards the queued ones
 * when it ends, so a subscriber must know how many to wait for, or how many it has lost. The
 * swarm's own topics are left out. Thread-safe; the monitor is this object.
 */
final class Qos0Deliveries {
  @GuardedBy("this")
  private final Multiset<String> queued = HashMultiset.create();

  @GuardedBy("this")
  private final Map<String, Long> sentByClient = new HashMap<>();

  @GuardedBy("this")
  private final Set<String> leaving = new HashSet<>();

  synchronized void onLogin(String clientId) {
    queued.setCount(clientId, 0);
    sentByClient.remove(clientId);
    leaving.remove(clientId);
  }

  synchronized void onQueued(String clientId) {
    queued.add(clientId);
  }

  synchronized void onDropped(String clientId) {
    queued.remove(clientId);
  }

  synchronized void onSent(String clientId) {
    queued.remove(clientId);
    sentByClient.merge(clientId, 1L, Long::sum);
  }

  /** Treats a client as absent until its next login, and returns its latest connection's total. */
  synchronized long beginLeave(String clientId) {
    leaving.add(clientId);
    return sentByClient.getOrDefault(clientId, 0L) + queued.count(clientId);
  }

  synchronized boolean isLeaving(String clientId) {
    return leaving.contains(clientId);
  }
}
