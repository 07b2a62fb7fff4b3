package io.echofield.swarmkit.app;

import java.util.Locale;

/** The minimum severity of messages that are logged. */
public enum LogLevel {
  TRACE,
  DEBUG,
  INFO,
  WARN,
  ERROR;

  /** Returns the name used in configuration files. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
