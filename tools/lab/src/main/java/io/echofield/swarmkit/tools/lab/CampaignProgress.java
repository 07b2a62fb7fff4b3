package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.sim.SeedRunner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Shows a campaign's progress on stderr: continuously on a terminal, otherwise periodically.
 * Reports failures immediately, because a campaign may take hours, and prints a summary if
 * interrupted. Shows nothing for a single schedule. Thread-safe.
 */
final class CampaignProgress implements SeedRunner.Listener, AutoCloseable {
  /** Interval of lines if stderr is not a terminal. */
  private static final long LINE_EVERY_SECONDS = 30;

  private static final String CLEAR = "\r\u001b[K";

  private final Globals globals;
  private final long count;
  private final boolean enabled;
  private final AtomicLong done = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong lastShownNanos = new AtomicLong(System.nanoTime());
  private volatile boolean closed;

  private CampaignProgress(Globals globals, long count) {
    this.globals = globals;
    this.count = count;
    this.enabled = count > 1 && !globals.isQuiet();
  }

  /** Starts to show the progress of {@code count} schedules. */
  static CampaignProgress begin(Globals globals, long count) {
    CampaignProgress progress = new CampaignProgress(globals, count);
    Runtime.getRuntime().addShutdownHook(new Thread(progress::onShutdown));
    return progress;
  }

  @Override
  public void onSeedFinished(long seed, boolean passed) {
    done.incrementAndGet();
    if (!passed) {
      failed.incrementAndGet();
    }
    if (!enabled) {
      return;
    }
    if (!passed) {
      clear();
      printToStderr("seed " + seed + " failed; the others continue\n");
    }
    if (globals.terminal().errIsTerminal()) {
      printToStderr(CLEAR + line());
    } else if (isDue()) {
      printToStderr(line() + "\n");
    }
  }

  private boolean isDue() {
    long last = lastShownNanos.get();
    long now = System.nanoTime();
    return now - last >= TimeUnit.SECONDS.toNanos(LINE_EVERY_SECONDS)
        && lastShownNanos.compareAndSet(last, now);
  }

  private String line() {
    return done + " of " + count + " schedules";
  }

  /** Called if the process ends before the campaign. */
  private void onShutdown() {
    if (enabled && !closed) {
      clear();
      printToStderr("ended after " + line() + ", " + failed + " failed\n");
    }
  }

  /** Ends all output and clears the line. */
  @Override
  public void close() {
    closed = true;
    clear();
  }

  private void clear() {
    if (enabled && globals.terminal().errIsTerminal()) {
      printToStderr(CLEAR);
    }
  }

  private void printToStderr(String text) {
    globals.terminal().err().print(text);
    globals.terminal().err().flush();
  }
}
