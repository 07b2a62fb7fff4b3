package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.Row;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects what one {@code config.share} takes away from its machines. Not thread-safe. */
final class ReplacedSettings {
  private final NodeConfiguration configuration;
  private final Set<List<String>> comparedTexts = new HashSet<>();
  private final Set<String> otherFiles = new TreeSet<>();
  private final Map<String, Set<String>> removedByKind = new TreeMap<>();

  ReplacedSettings(NodeConfiguration configuration) {
    this.configuration = configuration;
  }

  /** Records that one file replaces another. */
  void add(String oldFile, String oldYaml, String newFile, String newYaml) {
    if (!oldFile.equals(newFile)) {
      otherFiles.add(oldFile);
    }
    if (comparedTexts.add(List.of(oldYaml, newYaml))) {
      Map<String, List<String>> kept = configuration.namesByKind(newYaml);
      configuration
          .namesByKind(oldYaml)
          .forEach((kind, names) ->
              names.stream()
                  .filter(name -> !kept.get(kind).contains(name))
                  .forEach(name ->
                      removedByKind.computeIfAbsent(kind, any -> new LinkedHashSet<>()).add(name)));
    }
  }

  /** Adds the fields {@code replaces_files} and {@code removed} to an answer. */
  void addTo(Map<String, Object> document) {
    Row removed = new Row();
    removedByKind.forEach((kind, names) -> removed.put(kind, List.copyOf(names)));
    document.put("replaces_files", List.copyOf(otherFiles));
    document.put("removed", removed);
  }
}
