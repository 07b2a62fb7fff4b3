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
  private static final int WIDTH = 30;
  private static final int LINE = 78;

  /** Minimum time between updates. Ten updates per second look smooth and cost almost nothing. */
  private static final long PAUSE_NANOS = 100_000_000L;

  private final PrintStream terminal;
  private final boolean shown;
  private final LongSupplier nanos;
  private long nextNanos;
  private boolean dirty;

  /**
   * Creates a line that is not visible yet.
   *
   * @param shown whether {@code terminal} is a terminal and the user wants to see progress
   */
  public ProgressLine(PrintStream terminal, boolean shown, LongSupplier nanos) {
    this.terminal = terminal;
    this.shown = shown;
    this.nanos = nanos;
    this.nextNanos = nanos.getAsLong() + PAUSE_NANOS;
  }

  /**
   * Shows how much is done.
   *
   * @param total 0 if unknown
   */
  public void at(String doing, long done, long total) {
    show(() -> line(doing, done, total));
  }

  /** Shows the time that work of unknown length has taken. */
  public void waiting(String doing, long seconds) {
    show(() -> doing + ", " + TimeText.seconds(seconds));
  }

  private void show(Supplier<String> line) {
    if (!shown || nanos.getAsLong() - nextNanos < 0) {
      return;
    }
    nextNanos = nanos.getAsLong() + PAUSE_NANOS;
    terminal.print(Texts.format("\r%-" + LINE + "." + LINE + "s", line.get()));
    terminal.flush();
    dirty = true;
  }

  static String line(String doing, long done, long total) {
    if (total <= 0) {
      return Texts.format("%s: %,d", doing, done);
    }
    long shownDone = Math.max(0, Math.min(done, total));
    int full = (int) (shownDone * WIDTH / total);
    return Texts.format(
        "%-18s [%s%s] %3d %%",
        doing, "#".repeat(full), ".".repeat(WIDTH - full), shownDone * 100 / total);
  }

  @Override
  public void close() {
    if (dirty) {
      terminal.print("\r" + " ".repeat(LINE) + "\r");
      terminal.flush();
    }
  }
}
