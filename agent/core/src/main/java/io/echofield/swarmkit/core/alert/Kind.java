package io.echofield.swarmkit.core.alert;

import java.util.Locale;

/** Why a machine needs an alert. */
public enum Kind {
  /** Nothing is received from it. */
  SILENT,
  /** A rule of its own switched it off. */
  OFF,
  /** It shut down although nobody declared that, and has not come back. */
  SHUTDOWN,
  /** It is not back at the time that was announced. */
  LATE,
  /** Some of its readings are critical, and its repairs do not end that. */
  CRITICAL,
  /** One of its tasks continues only with a person. */
  STUCK;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether two kinds are one problem. */
  boolean isLike(Kind other) {
    return this == other || (isAbsence() && other.isAbsence());
  }

  /** Whether the machine is missing. */
  public boolean isAbsence() {
    return this != CRITICAL && this != STUCK;
  }
}
