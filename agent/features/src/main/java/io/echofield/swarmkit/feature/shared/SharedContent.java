package io.echofield.swarmkit.feature.shared;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A file to share, with the scripts that it names.
 *
 * @param scripts the script texts, by action name
 */
public record SharedContent(String yaml, SortedMap<String, String> scripts) {
  /** Maximum total size of the scripts. */
  public static final int SCRIPTS_BYTES_MAX = 60_000;

  static final SharedContent NONE = new SharedContent("", new TreeMap<>());

  /** Separates script names and texts. A script never contains a zero byte. */
  private static final String SEPARATOR = "\0";

  public SharedContent {
    scripts = Collections.unmodifiableSortedMap(new TreeMap<>(scripts));
  }

  /** Encodes the scripts as one string for transfer; empty if there are none. */
  String packedScripts() {
    return scripts.entrySet().stream()
        .map(script -> script.getKey() + SEPARATOR + script.getValue())
        .collect(Collectors.joining(SEPARATOR));
  }

  /** Reads {@link #packedScripts}. */
  static SharedContent of(String yaml, String packedScripts) {
    List<String> pieces = List.of(packedScripts.split(SEPARATOR, -1));
    SortedMap<String, String> scripts = new TreeMap<>();
    for (int i = 0; i + 1 < pieces.size(); i += 2) {
      scripts.put(pieces.get(i), pieces.get(i + 1));
    }
    return new SharedContent(yaml, scripts);
  }
}
