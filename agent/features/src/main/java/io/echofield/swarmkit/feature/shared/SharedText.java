package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.Arguments;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings that an operator has shared.
 *
 * @param id the key of the task that announces these settings
 * @param label {@code NAME=VALUE} of the target machines; empty for all
 * @param by name of the operator
 * @param yaml as the operator wrote it, but with {@link NodeConfiguration#maskedKeys} as comments
 * @param scripts see {@link SharedContent#scripts}
 */
public record SharedText(
    String id,
    long number,
    String label,
    String by,
    String yaml,
    SortedMap<String, String> scripts) {
  /** Maximum size of the YAML. */
  public static final int BYTES_MAX = 32_768;

  public SharedText {
    scripts = Collections.unmodifiableSortedMap(new TreeMap<>(scripts));
  }

  /** Returns the name that replaces a file name in error locations. */
  public String source() {
    return "settings " + number + " (" + by + ")";
  }

  public Map<String, Object> document() {
    return new TreeMap<>(
        Map.of(
            "id", id, "number", number, "label", label, "by", by, "yaml", yaml, "scripts",
            scripts));
  }

  /**
   * Reads a list of {@link #document}s; null is treated as an empty list.
   *
   * @throws IllegalArgumentException if a field is missing
   */
  public static List<SharedText> of(Object documents) {
    List<SharedText> texts = new ArrayList<>();
    for (Object each : documents instanceof List<?> list ? list : List.of()) {
      Map<String, Object> named = new TreeMap<>();
      if (each instanceof Map<?, ?> map) {
        map.forEach((name, value) -> named.put(String.valueOf(name), value));
      }
      Arguments fields = new Arguments(named);
      texts.add(
          new SharedText(
              fields.text("id"),
              fields.number("number", 0, 0, Long.MAX_VALUE),
              fields.text("label"),
              fields.text("by"),
              fields.text("yaml"),
              fields.stringMap("scripts")));
    }
    return texts;
  }
}
