package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.core.alert.Kind;
import io.echofield.swarmkit.core.alert.PendingIncident;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Stores the incidents that could not be reported yet. Not thread-safe. */
final class PendingIncidentsFile {
  private final JsonListFile file;

  PendingIncidentsFile(Path folder) {
    this.file = new JsonListFile(folder.resolve("incidents.json"));
  }

  void write(Collection<PendingIncident> all) {
    file.write(all.stream().map(PendingIncidentsFile::toDocument).toList());
  }

  List<PendingIncident> read() {
    return file.read().stream().map(PendingIncidentsFile::read).flatMap(Optional::stream).toList();
  }

  /** Returns how many incidents are unreported. Thread-safe. */
  long unsentCount() {
    return read().stream().filter(each -> !each.sent()).count();
  }

  private static Map<String, Object> toDocument(PendingIncident each) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("number", each.number());
    document.put("kind", each.kind().name());
    document.put("link", each.subject());
    document.put("since", each.sinceMillis());
    document.put("noticed", each.noticedMillis());
    document.put("sent", each.sent());
    Map<String, Object> machines = new LinkedHashMap<>();
    each.machines().forEach((machine, back) -> machines.put(machine.toString(), back));
    document.put("machines", machines);
    return document;
  }

  /** Parses a stored incident; empty if the document is invalid. */
  private static Optional<PendingIncident> read(Map<?, ?> document) {
    try {
      SortedMap<Author, Long> machines = new TreeMap<>();
      ((Map<?, ?>) document.get("machines"))
          .forEach((machine, back) ->
              machines.put(new Author(Bytes.ofHex((String) machine)), ((Number) back).longValue()));
      return Optional.of(
              new PendingIncident(
                  (String) document.get("number"),
                  Kind.valueOf((String) document.get("kind")),
                  (String) document.get("link"),
                  ((Number) document.get("since")).longValue(),
                  ((Number) document.get("noticed")).longValue(),
                  machines,
                  Boolean.TRUE.equals(document.get("sent"))))
          .filter(each -> !each.machines().isEmpty() && each.number() != null);
    } catch (ClassCastException | IllegalArgumentException | NullPointerException e) {
      return Optional.empty();
    }
  }
}
