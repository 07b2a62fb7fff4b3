package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Holds back the health documents of other nodes, and passes them to the send queue one at a time.
 * So they never delay the ledger, and a broker that forbids them refuses only one. Thread-safe.
 */
final class PeerHealthQueue {
  /** Pause after each health document, as a multiple of the broker's acknowledgement time. */
  private static final int PAUSE_FACTOR = 4;

  private static final long PAUSE_MILLIS_MAX = 60_000;

  /** Backoff for a refused topic, since each refusal may close the connection. */
  private static final long RETRY_MILLIS_MIN = 60_000;

  private static final long RETRY_MILLIS_MAX = 86_400_000;
  private static final int RETRY_FACTOR = 8;

  private record Retry(long delayMillis, long atMillis) {}

  // Set at construction.
  private final SendQueue queue;

  // Kept across connections.
  private final Map<String, Retry> retryByTopic = new HashMap<>();

  // State of the current connection, with at most one document per peer.
  @GuardedBy("this")
  private final Map<String, Bytes> documentByTopic = new LinkedHashMap<>();

  @GuardedBy("this")
  private Optional<String> inFlight = Optional.empty();

  @GuardedBy("this")
  private long sentMillis;

  @GuardedBy("this")
  private long nextMillis = Long.MIN_VALUE;

  PeerHealthQueue(SendQueue queue) {
    this.queue = queue;
  }

  /** Queues a document, replacing any queued document for the same topic. */
  synchronized void offer(String topic, Bytes json) {
    documentByTopic.put(topic, json);
  }

  /** Drops a waiting document, because its topic has changed meanwhile. */
  synchronized void withdraw(String topic) {
    documentByTopic.remove(topic);
  }

  /** Passes the next document to the send queue if it is due. */
  synchronized void release(long nowMillis) {
    Optional<String> next = nextTopic(nowMillis);
    if (next.isPresent() && nowMillis >= nextMillis) {
      Bytes json = documentByTopic.get(next.get());
      if (queue.offer(next.get(), true, !json.isEmpty(), json)) {
        documentByTopic.remove(next.get());
        inFlight = next;
        sentMillis = nowMillis;
      } else {
        nextMillis = nowMillis + PAUSE_MILLIS_MAX;
      }
    }
  }

  /** Returns the time until the next document is due; {@link Long#MAX_VALUE} if none is ready. */
  synchronized long waitMillis(long nowMillis) {
    return nextTopic(nowMillis).isPresent()
        ? Math.max(nextMillis, nowMillis) - nowMillis
        : Long.MAX_VALUE;
  }

  @GuardedBy("this")
  private Optional<String> nextTopic(long nowMillis) {
    // The link asks whenever it wakes, so avoid the stream if nothing waits.
    return inFlight.isPresent() || documentByTopic.isEmpty()
        ? Optional.empty()
        : documentByTopic.keySet().stream()
            .filter(topic ->
                !retryByTopic.containsKey(topic) || nowMillis >= retryByTopic.get(topic).atMillis())
            .findFirst();
  }

  /** Records that the broker accepted a message on any topic. */
  synchronized void onAccepted(String topic, long nowMillis) {
    if (completeInFlight(topic)) {
      retryByTopic.remove(topic);
      nextMillis = nowMillis + Math.min(PAUSE_FACTOR * (nowMillis - sentMillis), PAUSE_MILLIS_MAX);
    }
  }

  /** Records that the broker denied a message on any topic, or closed the connection after it. */
  synchronized void onRefused(String topic, long nowMillis) {
    if (completeInFlight(topic)) {
      Retry last = retryByTopic.get(topic);
      long delayMillis =
          last == null
              ? RETRY_MILLIS_MIN
              : Math.min(RETRY_FACTOR * last.delayMillis(), RETRY_MILLIS_MAX);
      retryByTopic.put(topic, new Retry(delayMillis, nowMillis + delayMillis));
    }
  }

  @GuardedBy("this")
  private boolean completeInFlight(String topic) {
    boolean ours = inFlight.filter(topic::equals).isPresent();
    if (ours) {
      inFlight = Optional.empty();
    }
    return ours;
  }

  /** Drops all unsent documents. After a lost connection they may no longer be true. */
  synchronized void clear() {
    inFlight.ifPresent(queue::dropTopic);
    inFlight = Optional.empty();
    documentByTopic.clear();
  }
}
