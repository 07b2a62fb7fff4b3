package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.app.settings.yaml.YamlReader;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.schedules.ScheduleReader;
import io.echofield.swarmkit.feature.shared.SplitText;
import io.echofield.swarmkit.setting.ValueReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Separates the keys that earlier releases do not support from the rest of a shared configuration.
 */
public final class NewerKeys {
  private static final List<String> NEWER_TOP_LEVEL_KEYS = List.of(ScriptList.KEY, "schedules");

  /** The schedule keys that would make release 3775dedd reject the whole configuration. */
  private static final List<String> NEWER_SCHEDULE_KEYS =
      List.of(ScheduleReader.CRON, ScheduleReader.CATCH_UP, ScheduleReader.PARALLEL);

  /**
   * The characters to escape, because they may end a quoted string, a line, or the part of a line
   * that an earlier release reads.
   */
  private static final Pattern ESCAPED = Pattern.compile("[^ -~]|[\"\\\\#]");

  private NewerKeys() {}

  /**
   * Splits a YAML text into the lines for all releases and those with newer keys. Each line belongs
   * to the nearest key that starts on or above it.
   */
  public static SplitText split(String yaml) {
    List<Yaml.Entry> entries = entries(yaml, new Faults());
    NavigableMap<Integer, String> keys = new TreeMap<>(Map.of(0, ""));
    entries.forEach(entry -> keys.put(entry.at().line(), entry.key()));
    Map<Integer, String> replacementByLine = new HashMap<>();
    for (Yaml.Entry entry : entries) {
      if (schedules(entry).flatMap(one -> one.entries().stream()).anyMatch(NewerKeys::isNewer)) {
        IntStream.rangeClosed(1, (int) yaml.lines().count())
            .filter(line -> keys.floorEntry(line).getValue().equals(entry.key()))
            .forEach(line -> replacementByLine.put(line, ""));
        writeCompatibleSchedules(entry, replacementByLine);
      }
    }
    return SplitText.of(
            yaml, line -> NEWER_TOP_LEVEL_KEYS.contains(keys.floorEntry(line).getValue()))
        .withReplacements(replacementByLine);
  }

  /**
   * Writes the schedules that release 3775dedd understands, preserving their starting line numbers.
   */
  private static void writeCompatibleSchedules(Yaml.Entry list, Map<Integer, String> lines) {
    String indent = " ".repeat(list.at().column() - 1);
    int line = list.at().line();
    lines.put(line, indent + "schedules: [");
    for (Yaml.Mapping one : schedules(list).filter(each -> !needsNewerRelease(each)).toList()) {
      line = Math.max(line, one.at().line());
      lines.merge(
          line,
          indent + " " + toFlowMapping(one.entries().stream().filter(key -> !isNewer(key))) + ",",
          String::concat);
    }
    lines.merge(line, "]", String::concat);
  }

  /** Formats entries as a one-line YAML flow mapping. */
  static String toFlowMapping(Stream<Yaml.Entry> keys) {
    return keys.map(NewerKeys::inOneLine).collect(Collectors.joining(", ", "{", "}"));
  }

  static String inOneLine(Yaml.Entry entry) {
    return entry.key() + ": " + toFlowStyle(entry.value());
  }

  private static String toFlowStyle(Yaml value) {
    if (value instanceof Yaml.Scalar scalar) {
      Matcher signs = ESCAPED.matcher(scalar.text());
      return '"'
          + signs.replaceAll(sign -> Texts.format("\\\\U%08x", sign.group().codePointAt(0)))
          + '"';
    } else if (value instanceof Yaml.Items list) {
      return list.items().stream().map(NewerKeys::toFlowStyle).toList().toString();
    }
    return value instanceof Yaml.Mapping keys ? toFlowMapping(keys.entries().stream()) : "null";
  }

  /** Returns remarks on the schedules and schedule options that release 3775dedd ignores. */
  public static List<String> unsupportedRemarks(String yaml) {
    List<Yaml.Mapping> all =
        entries(yaml, new Faults()).stream().flatMap(NewerKeys::schedules).toList();
    List<String> actions =
        all.stream()
            .filter(NewerKeys::needsNewerRelease)
            .flatMap(one -> values(one, "do"))
            .toList();
    List<String> phrases = new ArrayList<>();
    if (!actions.isEmpty()) {
      String which =
          (actions.size() == 1 ? "schedule " : "schedules ") + String.join(", ", actions);
      phrases.add("lacks the " + which + ": upgrade it for cron and catch_up");
    }
    if (all.stream()
        .anyMatch(one -> !needsNewerRelease(one) && has(one, ScheduleReader.PARALLEL, true))) {
      phrases.add("its release ignores parallel");
    }
    return phrases;
  }

  private static Stream<Yaml.Mapping> schedules(Yaml.Entry entry) {
    if (!entry.key().equals("schedules")) {
      return Stream.empty();
    }
    return Stream.of(entry.value())
        .flatMap(
            value -> value instanceof Yaml.Items list ? list.items().stream() : Stream.of(value))
        .flatMap(item -> item instanceof Yaml.Mapping keys ? Stream.of(keys) : Stream.empty());
  }

  private static boolean isNewer(Yaml.Entry key) {
    return NEWER_SCHEDULE_KEYS.contains(key.key());
  }

  /**
   * Returns whether a schedule must be hidden from earlier releases. Ignoring {@code cron} or
   * {@code catch_up: false} would run it at wrong times; ignoring {@code parallel} only delays it.
   */
  private static boolean needsNewerRelease(Yaml.Mapping schedule) {
    return values(schedule, ScheduleReader.CRON).findAny().isPresent()
        || has(schedule, ScheduleReader.CATCH_UP, false);
  }

  private static boolean has(Yaml.Mapping schedule, String flag, boolean value) {
    return values(schedule, flag)
        .map(ValueReader::flag)
        .anyMatch(new Decoded.Accepted<>(value)::equals);
  }

  private static Stream<String> values(Yaml.Mapping schedule, String key) {
    return schedule.entries().stream()
        .filter(entry -> entry.key().equals(key))
        .map(entry ->
            entry.value() instanceof Yaml.Scalar one ? one.text() : toFlowStyle(entry.value()));
  }

  /**
   * Reports an error if removing the lines with newer keys would change or break the rest of a
   * valid configuration.
   */
  public static void check(String file, String yaml, Faults faults) {
    Faults restFaults = new Faults();
    List<String> rest =
        entries(split(yaml).baseLines(), restFaults).stream().map(Yaml.Entry::key).toList();
    Stream<String> all = entries(yaml, restFaults).stream().map(Yaml.Entry::key);
    if (!restFaults.isEmpty()
        || !rest.equals(all.filter(key -> !NEWER_TOP_LEVEL_KEYS.contains(key)).toList())) {
      faults.add(
          Origin.file(file),
          "scripts and schedules are sent separately; start each of these keys on its own"
              + " line, and do not use their anchors elsewhere");
    }
  }

  static List<Yaml.Entry> entries(String yaml, Faults faults) {
    return YamlReader.read("", yaml, faults).map(Yaml.Mapping::entries).orElse(List.of());
  }
}
