package io.echofield.swarmkit.tools.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import io.echofield.swarmkit.tools.cli.Logging;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;

/** Log lines on standard error. */
class LogLinesTest {
  private static final String OWN = "io.echofield.swarmkit";
  private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z";

  @Test
  void linesHaveUtcTimesAndOptionalStackTraces() {
    assertThat(log("info", false)).matches(TIME + " INFO  link=übung\n");
    assertThat(log("warn", false)).isEmpty();
    assertThat(log("info", true)).contains("link=übung\njava.lang.IllegalStateException: planted");
  }

  @AfterEach
  void restoreLevel() {
    Logging.setUp("warn", false);
  }

  @Test
  void aLoggerFromBeforeTheSettingsWereReadGetsTheirLevel() {
    Logger early = lines("warn", false).getLogger(OWN);
    Logging.setUp("info", false);

    assertThat(early.isInfoEnabled()).isTrue();
  }

  @ParameterizedTest(name = "{0}, traces: {1}")
  @CsvSource({"trace,true", "debug,true", "info,false", "warn,false", "error,true"})
  void linesAreThoseThatLogbackWrites(String level, boolean traces) {
    Exception cause = new IOException("cause");
    cause.addSuppressed(new IllegalArgumentException());
    Exception thrown = new IllegalStateException("planted", cause);
    Consumer<ILoggerFactory> calls =
        loggers -> {
          for (String name :
              List.of(OWN, OWN + ".link", OWN + "x", "javax.jmdns.impl", "org.other")) {
            Logger log = loggers.getLogger(name);
            log.trace("name={}", name);
            log.debug("no arguments {}");
            log.info("übung={} list={} \\{} {}", null, new int[] {1, 2}, 3);
            log.warn("two\nlines {} {}", 1);
            log.warn("one={}", (Object) thrown);
            log.warn("one={}", 1, thrown);
            log.error("one={} two={}", 1, 2, thrown);
            log.error("none={}", thrown);
            log.atError().addKeyValue("key", 1).setCause(thrown).log("fluent={}", 2);
          }
        };

    assertThat(written(lines(level, traces), calls).replaceAll(TIME, "TIME"))
        .isEqualTo(written(logback(level, traces), calls).replaceAll(TIME, "TIME"));
  }

  private static ILoggerFactory logback(String level, boolean traces) {
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setCharset(StandardCharsets.UTF_8);
    encoder.setPattern(
        "%d{\"yyyy-MM-dd'T'HH:mm:ss.SSS'Z'\", UTC} %-5level %msg%n" + (traces ? "%ex" : "%nopex"));
    encoder.start();
    ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
    appender.setContext(context);
    appender.setTarget("System.err");
    appender.setEncoder(encoder);
    appender.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.WARN);
    context.getLogger(OWN).setLevel(Level.valueOf(level));
    context.getLogger("javax.jmdns").setLevel(Level.OFF);
    return context;
  }

  private static String log(String level, boolean traces) {
    return written(
        lines(level, traces),
        loggers -> {
          loggers.getLogger(OWN + ".link").info("link=übung", new IllegalStateException("planted"));
          loggers.getLogger("org.other").info("not ours");
        });
  }

  private static ILoggerFactory lines(String level, boolean traces) {
    Logging.setUp(level, traces);
    return new LogLines().getLoggerFactory();
  }

  private static String written(ILoggerFactory loggers, Consumer<ILoggerFactory> calls) {
    PrintStream before = System.err;
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    try {
      calls.accept(loggers);
    } finally {
      System.setErr(before);
    }
    return err.toString(StandardCharsets.UTF_8);
  }
}
