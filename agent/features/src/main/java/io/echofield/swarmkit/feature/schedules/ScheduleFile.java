package io.echofield.swarmkit.feature.schedules;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the state of a machine's schedules as one JSON object, which is replaced atomically. */
final class ScheduleFile implements Scheduler.Store {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleFile.class);
  private static final int BYTES_MAX = 1 << 20;

  private final Path file;

  ScheduleFile(Path dataDir) {
    this.file = dataDir.resolve("schedules.json");
  }

  /**
   * Returns an empty state if the file is missing or damaged. All schedules are then new, so at
   * most a missed run is lost.
   */
  @Override
  public Map<?, ?> read() {
    try {
      return asMap(JSON.std.anyFrom(PrivateText.read(file, BYTES_MAX)));
    } catch (NoSuchFileException e) {
      return Map.of();
    } catch (IOException e) {
      LOG.warn("schedules=not-read file={} reason=\"{}\"", file, FileErrors.of(e));
      return Map.of();
    }
  }

  @Override
  public void write(Map<String, Object> state) throws IOException {
    PrivateText.write(file, JSON.std.asString(state));
  }

  static Map<?, ?> asMap(Object stored) {
    return stored instanceof Map<?, ?> map ? map : Map.of();
  }

  static long asLong(Object stored, long defaultValue) {
    return stored instanceof Number number ? number.longValue() : defaultValue;
  }
}
