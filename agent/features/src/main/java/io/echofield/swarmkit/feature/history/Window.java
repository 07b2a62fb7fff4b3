package io.echofield.swarmkit.feature.history;

/** A period in milliseconds since 1970; {@code until} is not part of it. */
record Window(long from, long until) {
  boolean has(long millis) {
    return from <= millis && millis < until;
  }

  boolean overlaps(Window other) {
    return from < other.until && other.from < until;
  }

  boolean contains(Window other) {
    return from <= other.from && other.until <= until;
  }
}
