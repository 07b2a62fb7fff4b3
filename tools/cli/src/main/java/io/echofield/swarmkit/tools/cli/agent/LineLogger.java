package io.echofield.swarmkit.tools.cli.agent;

import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.echofield.swarmkit.tools.cli.Logging;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.event.LoggingEvent;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LoggingEventAware;

/** Writes the time, the level and the message to standard error, in UTF-8. Thread-safe. */
final class LineLogger extends LegacyAbstractLogger implements LoggingEventAware {
  private static final long serialVersionUID = 1;
  private static final int LEVEL_CHARACTERS = 5;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final boolean isOwn;

  /** Creates a logger. That of a library prints only warnings and errors. */
  LineLogger(String name, boolean isOwn) {
    this.name = name;
    this.isOwn = isOwn;
  }

  @Override
  public void log(LoggingEvent event) {
    handleNormalizedLoggingCall(
        event.getLevel(), null, event.getMessage(), event.getArgumentArray(), event.getThrowable());
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level, Marker marker, String pattern, Object[] arguments, Throwable thrown) {
    FormattingTuple message =
        thrown == null
            ? MessageFormatter.arrayFormat(pattern, arguments)
            : MessageFormatter.arrayFormat(pattern, arguments, thrown);
    String word = level + " ".repeat(LEVEL_CHARACTERS - level.name().length());
    String text =
        TIME.format(Instant.now())
            + " "
            + word
            + " "
            + message.getMessage()
            + System.lineSeparator();
    Throwable cause = thrown == null ? message.getThrowable() : thrown;
    if (Logging.hasTraces() && cause != null) {
      text += Trace.of(cause);
    }
    // Write in a single call, so that lines from different threads do not interleave.
    System.err.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    System.err.flush();
  }

  @Override
  protected String getFullyQualifiedCallerName() {
    return LineLogger.class.getName();
  }

  @Override
  public boolean isTraceEnabled() {
    return isLevelEnabled(Level.TRACE);
  }

  @Override
  public boolean isDebugEnabled() {
    return isLevelEnabled(Level.DEBUG);
  }

  @Override
  public boolean isInfoEnabled() {
    return isLevelEnabled(Level.INFO);
  }

  @Override
  public boolean isWarnEnabled() {
    return isLevelEnabled(Level.WARN);
  }

  @Override
  public boolean isErrorEnabled() {
    return isLevelEnabled(Level.ERROR);
  }

  private boolean isLevelEnabled(Level level) {
    return level.toInt() >= (isOwn ? Logging.level() : Level.WARN).toInt();
  }

  /** Formats stack traces. A separate class, so that Logback is loaded only when one is printed. */
  private static final class Trace {
    private Trace() {}

    static String of(Throwable thrown) {
      return ThrowableProxyUtil.asString(new ThrowableProxy(thrown));
    }
  }
}
