package io.echofield.swarmkit.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
  static final int BACKLOG_THRESHOLD_BYTES = 16_384;

  /** A unit of work for the driver thread. */
  interface Item {
    void run(CommitLoop loop);
  }

  private record QueuedItem(long sequence, Item item, boolean frame, int bytes) {}

  // guarded by this object's monitor
  private final Deque<QueuedItem> linkItems = new ArrayDeque<>();
  private final Deque<QueuedItem> otherItems = new ArrayDeque<>();

  @GuardedBy("this")
  private long sequence;

  @GuardedBy("this")
  private int frameCount;

  @GuardedBy("this")
  private long frameBytes;

  @GuardedBy("this")
  private boolean gathering;

  void put(Item item) {
    add(otherItems, item, false, 0);
  }

  /** Queues an item that must not overtake earlier frames, such as a change of a link's state. */
  void putAfterFrames(Item item) {
    add(linkItems, item, false, 0);
  }

  synchronized boolean offerFrame(Item item, int bytes) {
    if (frameCount == FRAMES_MAX || frameBytes + bytes > FRAME_BYTES_MAX) {
      return false;
    }
    frameCount++;
    frameBytes += bytes;
    add(linkItems, item, true, bytes);
    return true;
  }

  private synchronized void add(Deque<QueuedItem> queue, Item item, boolean frame, int bytes) {
    queue.addLast(new QueuedItem(sequence++, item, frame, bytes));
    if (shouldWake()) {
      notifyAll();
    }
  }

  synchronized int frameCount() {
    return frameCount;
  }

  synchronized boolean isEmpty() {
    return linkItems.isEmpty() && otherItems.isEmpty();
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

  @GuardedBy("this")
  private boolean shouldWake() {
    return gathering ? !otherItems.isEmpty() || frameBytes > BACKLOG_THRESHOLD_BYTES : !isEmpty();
  }

  @GuardedBy("this")
  private void waitForItem(long millis) {
    long left = TimeUnit.MILLISECONDS.toNanos(millis);
    long end = System.nanoTime() + left;
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      while (!shouldWake() && left > 0) {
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
        !linkItems.isEmpty()
            && (otherItems.isEmpty()
                || (frameBytes <= BACKLOG_THRESHOLD_BYTES
                    && linkItems.getFirst().sequence() < otherItems.getFirst().sequence()));
    if (!linksFirst) {
      return takeNonLinkItem();
    }
    QueuedItem next = linkItems.removeFirst();
    frameCount -= next.frame() ? 1 : 0;
    frameBytes -= next.bytes();
    return Optional.of(next.item());
  }

  /** Takes the next item that is not a link event; empty if there is none. */
  synchronized Optional<Item> takeNonLinkItem() {
    return Optional.ofNullable(otherItems.pollFirst()).map(QueuedItem::item);
  }
}
