package io.echofield.swarmkit.feature.events;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.problem.FleetHistory.SavedState;
import io.echofield.swarmkit.api.problem.FleetHistory.StatePeriod;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.FailureDates;
import io.echofield.swarmkit.store.state.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Stores when each machine and link entered its state, each machine's last link, and the {@link
 * FailureDates}, in a JSON file that is replaced atomically. The node also works without the file.
 * Not thread-safe.
 */
public final class CausesFile {

  /** Maximum file size: twice what the maximum number of peers needs. */
  private static final int BYTES_MAX = 4 << 20;

  private final SavedFile file;

  public CausesFile(Path file) {
    this.file = SavedFile.at(file, BYTES_MAX, SavedFile.Trait.CACHE);
  }

  /** Returns the stored data, which is empty if the file is missing or damaged. */
  public SavedState read() {
    return file.readText(CausesFile::parse)
        .orElseGet(() -> new SavedState(new TreeMap<>(), new TreeMap<>(), Optional.empty()));
  }

  private static SavedState parse(String text) throws IOException {
    Map<String, Object> document = JSON.std.mapFrom(text);
    SavedState saved =
        new SavedState(
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.ofNullable((List<?>) document.get("failures")).map(CausesFile::parseFailures));
    ((Map<?, ?>) document.get("states"))
        .forEach(
            (key, spell) -> saved.periods().put((String) key, parseStatePeriod((List<?>) spell)));
    ((Map<?, ?>) document.get("last_links"))
        .forEach((key, link) ->
            saved
                .lastLinks()
                .put(new Author(Bytes.ofHex((String) key)), new LinkName((String) link)));
    return saved;
  }

  private static StatePeriod parseStatePeriod(List<?> parts) {
    return new StatePeriod(parts.get(0).toString(), number(parts.get(1)), (Boolean) parts.get(2));
  }

  private static FailureDates.Saved parseFailures(List<?> parts) {
    SortedMap<TaskKey, Long> dates = new TreeMap<>();
    ((Map<?, ?>) parts.get(3))
        .forEach(
            (key, millis) -> dates.put(new TaskKey(Bytes.ofHex((String) key)), number(millis)));
    return new FailureDates.Saved(
        number(parts.get(0)), number(parts.get(1)), number(parts.get(2)), dates);
  }

  private static long number(Object value) {
    return ((Number) value).longValue();
  }

  private static List<Object> failures(FailureDates.Saved saved) {
    Map<String, Long> dates = new TreeMap<>();
    saved.millisByTask().forEach((task, millis) -> dates.put(task.bytes().hex(), millis));
    return List.of(saved.epoch(), saved.epochSinceMillis(), saved.arrival(), dates);
  }

  void write(SavedState saved) {
    Map<String, Object> states = new TreeMap<>();
    saved
        .periods()
        .forEach((key, one) ->
            states.put(key, List.of(one.state(), one.sinceMillis(), one.startObserved())));
    Map<String, Object> links = new TreeMap<>();
    saved.lastLinks().forEach((machine, link) -> links.put(machine.toString(), link.text()));
    Map<String, Object> document = new TreeMap<>(Map.of("states", states, "last_links", links));
    saved.failures().ifPresent(dates -> document.put("failures", failures(dates)));
    file.save(SavedFile.json(document));
  }
}
