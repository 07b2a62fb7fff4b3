package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the bytes that wait for each of the agent's own subscribers, so that a device's burst can
 * wait instead of overflowing their queues. Thread-safe.
 */
final class AgentBacklogs {
  /** Backlog from which further messages wait. With one more, it fits the queue for QoS 0. */
  static final int BYTES_MAX = 192 * 1_024;

  /** Time without a delivery after which messages no longer wait for a subscriber. */
  static final long STALL_MILLIS = 10_000;

  /** Upper bound of what HiveMQ adds to a payload when it measures a queue. */
  private static final int ENVELOPE_BYTES = 768;

  @GuardedBy("this")
  private final Map<String, Backlog> backlogByClient = new HashMap<>();

  private record Backlog(long bytes, long progressMillis) {}

  /** Adds a message to the backlogs of these subscribers; returns false if it must wait. */
  synchronized boolean tryAdd(List<String> clientIds, int payloadBytes, long monoMillis) {
    for (String clientId : clientIds) {
      Backlog backlog = backlogByClient.get(clientId);
      if (backlog != null && backlog.bytes() >= BYTES_MAX && !isStalled(backlog, monoMillis)) {
        return false;
      }
    }
    for (String clientId : clientIds) {
      Backlog backlog = backlogByClient.getOrDefault(clientId, new Backlog(0, monoMillis));
      // The time of a stall begins when messages start to wait.
      backlogByClient.put(
          clientId,
          new Backlog(
              backlog.bytes() + payloadBytes + ENVELOPE_BYTES,
              backlog.bytes() < BYTES_MAX ? monoMillis : backlog.progressMillis()));
    }
    return true;
  }

  synchronized void onSent(String clientId, int payloadBytes, long monoMillis) {
    Backlog backlog = backlogByClient.remove(clientId);
    // After a stall the count starts again, because it includes messages that were dropped.
    if (backlog != null && !isStalled(backlog, monoMillis)) {
      long bytes = backlog.bytes() - payloadBytes - ENVELOPE_BYTES;
      if (bytes > 0) {
        backlogByClient.put(clientId, new Backlog(bytes, monoMillis));
      }
    }
  }

  synchronized void onLogin(String clientId) {
    backlogByClient.remove(clientId);
  }

  private static boolean isStalled(Backlog backlog, long monoMillis) {
    return monoMillis - backlog.progressMillis() >= STALL_MILLIS;
  }
}
