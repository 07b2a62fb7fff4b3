package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.StallTimer;
import io.echofield.swarmkit.machine.Daemons;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Suspends the links while the driver thread hangs, for example on a disk that no longer answers.
 * Otherwise the links' own threads would keep the connections open, and peers would see the node's
 * last health for ever.
 */
final class Watchdog {
  /**
   * Number of consecutive checks without progress (one minute) after which the thread is considered
   * hung. A worn SD card may need many seconds for one write, and Linux gives a disk 30 s for a
   * command.
   */
  static final int LOOKS_MAX = 12;

  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

  // Set at construction.
  private final Thread watched;
  private final List<Link> links;
  private final Runnable afterwards;

  private final StallTimer silence = new StallTimer();

  // owned by the watching thread
  private boolean hangs;

  /**
   * @param links a live view of the node's links
   * @param afterwards called when the thread continues and the links were resumed
   */
  Watchdog(Thread watched, List<Link> links, Runnable afterwards) {
    this.watched = watched;
    this.links = links;
    this.afterwards = afterwards;
  }

  /** Marks the watched thread as busy or idle. Call on that thread. */
  void works(boolean now) {
    if (now) {
      silence.begin();
    } else {
      silence.end();
    }
  }

  /** Starts a thread that watches until the node has ended. */
  void start(CompletableFuture<?> ended) {
    CountDownLatch stopped = new CountDownLatch(1);
    var unused = ended.whenComplete((cause, failure) -> stopped.countDown());
    Daemons.start("watchdog", () -> StallTimer.watch(stopped, this::look));
  }

  void look() {
    long silentMillis = silence.look();
    if (silentMillis >= LOOKS_MAX * StallTimer.LOOK_MILLIS && !hangs) {
      hangs = true;
      LOG.error(
          "thread={} state=hangs after_ms={} action=suspend-links at=\"{}\""
              + " next=\"check that the disk responds\"",
          watched.getName(),
          silentMillis,
          place());
      links.forEach(Link::suspend);
    } else if (silentMillis == 0 && hangs) {
      hangs = false;
      LOG.info("thread={} state=works action=resume-links", watched.getName());
      links.forEach(Link::resume);
      afterwards.run();
    }
  }

  private String place() {
    StackTraceElement[] stack = watched.getStackTrace();
    return stack.length == 0 ? "" : stack[0].toString();
  }
}
