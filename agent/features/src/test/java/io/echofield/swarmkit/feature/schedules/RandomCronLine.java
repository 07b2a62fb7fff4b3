package io.echofield.swarmkit.feature.schedules;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.StringJoiner;

/** A generated crontab line, whose values are known without a parser. */
final class RandomCronLine {
  private static final List<String> MONTHS =
      List.of(
          "", "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
  private static final List<String> WEEKDAYS =
      List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

  private final Random random;
  private final List<String> fields = new ArrayList<>();
  private final List<BitSet> values = new ArrayList<>();

  RandomCronLine(Random random) {
    this.random = random;
    add(0, 59, 0, List.of());
    add(0, 23, 2, List.of());
    add(1, 31, 5, List.of());
    add(1, 12, 6, MONTHS);
    add(0, 7, 5, WEEKDAYS);
  }

  private void add(int first, int last, int starsInTen, List<String> names) {
    BitSet set = new BitSet();
    StringJoiner parts = new StringJoiner(",");
    if (random.nextInt(10) < starsInTen) {
      set.set(first, last + 1);
      parts.add("*");
    }
    for (int left = set.isEmpty() ? 1 + random.nextInt(5) / 2 : 0; left > 0; left--) {
      // Daylight saving changes in the first hours of a day.
      int from = random.nextInt(first, last == 23 && random.nextBoolean() ? 4 : last + 1);
      int to = random.nextInt(from, Math.min(from + 12, last) + 1);
      int step = random.nextInt(1 + last / 10, last + 3);
      String range = word(from, names) + "-" + word(to, names);
      switch (random.nextInt(5)) {
        case 0 -> parts.add(set(set, first, last, step, "*/" + step));
        case 1 -> parts.add(set(set, from, to, 1, range));
        case 2 -> parts.add(set(set, from, to, 1 + step / 4, range + "/" + (1 + step / 4)));
        default -> parts.add(set(set, from, from, 1, word(from, names)));
      }
    }
    fields.add(parts.toString());
    values.add(set);
  }

  private static String set(BitSet set, int from, int to, int step, String text) {
    for (int value = from; value <= to; value += step) {
      set.set(value);
    }
    return text;
  }

  private String word(int value, List<String> names) {
    if (value < names.size() && random.nextBoolean()) {
      return random.nextBoolean() ? names.get(value) : names.get(value).toUpperCase(Locale.ROOT);
    }
    return (value < 10 && random.nextInt(5) == 0 ? "0" : "") + value;
  }

  String text() {
    return String.join(" ", fields);
  }

  boolean hasWildcard() {
    return isStar(0) || isStar(1);
  }

  private boolean isStar(int field) {
    return fields.get(field).charAt(0) == '*';
  }

  boolean matches(LocalDateTime time) {
    if (!values.get(0).get(time.getMinute())
        || !values.get(1).get(time.getHour())
        || !values.get(3).get(time.getMonthValue())) {
      return false;
    }
    int weekday = time.getDayOfWeek().getValue();
    boolean ofWeek = values.get(4).get(weekday) || (weekday == 7 && values.get(4).get(0));
    boolean ofMonth = values.get(2).get(time.getDayOfMonth());
    return (isStar(2) || isStar(4)) ? ofWeek && ofMonth : ofWeek || ofMonth;
  }
}
