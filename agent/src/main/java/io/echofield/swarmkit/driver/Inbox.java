package io.echofield.swarmkit.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of the node's thread.
 *
 * <p>It holds up to {@value #FRAMES_MAX} frames and refuses further ones; peers resend them. All
 * other items (link states, results of jobs, commands) are always few and never refused. Any thread
 * puts, one takes.
 */
final class Inbox {
  private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);

  /** Most waiting frames. */
  static final int FRAMES_MAX = 4_096;

  /** Most items taken together. Those that arrived during the last commit share the next fsync. */
  static final int BATCH_MAX = 256;

  private final LinkedBlockingQueue<Item> items = new LinkedBlockingQueue<>();
  private final AtomicInteger frames = new AtomicInteger();

  /** Something to do on the node's thread. */
  interface Item {
    void run(NodeLoop loop);
  }

  /** An item that counts against {@link #FRAMES_MAX}. */
  private record FrameItem(Item item) implements Item {
    @Override
    public void run(NodeLoop loop) {
      item.run(loop);
    }
  }

  void put(Item item) {
    items.add(item);
  }

  boolean offerFrame(Item item) {
    if (frames.incrementAndGet() > FRAMES_MAX) {
      frames.decrementAndGet();
      return false;
    }
    items.add(new FrameItem(item));
    return true;
  }

  boolean isEmpty() {
    return items.isEmpty();
  }

  /**
   * Takes up to {@value #BATCH_MAX} waiting items; returns none if the time passes without any.
   * Waits only for the first one. An interrupt ends the wait and is ignored otherwise: it can only
   * be a library's mistake, which must not cost an item.
   */
  List<Item> take(long waitMillis) {
    List<Item> batch = new ArrayList<>();
    Item first = poll(waitMillis);
    if (first != null) {
      batch.add(first);
      items.drainTo(batch, BATCH_MAX - 1);
      for (Item item : batch) {
        if (item instanceof FrameItem) {
          frames.decrementAndGet();
        }
      }
    }
    return batch;
  }

  private Item poll(long waitMillis) {
    try {
      return items.poll(Math.max(0, waitMillis), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      LOG.warn("node thread interrupted=ignored");
      return null;
    }
  }
}
