package io.echofield.swarmkit.feature.schedules;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.store.state.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Stores the state of a machine's schedules as one JSON object, which is replaced atomically. */
final class ScheduleFile implements Scheduler.Store {
  private static final int BYTES_MAX = 1 << 20;

  private final SavedFile file;

  ScheduleFile(Path dataDir) {
    this.file = SavedFile.at(dataDir.resolve("schedules.json"), BYTES_MAX);
  }

  /**
   * Returns an empty state if the file is missing or damaged. All schedules are then new, so at
   * most a missed run is lost.
   */
  @Override
  public Map<?, ?> read() {
    return file.readText(JSON.std::mapFrom).orElse(Map.of());
  }

  @Override
  public void write(Map<String, Object> state) throws IOException {
    file.write(SavedFile.json(state));
  }

  static Map<?, ?> asMap(Object stored) {
    return stored instanceof Map<?, ?> map ? map : Map.of();
  }

  static long asLong(Object stored, long defaultValue) {
    return stored instanceof Number number ? number.longValue() : defaultValue;
  }
}
