package io.echofield.swarmkit.feature.homeassistant;

import io.echofield.swarmkit.api.Row;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Describes how Home Assistant shows a reading, from its name and unit. Has no side effects. */
final class ReadingSensor {
  private static final String UP_SUFFIX = "_up";

  /**
   * The reading that counts the links that are up. All other readings that end in {@code _up} are
   * boolean.
   */
  private static final String LINKS_UP = "links_up";

  static final String UNIT = "unit_of_measurement";
  private static final String DEVICE_CLASS = "device_class";
  private static final String PERCENT = "%";

  private static final Map<String, String> DISPLAY_NAMES =
      Map.of(
          "disk_pct", "Disk used",
          "disk_free_pct", "Disk free",
          "disk_free_mb", "Disk space free",
          "mem_pct", "Memory used",
          "cpu_pct", "CPU used",
          "swap_pct", "Swap used",
          "load1", "Load",
          "temp_c", "Temperature",
          "battery_pct", "Battery");

  /** A reading-name suffix with its unit and device class, which may be empty. */
  private record Unit(String suffix, String text, String deviceClass) {}

  private static final List<Unit> UNITS =
      List.of(
          new Unit("battery_pct", PERCENT, "battery"),
          new Unit("_pct", PERCENT, ""),
          new Unit("temp_c", "°C", "temperature"),
          new Unit("_c", "°C", "temperature"),
          new Unit("_mb", "MB", "data_size"),
          new Unit("_ms", "ms", "duration"),
          new Unit("_s", "s", "duration"),
          new Unit("_min", "min", "duration"));

  private ReadingSensor() {}

  /** Returns the unit that the end of a name implies; empty if there is none. */
  static String impliedUnit(String reading) {
    return unitsOf(reading).map(Unit::text).findFirst().orElse("");
  }

  private static Stream<Unit> unitsOf(String reading) {
    return UNITS.stream().filter(unit -> reading.endsWith(unit.suffix()));
  }

  /** Returns the discovery component for a reading, without the fields common to all components. */
  static Map<String, Object> of(String reading, String unit) {
    Row sensor = new Row();
    if (reading.endsWith(UP_SUFFIX) && !reading.equals(LINKS_UP)) {
      sensor.put("platform", "binary_sensor");
      sensor.put("name", displayName(reading.substring(0, reading.length() - UP_SUFFIX.length())));
      sensor.put(DEVICE_CLASS, "problem");
      sensor.put("payload_on", "0");
      sensor.put("payload_off", "1");
    } else {
      sensor.put("platform", "sensor");
      sensor.put("name", DISPLAY_NAMES.getOrDefault(reading, displayName(reading)));
      sensor.put("state_class", "measurement");
      sensor
          .withNonEmpty(UNIT, unit)
          .withNonEmpty(
              DEVICE_CLASS,
              unitsOf(reading)
                  .filter(implied -> implied.text().equals(unit))
                  .map(Unit::deviceClass)
                  .findFirst()
                  .orElse(""));
    }
    // Home Assistant shows None as unknown. Without it, the last value would stay for ever.
    sensor.put("value_template", "{{ value_json." + reading + " | default('None') }}");
    return sensor;
  }

  private static String displayName(String name) {
    String words = name.replace('_', ' ');
    return Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }
}
