package io.echofield.swarmkit.check.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers across restarts that a sensor is down. Otherwise each start would end its alert until
 * it is overdue again. The file exists only while the sensor is down, and applies only to the same
 * settings. Thread-safe.
 */
final class SensorDownFile {
  private static final Logger LOG = LoggerFactory.getLogger(SensorDownFile.class);
  private static final int BYTES_MAX = 8_192;

  private final Path file;
  private final String content;

  /** Empty until the file has been read. */
  @GuardedBy("this")
  private Optional<Boolean> down = Optional.empty();

  SensorDownFile(Path dataFolder, String name, MqttSensor sensor) {
    this.file = dataFolder.resolve("sensors").resolve(name + ".down");
    this.content = new MqttSensor(sensor.source(), sensor.withinMillis(), SensorLimits.NONE).text();
  }

  synchronized boolean isDown() {
    boolean isDown = down.orElseGet(this::load);
    down = Optional.of(isDown);
    return isDown;
  }

  private boolean load() {
    try {
      boolean hasSameSettings = FileText.read(file, BYTES_MAX).equals(content);
      if (!hasSameSettings) {
        Files.delete(file);
      }
      return hasSameSettings;
    } catch (IOException e) {
      return false; // Usually there is no file.
    }
  }

  synchronized void set(boolean isDownNow) {
    if (isDownNow == isDown()) {
      return;
    }
    down = Optional.of(isDownNow);
    try {
      if (isDownNow) {
        AtomicFile.createFolders(file.getParent());
        AtomicFile.write(
            file.resolveSibling(file.getFileName() + ".new"),
            file,
            content.getBytes(StandardCharsets.UTF_8));
      } else {
        boolean unused = AtomicFile.delete(file);
      }
    } catch (IOException e) {
      LOG.warn("sensor file={} state=unsaved reason=\"{}\"", file, FileErrors.of(e));
    }
  }
}
