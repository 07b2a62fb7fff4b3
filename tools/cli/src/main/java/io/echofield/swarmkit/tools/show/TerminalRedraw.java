package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.core.text.Tails;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Redraws the last lines of a terminal in place, below text that scrolls.
 *
 * <p>Queries the size before each frame. Draws each frame over the last one and clears only the
 * rest of each line, so nothing flickers. Terminals wrap old lines in different ways when they
 * change size; then it clears the screen and prints the latest text again. Not thread-safe.
 */
public final class TerminalRedraw {
  private static final String HOME = "\u001b[H";
  private static final String CLEAR_LINE = "\u001b[K";
  private static final String CLEAR_BELOW = "\u001b[J";
  private static final int SCROLLBACK_MAX = 50;

  // Set at construction.
  private final PrintStream out;
  private final Supplier<ScreenSize> size;

  /** Text that scrolled, newest last, to print it again after a change of size. */
  private final Deque<FittedText> scrollback = new ArrayDeque<>();

  // The screen size and line count of the latest frame.
  private ScreenSize lastSize;
  private int drawnLines;

  public TerminalRedraw(PrintStream out, Supplier<ScreenSize> size) {
    this.out = out;
    this.size = size;
  }

  /**
   * Draws a frame.
   *
   * @param above new text to print above the frame. After a change of size, it is formatted and
   *     printed again.
   * @param frame returns the lines for a size; lines below the screen's height are dropped
   */
  public void draw(List<FittedText> above, Function<ScreenSize, List<String>> frame) {
    ScreenSize currentSize = size.get();
    List<String> lines = frame.apply(currentSize);
    List<String> fitting =
        lines.subList(0, Math.min(lines.size(), Math.max(0, currentSize.lines() - 1)));
    above.forEach(scrollback::add);
    while (scrollback.size() > SCROLLBACK_MAX) {
      scrollback.remove();
    }
    StringBuilder text = new StringBuilder();
    boolean sizeChanged = lastSize != null && !lastSize.equals(currentSize);
    if (sizeChanged) {
      text.append(HOME).append(CLEAR_BELOW);
      recentLines(currentSize, currentSize.lines() - 1 - fitting.size())
          .forEach(line -> append(text, line));
    } else {
      text.append(drawnLines == 0 ? "" : "\u001b[" + drawnLines + "A").append('\r');
      above.forEach(
          one -> one.lines(currentSize.textColumns()).forEach(line -> append(text, line)));
    }
    fitting.forEach(line -> append(text, line));
    out.print(text.append(CLEAR_BELOW));
    out.flush();
    lastSize = currentSize;
    drawnLines = fitting.size();
  }

  private static void append(StringBuilder text, String line) {
    text.append(line).append(CLEAR_LINE).append(System.lineSeparator());
  }

  private List<String> recentLines(ScreenSize currentSize, int count) {
    List<String> lines = new ArrayList<>();
    scrollback.forEach(one -> lines.addAll(one.lines(currentSize.textColumns())));
    return Tails.last(lines, Math.max(0, count));
  }
}
