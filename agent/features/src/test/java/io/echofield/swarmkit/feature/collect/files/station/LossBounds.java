package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.text.Texts;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Adds up the bounds of all audits of a test, to show how tight they are. Thread-safe. */
final class LossBounds {
  private final Map<Hardship, Sum> sums = new ConcurrentSkipListMap<>();

  private record Sum(int sources, int exact, int lower, int counted, int upper) {
    Sum plus(Sum other) {
      return new Sum(
          sources + other.sources,
          exact + other.exact,
          lower + other.lower,
          counted + other.counted,
          upper + other.upper);
    }
  }

  void add(Hardship hardship, int lower, int counted, int upper) {
    sums.merge(hardship, new Sum(1, lower == upper ? 1 : 0, lower, counted, upper), Sum::plus);
  }

  void print() {
    sums.forEach((hardship, sum) ->
        System.out.println(
            Texts.format(
                "%s: %d <= %d lost files <= %d; the bounds are equal for %d of %d sources",
                hardship, sum.lower(), sum.counted(), sum.upper(), sum.exact(), sum.sources())));
  }
}
