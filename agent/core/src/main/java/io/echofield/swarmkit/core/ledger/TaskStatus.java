package io.echofield.swarmkit.core.ledger;

import java.util.Locale;

/** Status of a task, equal on all nodes with the same entries and roster. */
public enum TaskStatus {
  OPEN,
  CLAIMED,
  RUNNING,
  FAILED,
  DONE,
  CANCELLED;

  /** Returns the word for JSON and tables. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
