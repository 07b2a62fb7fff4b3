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
  static final int STALLED_CHECKS_MAX = 12;

  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

  // Set at construction.
  private final Thread watchedThread;
  private final List<Link> links;
  private final Runnable onRecovery;

  private final StallTimer stallTimer = new StallTimer();

  // owned by the watching thread
  private boolean hung;

  /**
   * @param links a live view of the node's links
   * @param onRecovery called when the thread continues and the links were resumed
   */
  Watchdog(Thread watchedThread, List<Link> links, Runnable onRecovery) {
    this.watchedThread = watchedThread;
    this.links = links;
    this.onRecovery = onRecovery;
  }

  /** Marks the watched thread as busy or idle. Call on that thread. */
  void setBusy(boolean busy) {
    if (busy) {
      stallTimer.begin();
    } else {
      stallTimer.end();
    }
  }

  /** Starts the watchdog thread, which runs until the node stops. */
  void start(CompletableFuture<?> ended) {
    CountDownLatch stopped = new CountDownLatch(1);
    var _ = ended.whenComplete((cause, failure) -> stopped.countDown());
    Daemons.start("watchdog", () -> StallTimer.watch(stopped, this::check));
  }

  void check() {
    long stalledMillis = stallTimer.check();
    if (stalledMillis >= STALLED_CHECKS_MAX * StallTimer.CHECK_INTERVAL_MILLIS && !hung) {
      hung = true;
      LOG.error(
          "thread={} state=hangs after_ms={} action=suspend-links at=\"{}\""
              + " next=\"check that the disk responds\"",
          watchedThread.getName(),
          stalledMillis,
          topStackFrame());
      links.forEach(Link::suspend);
    } else if (stalledMillis == 0 && hung) {
      hung = false;
      LOG.info("thread={} state=works action=resume-links", watchedThread.getName());
      links.forEach(Link::resume);
      onRecovery.run();
    }
  }

  private String topStackFrame() {
    StackTraceElement[] stack = watchedThread.getStackTrace();
    return stack.length == 0 ? "" : stack[0].toString();
  }
}
