package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Reading;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The main readings of a machine, as shown in lists of machines.
 *
 * @param readings the values by name; {@code disk_pct} is that of the fullest disk, and {@code
 *     services} and {@code services_down} are counts
 * @param unwell the states of all readings of the report that are not ok, by name
 * @param named the further values that the machine's owner has chosen; absent if there are none
 * @param units the units of the named values whose names do not give them
 */
public record KeyReadings(
    Map<String, Double> readings,
    Map<String, String> unwell,
    Optional<Map<String, Double>> named,
    Optional<Map<String, String>> units)
    implements Inlined {
  private static final Set<String> PASS_THROUGH_READINGS =
      Set.of("load1", "cpu_pct", "mem_pct", "temp_c", "battery_pct");
  private static final Set<String> NON_SERVICE_READINGS = Set.of("links_up", "charger_up");

  static KeyReadings of(HealthReport report) {
    KeyReadings key =
        new KeyReadings(new TreeMap<>(), new TreeMap<>(), namedValues(report), units(report));
    for (Reading reading : report.readings()) {
      String name = reading.name();
      if (PASS_THROUGH_READINGS.contains(name)) {
        key.readings.put(name, reading.milli() / 1_000.0);
      } else if (name.endsWith("_free_pct") && !name.endsWith("_inodes_free_pct")) {
        key.readings.merge("disk_pct", (100_000 - reading.milli()) / 1_000.0, Math::max);
      } else if (name.endsWith("_up")
          && !NON_SERVICE_READINGS.contains(name)
          && !isDisk(name, report)) {
        key.readings.merge("services", 1.0, Double::sum);
        key.readings.merge("services_down", reading.milli() > 0 ? 0.0 : 1.0, Double::sum);
      }
    }
    report.problems().forEach((name, state) -> key.unwell.put(name, state.word()));
    return key;
  }

  private static Optional<Map<String, Double>> namedValues(HealthReport report) {
    Map<String, Double> values = new TreeMap<>();
    report
        .namedReadings()
        .forEach(reading -> values.put(reading.name(), reading.milli() / 1_000.0));
    values.keySet().removeAll(PASS_THROUGH_READINGS);
    return values.isEmpty() ? Optional.empty() : Optional.of(values);
  }

  private static Optional<Map<String, String>> units(HealthReport report) {
    Map<String, String> units = new TreeMap<>();
    report
        .namedReadings()
        .forEach(reading -> reading.unit().ifPresent(unit -> units.put(reading.name(), unit)));
    return units.isEmpty() ? Optional.empty() : Optional.of(units);
  }

  private static boolean isDisk(String readingName, HealthReport report) {
    return report
        .reading(readingName.substring(0, readingName.lastIndexOf('_')) + "_free_pct")
        .isPresent();
  }
}
