package io.echofield.swarmkit.driver;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work queue of the driver thread.
 *
 * <p>It holds up to {@value #FRAMES_MAX} frames, in at most a sixteenth of the heap, and refuses
 * further ones; peers resend them. All other items (link states, results of jobs, commands) are
 * always few and never refused. Items are taken in FIFO order, except that other items overtake
 * link events while the frame backlog is large. Supports many producers and one consumer.
 */
final class Inbox {
  private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);

  /** Maximum number of queued frames. */
  static final int FRAMES_MAX = 4_096;

  /**
   * Maximum total size of queued frames. {@value #FRAMES_MAX} frames of the largest size would take
   * 256 MiB.
   */
  static final long FRAME_BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

  /**
   * Size of the frame backlog above which other items overtake frames. Processing this much takes
   * on the order of ten milliseconds.
   */
  static final int PATIENCE_BYTES = 16_384;

  /** A unit of work for the driver thread. */
  interface Item {
    void run(CommitLoop loop);
  }

  private record Waiting(long number, Item item, boolean frame, int bytes) {}

  // guarded by this object's monitor
  private final Deque<Waiting> ofLinks = new ArrayDeque<>();
  private final Deque<Waiting> others = new ArrayDeque<>();
  private long number;
  private int frames;
  private long frameBytes;
  private boolean gathering;

  void put(Item item) {
    add(others, item, false, 0);
  }

  /** Queues an item that must not overtake earlier frames, such as a change of a link's state. */
  void putAfterFrames(Item item) {
    add(ofLinks, item, false, 0);
  }

  synchronized boolean offerFrame(Item item, int bytes) {
    if (frames == FRAMES_MAX || frameBytes + bytes > FRAME_BYTES_MAX) {
      return false;
    }
    frames++;
    frameBytes += bytes;
    add(ofLinks, item, true, bytes);
    return true;
  }

  private synchronized void add(Deque<Waiting> queue, Item item, boolean frame, int bytes) {
    queue.addLast(new Waiting(number++, item, frame, bytes));
    if (isWanted()) {
      notifyAll();
    }
  }

  synchronized int frames() {
    return frames;
  }

  synchronized boolean isEmpty() {
    return ofLinks.isEmpty() && others.isEmpty();
  }

  /**
   * Waits until there is an item, or the time has passed. An interrupt ends the wait and is ignored
   * otherwise: it can only come from a bug in a library, and must not lose an item.
   *
   * @param gatherMillis how long to keep waiting while only a few link events arrive, so that they
   *     form one batch
   */
  synchronized void await(long millis, long gatherMillis) {
    gathering = gatherMillis > 0 && isEmpty();
    long first = gathering ? Math.min(millis, gatherMillis) : 0;
    waitForItem(first);
    gathering = false;
    waitForItem(millis - first);
  }

  private boolean isWanted() {
    return gathering ? !others.isEmpty() || frameBytes > PATIENCE_BYTES : !isEmpty();
  }

  private void waitForItem(long millis) {
    long left = TimeUnit.MILLISECONDS.toNanos(millis);
    long end = System.nanoTime() + left;
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      while (!isWanted() && left > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
        left = end - System.nanoTime();
      }
    } catch (InterruptedException e) {
      LOG.warn("node thread interrupted=ignored");
    }
  }

  /** Takes the next item; empty if there is none. */
  synchronized Optional<Item> take() {
    boolean linksFirst =
        !ofLinks.isEmpty()
            && (others.isEmpty()
                || (frameBytes <= PATIENCE_BYTES
                    && ofLinks.getFirst().number() < others.getFirst().number()));
    if (!linksFirst) {
      return takeNotOfLinks();
    }
    Waiting next = ofLinks.removeFirst();
    frames -= next.frame() ? 1 : 0;
    frameBytes -= next.bytes();
    return Optional.of(next.item());
  }

  /** Takes the next item that is not a link event; empty if there is none. */
  synchronized Optional<Item> takeNotOfLinks() {
    return Optional.ofNullable(others.pollFirst()).map(Waiting::item);
  }
}
