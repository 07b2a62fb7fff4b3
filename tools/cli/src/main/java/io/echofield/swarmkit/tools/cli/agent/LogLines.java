package io.echofield.swarmkit.tools.cli.agent;

import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.BasicMDCAdapter;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * A minimal SLF4J provider. Logs to standard error, because standard output is reserved for
 * results.
 *
 * <p>Logback would write the same lines, but keep 200 classes in the memory of every node.
 */
public final class LogLines implements SLF4JServiceProvider {
  private static final String API_VERSION = "2.0.99";
  private static final String PROVIDER_PROPERTY = "slf4j.provider";
  private static final String VERBOSITY_PROPERTY = "slf4j.internal.verbosity";
  private static final String OWN_PREFIX = "io.echofield.swarmkit.";

  /**
   * Logger prefix of JmDNS, which is silenced because it logs an error whenever a network cable is
   * unplugged.
   */
  private static final String SILENCED_PREFIX = "javax.jmdns.";

  private final ConcurrentMap<String, Logger> loggers = new ConcurrentHashMap<>();
  private final IMarkerFactory markers = new BasicMarkerFactory();
  private final MDCAdapter mdc = new BasicMDCAdapter();

  /** Makes this JVM use this log. Must be called before anything is logged. */
  public static void install() {
    System.setProperty(PROVIDER_PROPERTY, LogLines.class.getName());
    System.setProperty(VERBOSITY_PROPERTY, "WARN");
  }

  /** Returns the flags that make another JVM use this log. */
  public static List<String> jvmFlags() {
    return List.of(
        "-D" + PROVIDER_PROPERTY + "=" + LogLines.class.getName(),
        "-D" + VERBOSITY_PROPERTY + "=WARN");
  }

  @Override
  public void initialize() {}

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name -> loggers.computeIfAbsent(name, this::logger);
  }

  private Logger logger(String name) {
    String path = name + ".";
    if (path.startsWith(SILENCED_PREFIX)) {
      return NOPLogger.NOP_LOGGER;
    }
    return new LineLogger(name, path.startsWith(OWN_PREFIX));
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return markers;
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return mdc;
  }

  @Override
  public String getRequestedApiVersion() {
    return API_VERSION;
  }
}
