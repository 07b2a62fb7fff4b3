package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.core.text.Texts;
import java.io.PrintStream;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Shows the progress of long work on a terminal, and nothing elsewhere. {@link #close} clears the
 * line. Not thread-safe.
 */
public final class ProgressLine implements AutoCloseable {
  private static final int BAR_WIDTH = 30;
  private static final int LINE_WIDTH = 78;

  /** Minimum time between updates. Ten updates per second look smooth and cost almost nothing. */
  private static final long UPDATE_INTERVAL_NANOS = 100_000_000L;

  private final PrintStream terminal;
  private final boolean enabled;
  private final LongSupplier nanoClock;
  private long nextUpdateNanos;
  private boolean dirty;

  /**
   * Creates a line that is not visible yet.
   *
   * @param enabled whether {@code terminal} is a terminal and the user wants to see progress
   */
  public ProgressLine(PrintStream terminal, boolean enabled, LongSupplier nanoClock) {
    this.terminal = terminal;
    this.enabled = enabled;
    this.nanoClock = nanoClock;
    this.nextUpdateNanos = nanoClock.getAsLong() + UPDATE_INTERVAL_NANOS;
  }

  /**
   * Shows how much is done.
   *
   * @param total 0 if unknown
   */
  public void update(String label, long done, long total) {
    show(() -> line(label, done, total));
  }

  /** Shows the time that work of unknown length has taken. */
  public void showElapsed(String label, long seconds) {
    show(() -> label + ", " + TimeText.seconds(seconds));
  }

  private void show(Supplier<String> line) {
    if (!enabled || nanoClock.getAsLong() - nextUpdateNanos < 0) {
      return;
    }
    nextUpdateNanos = nanoClock.getAsLong() + UPDATE_INTERVAL_NANOS;
    terminal.print(Texts.format("\r%-" + LINE_WIDTH + "." + LINE_WIDTH + "s", line.get()));
    terminal.flush();
    dirty = true;
  }

  static String line(String label, long done, long total) {
    if (total <= 0) {
      return Texts.format("%s: %,d", label, done);
    }
    long shownDone = Math.max(0, Math.min(done, total));
    int full = (int) (shownDone * BAR_WIDTH / total);
    return Texts.format(
        "%-18s [%s%s] %3d %%",
        label, "#".repeat(full), ".".repeat(BAR_WIDTH - full), shownDone * 100 / total);
  }

  @Override
  public void close() {
    if (dirty) {
      terminal.print("\r" + " ".repeat(LINE_WIDTH) + "\r");
      terminal.flush();
    }
  }
}
