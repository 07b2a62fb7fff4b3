package io.echofield.swarmkit.machine;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a time zone file (RFC 8536), or a rule in the form of {@code TZ}. Has no side effects. */
final class ZoneFile {
  /** The last year for which daylight saving transitions are computed. */
  static final int LAST_YEAR = 2100;

  private static final int HEADER_BYTES = 44;
  private static final int TYPE_BYTES = 6;
  private static final String NAME = "(?:[A-Za-z]{3,}|<[^>]+>)";
  private static final String TIME = "([-+]?[0-9]{1,3}(?::[0-9]{1,2}){0,2})";
  private static final String TRANSITION =
      ",(M[0-9]{1,2}\\.[1-5]\\.[0-6]|J?[0-9]{1,3})(?:/" + TIME + ")?";

  /**
   * Matches a POSIX TZ rule. Groups: the two offsets, then day and time of the start and the end of
   * daylight saving.
   */
  private static final Pattern RULE =
      Pattern.compile(NAME + TIME + "(?:" + NAME + TIME + "?" + TRANSITION + TRANSITION + ")?");

  /** UTC offsets by the epoch time at which they take effect, both in seconds. */
  private final NavigableMap<Long, Integer> offsetByStartTime = new TreeMap<>();

  private ZoneFile() {}

  /**
   * Returns the rules since 1970; empty if the file is damaged or counts leap seconds.
   *
   * @param content the file as one character per byte, or a TZ rule between two line feeds
   */
  static Optional<ZoneRules> read(String content) {
    ZoneFile file = new ZoneFile();
    ByteBuffer bytes = ByteBuffer.wrap(content.getBytes(StandardCharsets.ISO_8859_1));
    try {
      if (content.startsWith("TZif")) {
        file.readBlock(bytes, Integer.BYTES);
        file.readBlock(bytes, Long.BYTES);
      }
      Matcher rule = RULE.matcher(content.substring(bytes.position()).strip());
      if (!rule.matches()) {
        return Optional.empty();
      }
      file.extend(rule);
      return Optional.of(file.rules());
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | IllegalArgumentException
        | DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Reads a header and its data. The 64-bit block supersedes the 32-bit block, which only covers
   * dates until 2038.
   */
  private void readBlock(ByteBuffer bytes, int timeBytes) {
    bytes.position(bytes.position() + HEADER_BYTES - 6 * Integer.BYTES);
    int indicators = bytes.getInt() + bytes.getInt();
    int leapSeconds = bytes.getInt();
    int changes = bytes.getInt();
    int types = bytes.getInt();
    int nameBytes = bytes.getInt();
    if (leapSeconds != 0) {
      throw new DateTimeException("leap seconds are not supported");
    }
    int indexesAt = bytes.position() + changes * timeBytes;
    int typesAt = indexesAt + changes;
    offsetByStartTime.clear();
    offsetByStartTime.put(0L, bytes.getInt(typesAt));
    for (int i = 0; i < changes; i++) {
      long time = timeBytes == Long.BYTES ? bytes.getLong() : bytes.getInt();
      int type = Byte.toUnsignedInt(bytes.get(indexesAt + i));
      offsetByStartTime.put(Math.max(0, time), bytes.getInt(typesAt + type * TYPE_BYTES));
    }
    bytes.position(typesAt + types * TYPE_BYTES + nameBytes + indicators);
  }

  /**
   * Adds the transitions after the last listed one. In a TZ rule, offsets are positive west of UTC.
   */
  private void extend(Matcher rule) {
    int standard = -seconds(rule.group(1));
    offsetByStartTime.putIfAbsent(0L, standard);
    if (rule.group(3) == null) {
      return;
    }
    int summer = rule.group(2) == null ? standard + 3_600 : -seconds(rule.group(2));
    long last = offsetByStartTime.lastKey();
    NavigableMap<Long, Integer> later = new TreeMap<>();
    for (int year = LocalDate.ofEpochDay(last / 86_400).getYear(); year <= LAST_YEAR; year++) {
      later.put(localSeconds(year, rule.group(3), rule.group(4)) - standard, summer);
      later.put(localSeconds(year, rule.group(5), rule.group(6)) - summer, standard);
    }
    offsetByStartTime.putAll(later.tailMap(last, false));
  }

  private static long localSeconds(int year, String day, String time) {
    return date(year, day).toEpochDay() * 86_400 + seconds(time == null ? "2" : time);
  }

  private static LocalDate date(int year, String day) {
    if (day.startsWith("J")) { // The Julian day format never counts 29 February.
      return LocalDate.ofYearDay(1970, Integer.parseInt(day.substring(1))).withYear(year);
    } else if (!day.startsWith("M")) {
      return LocalDate.of(year, 1, 1).plusDays(Integer.parseInt(day));
    }
    String[] parts = day.substring(1).split("\\.", -1);
    int week = Integer.parseInt(parts[1]);
    DayOfWeek weekday = DayOfWeek.SUNDAY.plus(Integer.parseInt(parts[2]));
    return LocalDate.of(year, Integer.parseInt(parts[0]), 1)
        .with(TemporalAdjusters.dayOfWeekInMonth(week == 5 ? -1 : week, weekday));
  }

  private static int seconds(String time) {
    String[] parts = time.split(":", -1);
    int seconds = 0;
    for (int i = 0; i < 3; i++) {
      seconds = 60 * seconds + (i < parts.length ? Math.abs(Integer.parseInt(parts[i])) : 0);
    }
    return time.startsWith("-") ? -seconds : seconds;
  }

  private ZoneRules rules() {
    ZoneOffset first = ZoneOffset.ofTotalSeconds(offsetByStartTime.get(0L));
    ZoneOffset before = first;
    List<ZoneOffsetTransition> changes = new ArrayList<>();
    for (Map.Entry<Long, Integer> change : offsetByStartTime.entrySet()) {
      ZoneOffset after = ZoneOffset.ofTotalSeconds(change.getValue());
      if (!after.equals(before)) {
        changes.add(
            ZoneOffsetTransition.of(
                LocalDateTime.ofEpochSecond(change.getKey(), 0, before), before, after));
      }
      before = after;
    }
    return ZoneRules.of(first, first, changes, changes, List.of());
  }
}
