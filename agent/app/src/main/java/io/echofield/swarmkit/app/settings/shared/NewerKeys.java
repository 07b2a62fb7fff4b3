package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.app.settings.yaml.YamlReader;
import io.echofield.swarmkit.feature.shared.SplitText;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Separates {@code scripts} and {@code schedules} from the rest of a shared configuration, because
 * they travel in a text of their own; see {@link SplitText}.
 */
public final class NewerKeys {
  private static final List<String> NEWER_TOP_LEVEL_KEYS = List.of(ScriptList.KEY, "schedules");

  private NewerKeys() {}

  /** Splits a YAML text. Each line belongs to the nearest key that starts on or above it. */
  public static SplitText split(String yaml) {
    NavigableMap<Integer, String> keys = new TreeMap<>(Map.of(0, ""));
    entries(yaml, new Faults()).forEach(entry -> keys.put(entry.at().line(), entry.key()));
    return SplitText.of(
        yaml, line -> NEWER_TOP_LEVEL_KEYS.contains(keys.floorEntry(line).getValue()));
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
