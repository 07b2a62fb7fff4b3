package io.echofield.swarmkit.core.health;

import java.util.Optional;
import java.util.stream.Stream;

/** A resource that a growing ledger consumes, and the readings that report it. */
public enum Resource {
  HEAP("heap"),
  DISK("ledger_disk");

  private final String prefix;

  Resource(String prefix) {
    this.prefix = prefix;
  }

  /** Returns the name of the reading for this resource's usage in percent. */
  public String percentReading() {
    return prefix + "_pct";
  }

  /**
   * Returns the name of the reading that a node reports when this resource is exhausted and it
   * refuses new tasks.
   */
  public String fullReading() {
    return prefix + "_full";
  }

  /** Returns the resource that a reading is about, if any. */
  public static Optional<Resource> of(String reading) {
    return Stream.of(values())
        .filter(each -> each.percentReading().equals(reading) || each.fullReading().equals(reading))
        .findFirst();
  }
}
