package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.FrameCipher;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Payloads that wait to be sent, and those in flight.
 *
 * <p>Payloads are sent in order, except that a retained payload replaces an older one for the same
 * topic that still waits: later readers see only the newest anyway. Holds at most {@value
 * #FRAMES_MAX} payloads and {@value #BYTES_MAX} bytes, including those in flight, and accepts no
 * more. The packets of transfers have as many bytes again, so that they fill a long line and still
 * leave room for the ledger. Thread-safe.
 */
final class SendQueue {
  static final int FRAMES_MAX = 4_096;
  static final int BYTES_MAX = 2 * 1024 * 1024;

  /**
   * A queued MQTT message.
   *
   * @param id unique until the link ends
   * @param callback called once with the result: empty if the broker accepted the payload. Never
   *     blocks
   */
  record Item(
      long id,
      String topic,
      boolean retained,
      boolean json,
      Bytes payload,
      Consumer<Optional<MqttFault>> callback) {
    /** Whether this deletes a retained message of a node that is gone. */
    boolean isDeletion() {
      return payload.isEmpty();
    }

    boolean isPacket() {
      return FrameCipher.isTransfer(payload);
    }
  }

  // The unsent payloads, in order. The key is the topic of a retained payload, or built from the
  // ID.
  private final Map<String, Item> waiting = new LinkedHashMap<>();

  @GuardedBy("this")
  private final Map<Long, Item> inFlight = new LinkedHashMap<>();

  @GuardedBy("this")
  private long lastId;

  private long bytes;
  private long packetBytes;

  /** Accepts a payload; returns false if it does not fit. */
  boolean offer(String topic, boolean retained, boolean json, Bytes payload) {
    return offer(topic, retained, json, payload, ignored -> {});
  }

  /**
   * Queues an alert, which is JSON that is not retained. Returns false if it does not fit; then
   * {@code callback} is not called.
   */
  boolean offer(String topic, Bytes json, Consumer<Optional<MqttFault>> callback) {
    return offer(topic, false, true, json, callback);
  }

  private synchronized boolean offer(
      String topic,
      boolean retained,
      boolean json,
      Bytes payload,
      Consumer<Optional<MqttFault>> callback) {
    String key = retained ? topic : keyOf(lastId + 1);
    Item older = waiting.get(key);
    int freed = older == null ? 0 : older.payload().size();
    int frames = waiting.size() + inFlight.size() + (older == null ? 1 : 0);
    Item item = new Item(lastId + 1, topic, retained, json, payload, callback);
    long used = item.isPacket() ? packetBytes : bytes - packetBytes;
    if (frames > (item.isPacket() ? FRAMES_MAX / 2 : FRAMES_MAX)
        || used - freed + payload.size() > BYTES_MAX) {
      return false;
    }
    lastId++;
    // A LinkedHashMap keeps the position of a replaced key, so the newer payload is sent in the
    // place of the older one.
    waiting.put(key, item);
    count(item, payload.size() - freed);
    return true;
  }

  private void count(Item item, int change) {
    bytes += change;
    packetBytes += item.isPacket() ? change : 0;
  }

  /**
   * Marks the next payload as in flight and returns it; empty if the queue is empty or the window
   * is full.
   */
  Optional<Item> take(int window) {
    return take(window, topic -> true);
  }

  /** Like {@link #take(int)}, but skips the topics that are not ready. */
  synchronized Optional<Item> take(int window, Predicate<String> ready) {
    if (inFlight.size() < window) {
      for (Item item : waiting.values()) {
        if (ready.test(item.topic())) {
          inFlight.put(item.id(), waiting.remove(keyOf(item)));
          return Optional.of(item);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Requeues an in-flight payload ahead of later payloads for its topic. Drops a retained payload
   * that has been superseded.
   *
   * @param onRefused receives the topic before the payload can be taken again
   */
  synchronized void requeue(long id, Consumer<String> onRefused) {
    Item item = inFlight.remove(id);
    if (item == null) {
      return;
    }
    onRefused.accept(item.topic());
    String key = keyOf(item);
    if (waiting.containsKey(key)
        || inFlight.values().stream().anyMatch(any -> any.id() > id && keyOf(any).equals(key))) {
      discard(item);
      return;
    }
    List<Item> later =
        waiting.values().stream().dropWhile(any -> any.retained() || any.id() < id).toList();
    waiting.put(key, item);
    later.forEach(any -> waiting.put(keyOf(any), waiting.remove(keyOf(any))));
  }

  /** Returns how many payloads wait for a topic. */
  synchronized long backlog(String topic) {
    return waiting.values().stream().filter(item -> item.topic().equals(topic)).count();
  }

  /**
   * Removes and returns an in-flight payload once the broker has responded; empty if the ID is not
   * in flight.
   */
  synchronized Optional<Item> complete(long id) {
    Item item = inFlight.remove(id);
    if (item != null) {
      count(item, -item.payload().size());
    }
    return Optional.ofNullable(item);
  }

  /** Returns the payload that has been in flight the longest. */
  synchronized Optional<Item> oldestInFlight() {
    return inFlight.values().stream().findFirst();
  }

  synchronized long bytesInFlight() {
    return inFlight.values().stream().mapToLong(item -> item.payload().size()).sum();
  }

  /** Drops the payloads that wait for a topic; returns how many. */
  synchronized int dropTopic(String topic) {
    int before = waiting.size();
    waiting.values().removeIf(item -> item.topic().equals(topic) && discard(item));
    return before - waiting.size();
  }

  /**
   * Records that the connection ended. Retained payloads are requeued, those in flight first,
   * unless a newer one waits. The others are dropped: their entries are in the ledger, and the node
   * resends what no peer has confirmed.
   *
   * @return how many were dropped
   */
  synchronized int connectionLost() {
    Deque<Item> kept = new ArrayDeque<>();
    int dropped = 0;
    for (Item item : inFlight.values()) {
      boolean newerWaits = waiting.containsKey(item.topic());
      if (item.retained() && !newerWaits) {
        kept.removeIf(older -> older.topic().equals(item.topic()) && discard(older));
        kept.add(item);
      } else {
        discard(item);
        dropped += item.retained() ? 0 : 1;
      }
    }
    inFlight.clear();
    for (Item item : waiting.values()) {
      if (item.retained()) {
        kept.add(item);
      } else {
        discard(item);
        dropped++;
      }
    }
    waiting.clear();
    kept.forEach(item -> waiting.put(item.topic(), item));
    return dropped;
  }

  /** Drops waiting payloads above this size; returns how many. */
  synchronized int dropLargerThan(int payloadBytesMax) {
    int before = waiting.size();
    waiting.values().removeIf(item -> item.payload().size() > payloadBytesMax && discard(item));
    return before - waiting.size();
  }

  /** Whether {@link #take} would return a payload. */
  synchronized boolean hasNext(int window) {
    return inFlight.size() < window && !waiting.isEmpty();
  }

  synchronized boolean isIdle() {
    return waiting.isEmpty() && inFlight.isEmpty();
  }

  synchronized long bytes() {
    return bytes;
  }

  private boolean discard(Item item) {
    count(item, -item.payload().size());
    item.callback().accept(Optional.of(MqttFault.DROPPED));
    return true;
  }

  private static String keyOf(Item item) {
    return item.retained() ? item.topic() : keyOf(item.id());
  }

  /**
   * Returns the key of a non-retained payload. It starts with a space, so it cannot collide with a
   * topic.
   */
  private static String keyOf(long id) {
    return " " + id;
  }
}
