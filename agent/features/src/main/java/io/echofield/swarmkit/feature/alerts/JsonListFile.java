package io.echofield.swarmkit.feature.alerts;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.store.state.SavedFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A JSON list in a private file, because destination addresses are secrets. Thread-safe. */
final class JsonListFile {
  private static final int BYTES_MAX = 4 << 20;

  private final SavedFile file;

  JsonListFile(Path path) {
    this.file = SavedFile.at(path, BYTES_MAX, SavedFile.Trait.CREATES_FOLDER);
  }

  List<Map<?, ?>> read() {
    List<Map<?, ?>> rows = new ArrayList<>();
    for (Object row : file.readText(JSON.std::listFrom).orElse(List.of())) {
      if (row instanceof Map<?, ?> map) {
        rows.add(map);
      }
    }
    return rows;
  }

  /** Saves the list if possible. An empty one creates no file. */
  void write(List<Map<String, Object>> rows) {
    if (!rows.isEmpty() || !file.isEmpty()) {
      file.save(SavedFile.json(rows));
    }
  }
}
