package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.machine.Signals;
import io.echofield.swarmkit.tools.show.ScreenSize;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Returns the current size of this process's terminal.
 *
 * <p>Runs {@link Stty} only after the system signalled a new size, so a frame costs nothing more.
 * Where Java does not pass on that signal, it runs once a second.
 */
public final class TerminalSize implements Supplier<ScreenSize> {
  private static final Pattern STTY_SIZE = Pattern.compile("([1-9]\\d{0,4}) ([1-9]\\d{0,4})");
  private static final long POLL_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final AtomicBoolean changed = new AtomicBoolean(true);
  private final boolean hasResizeSignal = Signals.handle("WINCH", () -> changed.set(true));
  private ScreenSize lastSize =
      new ScreenSize(
          Integer.getInteger("echofield.columns", ScreenSize.DEFAULT.columns()),
          ScreenSize.DEFAULT.lines());
  private long lastQueryNanos = System.nanoTime();

  @Override
  public ScreenSize get() {
    boolean due = !hasResizeSignal && System.nanoTime() - lastQueryNanos >= POLL_INTERVAL_NANOS;
    if (changed.getAndSet(false) || due) {
      lastQueryNanos = System.nanoTime();
      lastSize = Stty.run("size").map(output -> parse(output, lastSize)).orElse(lastSize);
    }
    return lastSize;
  }

  /**
   * Reads lines and columns as {@code stty size} prints them. A terminal of unknown size prints 0.
   */
  static ScreenSize parse(String output, ScreenSize fallback) {
    Matcher size = STTY_SIZE.matcher(output);
    return size.matches()
        ? new ScreenSize(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1)))
        : fallback;
  }
}
