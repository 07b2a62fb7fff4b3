package io.echofield.swarmkit.check.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.store.state.SavedFile;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Remembers across restarts that a sensor is down. Otherwise each start would end its alert until
 * it is overdue again. The file exists only while the sensor is down, and applies only to the same
 * settings. Thread-safe.
 */
final class SensorDownFile {
  private static final int BYTES_MAX = 8_192;

  private final SavedFile file;
  private final String content;

  /** Empty until the file has been read. */
  @GuardedBy("this")
  private Optional<Boolean> down = Optional.empty();

  SensorDownFile(Path dataFolder, String name, MqttSensor sensor) {
    this.file =
        SavedFile.at(
            dataFolder.resolve("sensors").resolve(name + ".down"),
            BYTES_MAX,
            SavedFile.Trait.CREATES_FOLDER,
            SavedFile.Trait.NOT_PRIVATE);
    this.content =
        new MqttSensor(sensor.source(), sensor.withinMillis(), SensorLimits.NONE, Optional.empty())
            .text();
  }

  synchronized boolean isDown() {
    boolean isDown = down.orElseGet(this::load);
    down = Optional.of(isDown);
    return isDown;
  }

  private boolean load() {
    boolean hasSameSettings = file.readText(content::equals).orElse(false);
    if (!hasSameSettings && !file.isEmpty()) {
      file.delete();
    }
    return hasSameSettings;
  }

  synchronized void set(boolean isDownNow) {
    if (isDownNow == isDown()) {
      return;
    }
    down = Optional.of(isDownNow);
    if (isDownNow) {
      file.save(content);
    } else {
      file.delete();
    }
  }
}
