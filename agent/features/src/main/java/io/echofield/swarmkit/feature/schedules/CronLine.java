package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.text.PastedText;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The five time fields of a crontab line. Has no side effects.
 *
 * <p>The rules are those of Debian's cron 3.0pl1 (entry.c and cron.c). Descending ranges and
 * trailing characters in a field, which cron silently ignores, are rejected.
 *
 * @param text the line as written, with single spaces
 * @param values the matching values of each field, never modified; empty for {@code @reboot}
 * @param eitherDay whether matching either the day of the month or the weekday is enough, because
 *     neither field begins with *
 * @param wildcard whether the minute or the hour begins with *, so that it has no fixed times
 */
public record CronLine(String text, List<BitSet> values, boolean eitherDay, boolean wildcard) {
  private static final String REBOOT = "@reboot";

  /** Maximum length of a line, which must fit into a task note. */
  private static final int CHARACTERS_MAX = 400;

  private static final Map<String, String> NICKNAMES =
      Map.of(
          "@hourly", "0 * * * *",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@weekly", "0 0 * * 0",
          "@monthly", "0 0 1 * *",
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *");

  /** Matches a list item: {@code *}, a value or a range, with an optional step. */
  private static final Pattern LIST_ITEM =
      Pattern.compile("(?:\\*|(\\w+)(?:-(\\w+))?)(?:/0*([1-9][0-9]{0,5}))?");

  /** Matches a sixth word that looks like a time field rather than a user or command. */
  private static final Pattern TIME_FIELD =
      Pattern.compile("(?i)(?:[-*?,/#L0-9]|sun|mon|tue|wed|thu|fri|sat){1,40}");

  /**
   * A crontab field and its range. {@code names} lists the names of its values, starting at {@code
   * first}.
   */
  private record Field(String label, int first, int last, String names) {
    /** Returns the value of a number or a name; -1 if this field has no such value. */
    int value(String text) {
      int named = List.of(names.split(" ")).indexOf(text.toLowerCase(Locale.ROOT));
      int number = text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : -1;
      if (named >= 0) {
        return first + named;
      }
      return number >= first && number <= last ? number : -1;
    }

    /**
     * Adds the values of one list item. Returns advice if the item is invalid, and otherwise an
     * empty string.
     */
    String add(String text, BitSet values) {
      Matcher part = LIST_ITEM.matcher(text);
      if (!part.matches()) {
        return "write *, a number, a range like 1-5, a step like */2, or a list of these";
      }
      boolean single = part.group(1) != null && part.group(2) == null;
      int from = part.group(1) == null ? first : value(part.group(1));
      int to = last;
      if (part.group(1) != null) {
        to = single ? from : value(part.group(2));
      }
      int step = part.group(3) == null ? 1 : Integer.parseInt(part.group(3));
      if (from < 0 || to < 0) {
        String named = names.isEmpty() ? "" : ", or " + names.replaceFirst(" .* ", " to ");
        return "write " + first + " to " + last + named;
      } else if (single && part.group(3) != null) {
        return "a step needs a range, so write " + from + "-" + last + "/" + step;
      } else if (from > to) {
        // Sunday can be written as 0 or 7.
        String rest = last == 7 && to == 0 ? "" : "," + first + "-" + to;
        return "a range must ascend, so write " + from + "-" + last + rest;
      }
      for (int value = from; value <= to; value += step) {
        values.set(value);
      }
      return "";
    }
  }

  private static final List<Field> FIELDS =
      List.of(
          new Field("minute", 0, 59, ""),
          new Field("hour", 0, 23, ""),
          new Field("day of the month", 1, 31, ""),
          new Field("month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
          new Field("weekday", 0, 7, "sun mon tue wed thu fri sat"));

  /** Reads five fields or a nickname, and refuses a line that matches no date. */
  static Decoded<CronLine> read(String written) {
    String text = PastedText.withPlainSpaces(written).strip().replaceAll("\\s+", " ");
    List<String> words = List.of(NICKNAMES.getOrDefault(text, text).split(" "));
    if (text.equals(REBOOT)) {
      return new Decoded.Accepted<>(new CronLine(text, List.of(), false, false));
    } else if (text.startsWith("@")
        ? !NICKNAMES.containsKey(text)
        : words.size() != FIELDS.size()) {
      return ValueReader.refused("five time fields, or a word like @daily", advice(words));
    } else if (text.length() > CHARACTERS_MAX) {
      return ValueReader.refused("at most " + CHARACTERS_MAX + " characters", "use ranges");
    }
    List<BitSet> values = Stream.generate(BitSet::new).limit(FIELDS.size()).toList();
    for (int i = 0; i < FIELDS.size(); i++) {
      for (String part : words.get(i).split(",", -1)) {
        String next = FIELDS.get(i).add(part, values.get(i));
        if (!next.isEmpty()) {
          return new Decoded.Rejected<>(
              "the " + FIELDS.get(i).label + " cannot be " + Wording.quote(part) + "; " + next);
        }
      }
    }
    List<Boolean> stars = words.stream().map(word -> word.startsWith("*")).toList();
    CronLine line =
        new CronLine(text, values, !stars.get(2) && !stars.get(4), stars.get(0) || stars.get(1));
    // Within 28 years, each date falls on each weekday.
    return LocalDate.of(2000, 1, 1).datesUntil(LocalDate.of(2028, 1, 1)).anyMatch(line::matches)
        ? new Decoded.Accepted<>(line)
        : new Decoded.Rejected<>(
            "never fires, as none of its months has such a day; change the third or fourth field");
  }

  /** Returns advice for a line with too few or too many fields. */
  private static String advice(List<String> words) {
    boolean named = NICKNAMES.containsKey(words.getFirst()) || words.getFirst().equals(REBOOT);
    int count = named ? 1 : FIELDS.size();
    if (!named && words.getFirst().startsWith("@")) {
      return "write @hourly, @daily, @weekly, @monthly, @yearly or @reboot";
    } else if (words.size() < count) {
      return "write minute, hour, day, month and weekday in quotes, like \"30 4 1,15 * *\"";
    } else if (!named && TIME_FIELD.matcher(words.get(count)).matches()) {
      return "remove the field for seconds or years";
    }
    return "keep only "
        + Wording.quote(String.join(" ", words.subList(0, count)))
        + ", put the command into a script, and name that script with do";
  }

  public boolean atBoot() {
    return values.isEmpty();
  }

  /** Returns the times of day at which the line fires; none for {@code @reboot}. */
  List<LocalTime> times() {
    List<LocalTime> times = new ArrayList<>();
    if (!atBoot()) {
      values.get(1).stream()
          .forEach(hour ->
              values.get(0).stream().forEach(minute -> times.add(LocalTime.of(hour, minute))));
    }
    return times;
  }

  /** Whether the line fires on the given day. Must not be called for {@code @reboot}. */
  boolean matches(LocalDate day) {
    int weekday = day.getDayOfWeek().getValue();
    boolean ofWeek = values.get(4).get(weekday) || values.get(4).get(weekday % 7);
    boolean ofMonth = values.get(2).get(day.getDayOfMonth());
    return values.get(3).get(day.getMonthValue())
        && (eitherDay ? ofMonth || ofWeek : ofMonth && ofWeek);
  }
}
