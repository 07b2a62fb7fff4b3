package io.echofield.swarmkit.tools.cli;

import java.util.Locale;
import org.slf4j.event.Level;

/** Settings of {@code LogLines}. They also apply to loggers that exist already. */
public final class Logging {
  private static volatile Level level = Level.WARN;
  private static volatile boolean traces;

  private Logging() {}

  /**
   * Sets the level of the program's own messages.
   *
   * @param withTraces whether a logged exception includes its stack trace
   */
  public static void setUp(String levelName, boolean withTraces) {
    level = Level.valueOf(levelName.toUpperCase(Locale.ROOT));
    traces = withTraces;
  }

  public static Level level() {
    return level;
  }

  public static boolean hasTraces() {
    return traces;
  }
}
