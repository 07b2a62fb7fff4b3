package io.echofield.swarmkit.check.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.store.state.SavedFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Remembers across restarts what a sensor last said, because it may not say it again. The file
 * applies only to the same topic and field. Not thread-safe.
 */
final class SensorMessageFile {
  /** Minimum pause between writes that change only the value, to reduce wear on SD cards. */
  static final long WRITE_INTERVAL_MILLIS = 300_000;

  private static final int BYTES_MAX = 16_384;

  private final SavedFile file;
  private final MqttSensor sensor;
  private final LongSupplier clock;

  private Optional<Rated> latest;
  private long nextWriteMono = Long.MIN_VALUE;

  /** A message, and the limits that its value has crossed. */
  record Rated(Decoded<Long> message, List<SensorLimits.Threshold> crossed) {
    private boolean isUnreadable() {
      return message instanceof Decoded.Rejected<Long>;
    }

    private boolean hasStateOf(Rated other) {
      return isUnreadable() == other.isUnreadable() && crossed.equals(other.crossed);
    }
  }

  SensorMessageFile(Path dataFolder, String name, MqttSensor sensor, LongSupplier clock) {
    this.file =
        SavedFile.at(
            dataFolder.resolve("sensors").resolve(name + ".last"),
            BYTES_MAX,
            SavedFile.Trait.CREATES_FOLDER,
            SavedFile.Trait.NOT_PRIVATE);
    this.sensor = sensor;
    this.clock = clock;
    this.latest = file.readText(this::parse).flatMap(rated -> rated);
  }

  /** The lines are the source, the crossed limits, the value, and why there is no value. */
  private Optional<Rated> parse(String text) {
    String[] lines = text.split("\n", 4);
    if (!lines[0].equals(sensor.source().text())) {
      return Optional.empty();
    }
    List<String> crossed = List.of(lines[1].split(",", -1));
    return Optional.of(
        new Rated(
            lines[2].isEmpty()
                ? new Decoded.Rejected<>(lines[3])
                : new Decoded.Accepted<>(Long.parseLong(lines[2])),
            sensor.limits().thresholds().stream()
                .filter(limit -> crossed.contains(limit.text()))
                .toList()));
  }

  private String format(Rated rated) {
    return String.join(
        "\n",
        sensor.source().text(),
        rated.crossed().stream().map(SensorLimits.Threshold::text).collect(Collectors.joining(",")),
        rated.message().<String>fold(milli -> milli + "\n", reason -> "\n" + reason));
  }

  Optional<Rated> get() {
    return latest;
  }

  /** Replaces the message. A new state is written immediately. */
  void set(Optional<Rated> rated) {
    if (rated.isEmpty() || latest.filter(rated.get()::hasStateOf).isEmpty()) {
      nextWriteMono = Long.MIN_VALUE;
    }
    boolean hasChanged = !rated.equals(latest);
    latest = rated;
    if (clock.getAsLong() >= nextWriteMono && flush() && hasChanged) {
      nextWriteMono = clock.getAsLong() + WRITE_INTERVAL_MILLIS;
    }
  }

  /** Writes the message unless the file has it, and returns whether that succeeded. */
  @CanIgnoreReturnValue
  boolean flush() {
    if (latest.isPresent()) {
      return file.save(format(latest.get()));
    }
    if (!file.isEmpty()) {
      file.delete();
    }
    return file.isEmpty();
  }
}
