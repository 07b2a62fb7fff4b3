package io.echofield.swarmkit.link.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Frames for one peer, numbered from 1 and kept until it acknowledges them.
 *
 * <p>Frames are sent in order, except that a retained payload replaces an older one for the same
 * slot that still waits. Holds at most {@value #FRAMES_MAX} frames and {@value #BYTES_MAX} bytes,
 * including those in flight, and accepts no more. Thread-safe.
 */
final class OutboundFrames {
  static final int FRAMES_MAX = 8_192;
  static final int BYTES_MAX = 4 * 1024 * 1024;

  @GuardedBy("this")
  private final Deque<HttpFrame> inFlight = new ArrayDeque<>();

  /** Numbered frames to resend before any unsent frames. */
  @GuardedBy("this")
  private final Deque<HttpFrame> resendQueue = new ArrayDeque<>();

  /**
   * Unsent frames in order. A retained frame is keyed by its slot, any other by a unique object.
   */
  @GuardedBy("this")
  private final Map<Object, HttpFrame> unsent = new LinkedHashMap<>();

  @GuardedBy("this")
  private long lastAcknowledged;

  @GuardedBy("this")
  private long bytes;

  /** The slot of a retained payload, in which a newer one replaces an older one. */
  private record SlotKey(Optional<NodeId> writer, Channel channel, int slot) {}

  /** Frames for one call. */
  record Batch(long first, List<HttpFrame> frames) {
    int size() {
      return frames.stream().mapToInt(HttpFrame::size).sum();
    }

    /** Returns the number of the last frame; 0 if there is none. */
    long last() {
      return frames.isEmpty() ? 0 : first + frames.size() - 1;
    }
  }

  boolean offer(HttpFrame frame) {
    return offer(frame, BYTES_MAX);
  }

  /** Accepts a frame; returns false if it would exceed this limit. */
  synchronized boolean offer(HttpFrame frame, int bytesMax) {
    Object key =
        frame.channel().retained()
            ? new SlotKey(frame.writer(), frame.channel(), frame.slot())
            : new Object();
    HttpFrame older = unsent.get(key);
    long freed = older == null ? 0 : older.size();
    int count = inFlight.size() + resendQueue.size() + unsent.size();
    if (count >= FRAMES_MAX || bytes - freed + frame.size() > bytesMax) {
      return false;
    }
    bytes += frame.size() - freed;
    unsent.put(key, frame);
    return true;
  }

  /** Drops the unsent frames of unwanted channels. Frames in flight keep their numbers. */
  synchronized void keepOnly(Predicate<Channel> wanted) {
    unsent.values().removeIf(frame -> !wanted.test(frame.channel()));
    bytes =
        Stream.of(inFlight, resendQueue, unsent.values())
            .flatMap(Collection::stream)
            .mapToLong(HttpFrame::size)
            .sum();
  }

  /** Whether {@link #next} would return frames. */
  synchronized boolean hasMore() {
    return !resendQueue.isEmpty() || !unsent.isEmpty();
  }

  synchronized boolean isEmpty() {
    return inFlight.isEmpty() && !hasMore();
  }

  /** Returns the size of all frames that {@link #next} could return. */
  synchronized long waitingBytes() {
    return bytes - inFlight.stream().mapToLong(HttpFrame::size).sum();
  }

  /** Returns the size of all frames that are not acknowledged. */
  synchronized long bytes() {
    return bytes;
  }

  /** Returns an empty batch, for a call without frames. */
  synchronized Batch emptyBatch() {
    return new Batch(lastAcknowledged + inFlight.size() + 1, List.of());
  }

  /** Returns the next frames and marks them as in flight: at least one, and more while they fit. */
  synchronized Batch next(int bytesMax) {
    long first = lastAcknowledged + inFlight.size() + 1;
    List<HttpFrame> batch = new ArrayList<>();
    int size = 0;
    while (hasMore()) {
      boolean repeated = !resendQueue.isEmpty();
      HttpFrame frame = repeated ? resendQueue.getFirst() : unsent.values().iterator().next();
      size += frame.size();
      if (!batch.isEmpty() && size > bytesMax) {
        break;
      }
      batch.add(frame);
      inFlight.add(frame);
      if (repeated) {
        resendQueue.removeFirst();
      } else {
        unsent.remove(unsent.keySet().iterator().next());
      }
    }
    return new Batch(first, batch);
  }

  /** Acknowledges all frames up to this number, and returns the newly acknowledged frames. */
  synchronized List<HttpFrame> acknowledge(long number) {
    List<HttpFrame> confirmed = new ArrayList<>();
    while (lastAcknowledged < number && !(inFlight.isEmpty() && resendQueue.isEmpty())) {
      HttpFrame frame = inFlight.isEmpty() ? resendQueue.removeFirst() : inFlight.removeFirst();
      bytes -= frame.size();
      lastAcknowledged++;
      confirmed.add(frame);
    }
    return confirmed;
  }

  /** Schedules all unacknowledged frames to be sent again. */
  synchronized void rewind() {
    while (!inFlight.isEmpty()) {
      resendQueue.addFirst(inFlight.removeLast());
    }
  }

  /**
   * Restarts the numbering after a lost connection. Retained payloads of up to {@code
   * payloadBytesMax} are queued again; all other frames are dropped.
   *
   * @return how many were dropped
   */
  synchronized int connectionLost(int payloadBytesMax) {
    List<HttpFrame> all = new ArrayList<>(inFlight);
    all.addAll(resendQueue);
    all.addAll(unsent.values());
    inFlight.clear();
    resendQueue.clear();
    unsent.clear();
    lastAcknowledged = 0;
    bytes = 0;
    List<HttpFrame> kept =
        all.stream()
            .filter(frame -> frame.channel().retained())
            .filter(frame -> frame.payload().size() <= payloadBytesMax)
            .toList();
    kept.forEach(this::offer);
    return all.size() - kept.size();
  }
}
