package io.echofield.swarmkit.tools.crash;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.PrintStream;
import java.util.Locale;

/** Shows an experiment's progress: as a bar on a terminal, otherwise as occasional lines. */
public final class TrialProgress {
  private static final int BAR_COLUMNS = 30;
  private static final long LINE_EVERY_NANOS = 10_000_000_000L;
  private static final long BAR_EVERY_NANOS = 100_000_000L;
  private static final String CLEAR_LINE = "\r\u001b[K";

  private final PrintStream out;
  private final boolean terminal;
  private final boolean silent;

  @GuardedBy("this")
  private String experiment = "";

  @GuardedBy("this")
  private int count;

  @GuardedBy("this")
  private int done;

  @GuardedBy("this")
  private long lastShownNanos;

  /** Creates a progress display, which shows nothing if {@code silent} is true. */
  public TrialProgress(PrintStream out, boolean terminal, boolean silent) {
    this.out = out;
    this.terminal = terminal;
    this.silent = silent;
  }

  synchronized void begin(String name, int wanted) {
    experiment = name;
    count = wanted;
    done = 0;
    lastShownNanos = System.nanoTime();
    show();
  }

  synchronized void tick() {
    done++;
    long now = System.nanoTime();
    if (now - lastShownNanos >= (terminal ? BAR_EVERY_NANOS : LINE_EVERY_NANOS)) {
      lastShownNanos = now;
      show();
    }
  }

  synchronized void end() {
    done = count;
    if (terminal && !silent) {
      out.print(CLEAR_LINE);
      out.flush();
    } else {
      show();
    }
  }

  /** Prints a permanent line. */
  synchronized void printLine(String line) {
    if (!silent) {
      out.println((terminal ? CLEAR_LINE : "") + experiment + ": " + line);
    }
  }

  @GuardedBy("this")
  private void show() {
    if (silent) {
      return;
    }
    if (!terminal) {
      out.printf(Locale.ROOT, "%s: %d of %d%n", experiment, done, count);
      return;
    }
    int filled = (int) Math.min(BAR_COLUMNS, (long) BAR_COLUMNS * done / Math.max(1, count));
    out.printf(
        Locale.ROOT,
        "%s%-8s [%s%s] %d/%d",
        CLEAR_LINE,
        experiment,
        "#".repeat(filled),
        ".".repeat(BAR_COLUMNS - filled),
        done,
        count);
    out.flush();
  }
}
