package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Measures the hottest thermal zone or hardware monitor: {@code temp_c}. Returns no reading on a
 * machine without a thermometer, such as most virtual machines.
 */
public final class TemperatureCheck implements DetailedCheck {
  /**
   * Lower end of the plausible temperature range. Values outside this range are ignored:
   * unconnected sensors show zero Kelvin, -127, 125, 127 or 255 degrees, and no board works at such
   * temperatures.
   */
  private static final long LOWEST_MILLI = -60_000;

  private static final long HIGHEST_MILLI = 124_999;

  private final Path sys;
  private final List<String> ignoredSensors;
  private final Hysteresis hysteresis;

  /**
   * Creates the check; {@code ignoredSensors} lists sensors to skip, by any of their {@link
   * Sensor#names}.
   */
  public TemperatureCheck(Path sys, Limit limit, List<String> ignoredSensors) {
    this.sys = sys;
    this.ignoredSensors = List.copyOf(ignoredSensors);
    this.hysteresis = Hysteresis.high(limit);
  }

  @Override
  public Findings look(long deadlineNanos) {
    Optional<Sensor> hottest = Optional.empty();
    long highest = 0;
    for (Sensor sensor : sensors(sys)) {
      if (System.nanoTime() - deadlineNanos > 0) {
        // A sensor on a slow bus took too long: use the values read so far.
        break;
      }
      OptionalLong milli = KernelFiles.readLong(sensor.valueFile());
      if (milli.isPresent()
          && milli.getAsLong() >= LOWEST_MILLI
          && milli.getAsLong() <= HIGHEST_MILLI
          && (hottest.isEmpty() || isHotter(milli.getAsLong(), highest))
          && (ignoredSensors.isEmpty()
              || sensor.names().stream().noneMatch(ignoredSensors::contains))) {
        hottest = Optional.of(sensor);
        highest = milli.getAsLong();
      }
    }
    if (hottest.isEmpty()) {
      return Findings.of(List.of());
    }
    Reading reading = new Reading("temp_c", highest, hysteresis.classify(highest));
    SortedMap<String, String> reasons = new TreeMap<>();
    if (reading.state() != HealthState.OK) {
      reasons.put(reading.name(), "sensor " + hottest.get().names().getFirst());
    }
    return new Findings(List.of(reading), List.of(), reasons);
  }

  /**
   * Whether a value replaces the highest so far. Any value replaces exactly zero, which a dead
   * sensor reports.
   */
  private static boolean isHotter(long milli, long highest) {
    return highest == 0 || (milli != 0 && milli > highest);
  }

  /** Returns every name by which a sensor of this machine can be ignored. */
  public static SortedSet<String> sensorNames(Path sys) {
    SortedSet<String> names = new TreeSet<>();
    sensors(sys).forEach(sensor -> names.addAll(sensor.names()));
    return names;
  }

  private static List<Sensor> sensors(Path sys) {
    Path thermal = sys.resolve("class").resolve("thermal");
    Path hwmon = sys.resolve("class").resolve("hwmon");
    List<Sensor> sensors = new ArrayList<>();
    for (Path zone : KernelFiles.list(thermal, "thermal_zone*")) {
      sensors.add(new Sensor(zone.resolve("temp"), zone.resolve("type")));
    }
    for (Path monitor : KernelFiles.list(hwmon, "hwmon*")) {
      for (Path input : KernelFiles.list(monitor, "temp*_input")) {
        sensors.add(new Sensor(input, monitor.resolve("name")));
      }
    }
    return sensors;
  }

  /**
   * A temperature sensor.
   *
   * @param typeFile file that contains the name of the chip or of what it measures
   */
  private record Sensor(Path valueFile, Path typeFile) {
    /**
     * Returns the sensor's names: its type ({@code cpu-thermal}, {@code nvme}), its label, and the
     * name of its folder ({@code thermal_zone1}). The best name is first.
     */
    List<String> names() {
      String file = valueFile.getFileName().toString();
      List<String> names = new ArrayList<>();
      KernelFiles.readText(typeFile)
          .map(String::strip)
          .filter(name -> !name.isEmpty())
          .ifPresent(names::add);
      if (file.endsWith("_input")) {
        String label = file.substring(0, file.length() - "input".length()) + "label";
        KernelFiles.readText(valueFile.resolveSibling(label))
            .map(String::strip)
            .ifPresent(names::add);
      }
      names.add(typeFile.getParent().getFileName().toString());
      return names;
    }
  }
}
