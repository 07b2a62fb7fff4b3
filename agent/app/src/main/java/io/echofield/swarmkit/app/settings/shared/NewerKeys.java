package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.app.settings.yaml.YamlReader;
import io.echofield.swarmkit.feature.schedules.ScheduleReader;
import io.echofield.swarmkit.feature.shared.SplitText;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Separates the keys that release 05d015c2 does not know from the rest of a shared text. */
public final class NewerKeys {
  private static final List<String> KEYS = List.of(ScriptList.KEY, "schedules");

  /**
   * Release 3775dedd would refuse the whole text for it. Without it, the schedule waits for its
   * turn there.
   */
  private static final Pattern PARALLEL =
      Pattern.compile(
          "(?<=[\\s{,])[\"']?"
              + ScheduleReader.PARALLEL
              + "[\"']?\\s*:\\s*[\"']?(?i:true|false|yes|no|on|off)\\b[\"']? *,?");

  private NewerKeys() {}

  /** Splits a text. A line belongs to the last key that begins in it or above it. */
  public static SplitText split(String yaml) {
    NavigableMap<Integer, Boolean> beginnings = new TreeMap<>(Map.of(0, false));
    entries(yaml, new Faults())
        .forEach(entry -> beginnings.put(entry.at().line(), KEYS.contains(entry.key())));
    return SplitText.of(yaml, line -> beginnings.floorEntry(line).getValue()).hiding(PARALLEL);
  }

  /** Adds a fault if the rest of a valid text is not the same without these lines. */
  public static void check(String file, String yaml, Faults faults) {
    Faults ofRest = new Faults();
    List<String> rest = entries(split(yaml).known(), ofRest).stream().map(Yaml.Entry::key).toList();
    Stream<String> all = entries(yaml, ofRest).stream().map(Yaml.Entry::key);
    if (!ofRest.isEmpty() || !rest.equals(all.filter(key -> !KEYS.contains(key)).toList())) {
      faults.add(
          Origin.file(file),
          "scripts and schedules travel apart from the rest; begin a line with each of these keys, and use no anchor of theirs elsewhere");
    }
  }

  static List<Yaml.Entry> entries(String yaml, Faults faults) {
    return YamlReader.read("", yaml, faults).map(Yaml.Mapping::entries).orElse(List.of());
  }
}
