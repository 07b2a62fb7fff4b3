package io.echofield.swarmkit.feature.shared;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.store.state.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored known-good shared settings, with which a node starts. New settings are stored only
 * after their trial, so a node that dies during a trial starts with the old ones.
 *
 * @param unfinishedTrials the number of unfinished trials, by settings ID
 */
public record SharedFile(List<SharedText> texts, SortedMap<String, Integer> unfinishedTrials) {

  /**
   * Maximum file size: the settings for all machines and for 17 labels, with every character
   * escaped.
   */
  private static final int BYTES_MAX =
      18 * 7 * (SharedText.BYTES_MAX + SharedContent.SCRIPTS_BYTES_MAX);

  public SharedFile {
    texts = List.copyOf(texts);
    unfinishedTrials = Collections.unmodifiableSortedMap(new TreeMap<>(unfinishedTrials));
  }

  /** Returns the file in a data folder; it may be removed while the node does not run. */
  public static Path pathIn(Path dataDir) {
    return dataDir.resolve("shared-settings.json");
  }

  /**
   * Reads the file. A missing or damaged file is treated as empty, and the node recovers the
   * settings from its ledger.
   */
  public static SharedFile read(Path dataDir) {
    return SavedFile.at(pathIn(dataDir), BYTES_MAX)
        .readText(SharedFile::parse)
        .orElseGet(() -> new SharedFile(List.of(), new TreeMap<>()));
  }

  private static SharedFile parse(String text) throws IOException {
    Map<String, Object> content = JSON.std.mapFrom(text);
    SortedMap<String, Integer> unfinishedTrials = new TreeMap<>();
    new Arguments(content)
        .stringMap("tries")
        .forEach((id, count) -> unfinishedTrials.put(id, Integer.valueOf(count)));
    return new SharedFile(SharedText.of(content.get("texts")), unfinishedTrials);
  }

  /** Writes the file, blocking until it is durable. */
  void write(Path dataDir) throws IOException {
    List<Map<String, Object>> documents = texts.stream().map(SharedText::document).toList();
    SavedFile.at(pathIn(dataDir), BYTES_MAX)
        .write(SavedFile.json(Map.of("texts", documents, "tries", unfinishedTrials)));
  }
}
