package io.echofield.swarmkit.core.alert;

import java.util.Locale;

/** Why a machine needs an alert. */
public enum Kind {
  /** No messages arrive from the machine. */
  SILENT,
  /** One of the machine's own rules powered it off. */
  OFF,
  /** The machine had an unplanned shutdown and has not come back. */
  SHUTDOWN,
  /** The machine is not back at the announced time. */
  LATE,
  /** The machine has critical readings that self-healing does not fix. */
  CRITICAL,
  /** One of the machine's tasks needs manual intervention. */
  STUCK;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether two kinds describe the same problem. All kinds of absence do. */
  boolean isSameProblem(Kind other) {
    return this == other || (isAbsence() && other.isAbsence());
  }

  /** Whether the machine is missing. */
  public boolean isAbsence() {
    return this != CRITICAL && this != STUCK;
  }
}
