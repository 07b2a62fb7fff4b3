package io.echofield.swarmkit.feature.history;

import java.util.ArrayList;
import java.util.List;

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

  /** Returns the parts of this period that are in none of the others, which are sorted by start. */
  List<Window> without(List<Window> others) {
    List<Window> rest = new ArrayList<>();
    long known = from;
    for (Window other : others) {
      if (other.from > known && other.from < until) {
        rest.add(new Window(known, other.from));
      }
      known = other.from < until ? Math.max(known, other.until) : known;
    }
    if (known < until) {
      rest.add(new Window(known, until));
    }
    return rest;
  }
}
