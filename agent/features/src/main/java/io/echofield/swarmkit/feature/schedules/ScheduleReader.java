package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.setting.SettingItem;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the {@code schedules} section of a local or shared configuration file. */
public final class ScheduleReader {
  /** The key that lets a script run in parallel with others. */
  public static final String PARALLEL = "parallel";

  /** The key of a crontab line. */
  public static final String CRON = "cron";

  /** The key that controls whether a missed run is caught up. */
  public static final String CATCH_UP = "catch_up";

  static final int TIMES_MAX = 24;
  private static final int PARAMETERS_MAX = 8;

  /** Maximum total size of the parameters. The task of a failed run must fit into one entry. */
  private static final int PARAMETER_BYTES_MAX = 600;

  private static final long EVERY_MILLIS_MAX = 366 * Timetable.DAY_MILLIS;
  private static final long SPREAD_MILLIS_MAX = Timetable.DAY_MILLIS / 2;
  private static final Pattern TIME = Pattern.compile("([01]?[0-9]|2[0-3]):([0-5][0-9])");

  private final SettingItem entry;
  private final SortedMap<String, String> parameters = new TreeMap<>();

  private ScheduleReader(SettingItem entry) {
    this.entry = entry;
  }

  static Optional<ScheduledAction> read(SettingItem entry, List<ScheduledAction> earlier) {
    return new ScheduleReader(entry).schedule(earlier);
  }

  private Optional<ScheduledAction> schedule(List<ScheduledAction> others) {
    Optional<ActionName> action = action();
    parameters.putAll(
        entry.pairs(
            "params", PARAMETERS_MAX, ScheduleReader::parameterName, ValueReader::nonBlank));
    if (parameters.toString().getBytes(StandardCharsets.UTF_8).length > PARAMETER_BYTES_MAX) {
      entry.reportError(
          "params", "more than " + PARAMETER_BYTES_MAX + " bytes in total; shorten them");
    }
    Optional<Timetable> when = timetable();
    boolean restarts = action.filter(name -> Orders.isBuiltIn(name.text())).isPresent();
    boolean parallel =
        entry.value(PARALLEL, ValueReader::flag).orElse(entry.has(CRON) && !restarts);
    boolean catchUp = entry.value(CATCH_UP, ValueReader::flag).orElse(true);
    if (when.filter(Timetable::atBoot).isPresent()
        && action.equals(Optional.of(new ActionName(Orders.REBOOT)))) {
      entry.reportError(CRON, "the machine would reboot after each boot; write a time");
    }
    if (parallel && restarts) {
      entry.reportError(PARALLEL, "a restart or reboot cannot run in parallel; remove it");
    }
    return action.flatMap(name ->
        when.map(times ->
            ScheduledAction.withUniqueName(
                others, name, parameters, times, false, parallel, catchUp)));
  }

  private Optional<ActionName> action() {
    Optional<List<String>> inline = entry.childKeys("do");
    if (inline.isEmpty()) {
      return entry.required(
          "do", ScheduleReader::actionName, "name a script or an action, like do: update-maps");
    } else if (!inline.get().equals(List.of(Orders.RESTART))) {
      entry.reportError(
          "do",
          "must be a name or {restart: SERVICE}; put anything else into a script, or under remediation.actions");
      return Optional.empty();
    }
    entry
        .pairs("do", 1, Decoded.Accepted::new, ValueReader::nonBlank)
        .values()
        .forEach(service -> parameters.put("service", service));
    return Optional.of(new ActionName(Orders.RESTART));
  }

  private static Decoded<ActionName> actionName(String text) {
    if (ActionName.isLegal(text)) {
      return new Decoded.Accepted<>(new ActionName(text));
    }
    return ValueReader.refused(
        "the name of a script or an action, not " + Wording.quote(text), actionNameAdvice(text));
  }

  private static String actionNameAdvice(String text) {
    if (text.startsWith(Orders.RESTART + " ")) {
      return "write {restart: SERVICE}";
    }
    String hyphenated = text.replace('_', '-');
    return ActionName.isLegal(hyphenated)
        ? "write " + hyphenated
        : "write it like update-maps, without a folder or a suffix";
  }

  private static Decoded<String> parameterName(String name) {
    return NodeProfile.Parameter.isLegalName(name)
        ? new Decoded.Accepted<>(name)
        : new Decoded.Rejected<>(
            "invalid parameter name " + Wording.quote(name) + "; see echofield task actions");
  }

  private Optional<Timetable> timetable() {
    List<LocalTime> at = entry.values("at", TIMES_MAX, ScheduleReader::parseTime);
    Optional<Long> every =
        entry.value("every", text -> ValueReader.duration(text, 1_000, EVERY_MILLIS_MAX));
    Optional<Long> spread =
        entry.value("spread", text -> ValueReader.duration(text, 0, SPREAD_MILLIS_MAX));
    Set<DayOfWeek> days = weekdays();
    Optional<CronLine> cron = entry.value(CRON, CronLine::read);
    if (Stream.of("at", "every", CRON).filter(entry::has).count() != 1) {
      entry.reportError(
          "needs one of at, every and cron; write at: \"03:00\", every: 15m or cron: \"0 3 * * *\"");
      return Optional.empty();
    } else if (entry.has(CRON)) {
      if (entry.has("weekdays")) {
        entry.reportError("weekdays", "a cron line sets weekdays in its fifth field; remove it");
      } else if (spread.isPresent() && cron.filter(CronLine::atBoot).isPresent()) {
        entry.reportError("spread", "cannot be used with @reboot; remove it");
      }
      return cron.map(line -> Timetable.of(line, spread.orElse(0L)));
    }
    if (every.isEmpty()) {
      return at.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Timetable(
                  at, 0, days, spread.orElse(Timetable.DEFAULT_SPREAD_MILLIS), Optional.empty()));
    }
    if (spread.isPresent()) {
      entry.reportError("spread", "machines are spread over the whole interval; remove it");
    }
    if (every.get() > Timetable.DAY_MILLIS && days.size() < DayOfWeek.values().length) {
      entry.reportError(
          "every",
          "must be at most 1d with weekdays; for one run a week, write at: \"03:00\" instead");
      return Optional.empty();
    }
    return Optional.of(Timetable.every(every.get(), days));
  }

  private static Decoded<LocalTime> parseTime(String text) {
    Matcher time = TIME.matcher(text);
    return time.matches()
        ? new Decoded.Accepted<>(
            LocalTime.of(Integer.parseInt(time.group(1)), Integer.parseInt(time.group(2))))
        : ValueReader.refused(
            "a time of day from 00:00 to 23:59, not " + Wording.quote(text),
            "write it like \"03:00\", or several like [\"03:00\", \"15:30\"]");
  }

  private Set<DayOfWeek> weekdays() {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    entry
        .values("weekdays", DayOfWeek.values().length, ScheduleReader::parseDays)
        .forEach(days::addAll);
    return days.isEmpty() ? EnumSet.allOf(DayOfWeek.class) : days;
  }

  /** Reads {@code sun}, {@code Sunday}, {@code fri-mon} and {@code sat, sun}. */
  private static Decoded<Set<DayOfWeek>> parseDays(String text) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    for (String range : text.split(",", -1)) {
      List<Optional<DayOfWeek>> ends =
          Stream.of(range.split("-", 2)).map(ScheduleReader::parseDay).toList();
      if (ends.stream().anyMatch(Optional::isEmpty)) {
        return ValueReader.refused(
            "days of the week, not " + Wording.quote(text),
            "write them like sun, mon-fri or [mon, thu]");
      }
      DayOfWeek day = ends.getFirst().orElseThrow();
      days.add(day);
      while (day != ends.getLast().orElseThrow()) {
        day = day.plus(1);
        days.add(day);
      }
    }
    return new Decoded.Accepted<>(days);
  }

  private static Optional<DayOfWeek> parseDay(String text) {
    String word = text.strip();
    return Stream.of(DayOfWeek.values())
        .filter(day ->
            word.equalsIgnoreCase(day.name()) || word.equalsIgnoreCase(Timetable.abbreviation(day)))
        .findFirst();
  }
}
