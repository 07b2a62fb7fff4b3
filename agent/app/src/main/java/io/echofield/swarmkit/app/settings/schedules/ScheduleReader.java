package io.echofield.swarmkit.app.settings.schedules;

import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.health.Card;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.feature.schedules.ScheduledAction;
import io.echofield.swarmkit.feature.schedules.Timetable;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code schedules} of a machine's own file, or of a shared one. */
public final class ScheduleReader {
  /** The key that lets a script run beside others. */
  public static final String PARALLEL = "parallel";

  private static final String KEY = SettingKey.SCHEDULES.name();
  private static final int TIMES_MAX = 24;
  private static final int PARAMETERS_MAX = 8;

  /** The task of a failed run must fit into one entry. */
  private static final int PARAMETER_BYTES_MAX = 600;

  private static final long EVERY_MILLIS_MAX = 366 * Timetable.DAY_MILLIS;
  private static final long SPREAD_MILLIS_MAX = Timetable.DAY_MILLIS / 2;
  private static final Pattern TIME = Pattern.compile("([01]?[0-9]|2[0-3]):([0-5][0-9])");

  private final Section entry;
  private final SortedMap<String, String> parameters = new TreeMap<>();

  private ScheduleReader(Section entry) {
    this.entry = entry;
  }

  /** Puts the schedules without a fault into the layer, if the file has the key. */
  public static void read(Section root, Layer layer) {
    Optional<SourcedValue<List<Yaml>>> items = root.items(KEY, ScheduledAction.COUNT_MAX);
    if (items.isEmpty()) {
      return;
    }
    List<SourcedValue<ScheduledAction>> read = new ArrayList<>();
    for (int i = 0; i < items.get().value().size(); i++) {
      Yaml item = items.get().value().get(i);
      List<ScheduledAction> others = read.stream().map(SourcedValue::value).toList();
      root.section(KEY + "[" + i + "]", item)
          .flatMap(entry -> new ScheduleReader(entry).schedule(others))
          .ifPresent(schedule -> read.add(new SourcedValue<>(schedule, item.at())));
    }
    layer.put(SettingKey.SCHEDULES, read, items.get().origin());
  }

  /** Returns the key under which {@code config show} lists a schedule. */
  public static String key(ScheduledAction schedule) {
    return KEY + "." + schedule.name();
  }

  private Optional<ScheduledAction> schedule(List<ScheduledAction> others) {
    Optional<ActionName> action = action();
    entry.section("params").ifPresent(this::parameters);
    if (parameters.toString().getBytes(StandardCharsets.UTF_8).length > PARAMETER_BYTES_MAX) {
      entry.fault(
          entry.at(),
          entry.name("params")
              + ": more than "
              + PARAMETER_BYTES_MAX
              + " bytes in all; shorten them");
    }
    Optional<Timetable> when = timetable();
    boolean parallel = entry.flag(PARALLEL).map(SourcedValue::value).orElse(false);
    if (parallel && action.filter(name -> Orders.isBuiltIn(name.text())).isPresent()) {
      entry.fault(
          entry.at(),
          entry.name(PARALLEL) + ": a restart or reboot always waits for its turn; remove it");
    }
    entry.finishWithValues();
    return action.flatMap(
        name ->
            when.map(
                times -> ScheduledAction.among(others, name, parameters, times, false, parallel)));
  }

  private Optional<ActionName> action() {
    Optional<Yaml> value = entry.entry("do").map(Yaml.Entry::value);
    if (value.isEmpty()) {
      entry.fault(
          entry.at(),
          entry.name("do") + ": is missing; name a script or an action, like do: update-maps");
      return Optional.empty();
    }
    if (!(value.get() instanceof Yaml.Mapping inline)) {
      return entry.given("do", ScheduleReader::actionName);
    }
    if (!inline.entries().stream().map(Yaml.Entry::key).toList().equals(List.of(Orders.RESTART))) {
      entry.fault(
          inline.at(),
          entry.name("do")
              + ": must be a name or {restart: SERVICE}; put anything else into a script, or under remediation.actions");
      return Optional.empty();
    }
    entry
        .value(entry.name("do.restart"), inline.entries().get(0).value(), ValueReader::someText)
        .ifPresent(service -> parameters.put("service", service.value()));
    return Optional.of(new ActionName(Orders.RESTART));
  }

  private static Decoded<ActionName> actionName(String text) {
    return ActionName.isLegal(text)
        ? new Decoded.Accepted<>(new ActionName(text))
        : ValueReader.refused(
            "the name of a script or an action, not " + Wording.shown(text),
            text.startsWith(Orders.RESTART + " ")
                ? "write {restart: SERVICE}"
                : ActionName.isLegal(text.replace('_', '-'))
                    ? "write " + text.replace('_', '-')
                    : "write it like update-maps, without a folder or a suffix");
  }

  private void parameters(Section section) {
    if (section.entries().size() > PARAMETERS_MAX) {
      section.fault(
          section.at(), section.name() + ": more than " + PARAMETERS_MAX + "; remove some");
    }
    for (Yaml.Entry each : section.entries()) {
      if (!Card.Parameter.isLegalName(each.key())) {
        section.fault(
            each.at(),
            section.name()
                + ": no parameter can be called "
                + Wording.shown(each.key())
                + "; see echofield task actions");
      }
      section
          .value(section.name(each.key()), each.value(), ValueReader::someText)
          .ifPresent(value -> parameters.put(each.key(), value.value()));
    }
  }

  private Optional<Timetable> timetable() {
    List<LocalTime> at =
        entry
            .texts("at", TIMES_MAX, ScheduleReader::time)
            .map(SourcedValue::value)
            .orElse(List.of());
    Optional<SourcedValue<Long>> every = entry.duration("every", 1_000, EVERY_MILLIS_MAX);
    Optional<SourcedValue<Long>> spread = entry.duration("spread", 0, SPREAD_MILLIS_MAX);
    Set<DayOfWeek> days = weekdays();
    if (entry.entry("at").isPresent() == entry.entry("every").isPresent()) {
      entry.fault(
          entry.at(),
          entry.name()
              + ": needs either a time of day or an interval; write at: \"03:00\" or every: 15m");
      return Optional.empty();
    }
    if (every.isEmpty()) {
      refuseEmptyList("at");
      long spreadMillis = spread.map(SourcedValue::value).orElse(Timetable.SPREAD_MILLIS);
      return at.isEmpty()
          ? Optional.empty()
          : Optional.of(new Timetable(at, 0, days, spreadMillis));
    }
    spread.ifPresent(
        given ->
            entry.fault(
                given.origin(),
                entry.name("spread") + ": machines are spread over the whole interval; remove it"));
    if (every.get().value() > Timetable.DAY_MILLIS && days.size() < DayOfWeek.values().length) {
      entry.fault(
          every.get().origin(),
          entry.name("every")
              + ": must be at most 1d with weekdays; for one run a week, write at: \"03:00\" instead");
      return Optional.empty();
    }
    return Optional.of(Timetable.every(every.get().value(), days));
  }

  private void refuseEmptyList(String key) {
    entry
        .entry(key)
        .filter(given -> given.value() instanceof Yaml.Items list && list.items().isEmpty())
        .ifPresent(given -> entry.noValue(given, "write one or remove the key"));
  }

  private static Decoded<LocalTime> time(String text) {
    Matcher time = TIME.matcher(text);
    return time.matches()
        ? new Decoded.Accepted<>(
            LocalTime.of(Integer.parseInt(time.group(1)), Integer.parseInt(time.group(2))))
        : ValueReader.refused(
            "a time of day from 00:00 to 23:59, not " + Wording.shown(text),
            "write it like \"03:00\", or several like [\"03:00\", \"15:30\"]");
  }

  private Set<DayOfWeek> weekdays() {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    entry
        .texts("weekdays", DayOfWeek.values().length, ScheduleReader::days)
        .ifPresent(given -> given.value().forEach(days::addAll));
    refuseEmptyList("weekdays");
    return days.isEmpty() ? EnumSet.allOf(DayOfWeek.class) : days;
  }

  /** Reads {@code sun}, {@code Sunday}, {@code fri-mon} and {@code sat, sun}. */
  private static Decoded<Set<DayOfWeek>> days(String text) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    for (String range : text.split(",", -1)) {
      List<Optional<DayOfWeek>> ends =
          Stream.of(range.split("-", 2)).map(ScheduleReader::day).toList();
      if (ends.stream().anyMatch(Optional::isEmpty)) {
        return ValueReader.refused(
            "days of the week, not " + Wording.shown(text),
            "write them like sun, mon-fri or [mon, thu]");
      }
      DayOfWeek day = ends.get(0).orElseThrow();
      days.add(day);
      while (day != ends.get(ends.size() - 1).orElseThrow()) {
        day = day.plus(1);
        days.add(day);
      }
    }
    return new Decoded.Accepted<>(days);
  }

  private static Optional<DayOfWeek> day(String text) {
    String word = text.strip();
    return Stream.of(DayOfWeek.values())
        .filter(
            day -> word.equalsIgnoreCase(day.name()) || word.equalsIgnoreCase(Timetable.word(day)))
        .findFirst();
  }
}
