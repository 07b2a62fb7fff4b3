package io.echofield.swarmkit.feature.homeassistant;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rules of Home Assistant for a device's discovery message, from its source (schemas.py,
 * discovery.py, sensor.py and binary_sensor.py of the MQTT integration, sensor/const.py).
 */
final class DiscoverySchema {
  /** {@code TOPIC_MATCHER}, behind the discovery prefix. */
  private static final String TOPIC = "[a-z/]+/device/([a-zA-Z0-9_-]+/)?[a-zA-Z0-9_-]+/config";

  /** {@code DEVICE_DISCOVERY_SCHEMA}, which takes no other keys. */
  private static final Set<String> KEYS =
      Set.of(
          "availability",
          "availability_mode",
          "availability_template",
          "availability_topic",
          "payload_available",
          "payload_not_available",
          "device",
          "components",
          "origin",
          "state_topic",
          "command_topic",
          "qos",
          "encoding");

  /** {@code MQTT_ENTITY_DEVICE_INFO_SCHEMA}; of all keys that are used here the value is a text. */
  private static final Set<String> DEVICE_KEYS =
      Set.of(
          "identifiers",
          "connections",
          "manufacturer",
          "model",
          "model_id",
          "name",
          "hw_version",
          "serial_number",
          "sw_version",
          "via_device",
          "suggested_area",
          "configuration_url");

  private static final Set<String> ORIGIN_KEYS = Set.of("name", "sw_version", "support_url");

  /** {@code MQTT_ENTITY_COMMON_SCHEMA} and {@code MQTT_RO_SCHEMA}. */
  private static final Set<String> ENTITY_KEYS =
      Set.of(
          "platform",
          "name",
          "unique_id",
          "device_class",
          "value_template",
          "state_topic",
          "expire_after",
          "force_update",
          "availability_topic",
          "availability_template",
          "enabled_by_default",
          "entity_category",
          "icon");

  private static final Map<String, Set<String>> PLATFORM_KEYS =
      Map.of(
          "sensor", Set.of("options", "state_class", "unit_of_measurement"),
          "binary_sensor", Set.of("payload_on", "payload_off", "off_delay"));

  /** {@code DEVICE_CLASS_UNITS}; {@code enum} has none. */
  private static final Map<String, Set<String>> UNITS =
      Map.of(
          "enum", Set.of(""),
          "battery", Set.of("%"),
          "temperature", Set.of("°C", "°F", "K"),
          "duration", Set.of("d", "h", "min", "s", "ms"),
          "data_size", Set.of("B", "kB", "MB", "GB", "KiB", "MiB", "GiB"));

  private static final Set<String> BINARY_CLASSES = Set.of("connectivity", "problem");
  private static final Set<String> STATE_CLASSES =
      Set.of("measurement", "total", "total_increasing");

  private DiscoverySchema() {}

  /** Checks a message and returns it. */
  @SuppressWarnings("unchecked")
  static Map<String, Object> accepts(String topic, Bytes payload) throws IOException {
    assertThat(topic).matches(TOPIC);
    Map<String, Object> document = JSON.std.mapFrom(payload.toArray());
    assertThat(document).containsKeys("device", "components", "origin");
    assertThat(KEYS).containsAll(document.keySet());
    Map<String, Object> device = (Map<String, Object>) document.get("device");
    assertThat(DEVICE_KEYS).containsAll(device.keySet());
    assertThat((List<String>) device.get("identifiers")).isNotEmpty();
    Map<String, Object> origin = (Map<String, Object>) document.get("origin");
    assertThat(origin).containsKey("name");
    assertThat(ORIGIN_KEYS).containsAll(origin.keySet());
    Map<String, Map<String, Object>> components =
        (Map<String, Map<String, Object>>) document.get("components");
    Set<Object> ids = new TreeSet<>();
    components.forEach((name, component) -> {
      component(name, component);
      if (component.size() > 1) {
        assertThat(component).as(name).containsKey("unique_id");
        assertThat(ids.add(component.get("unique_id"))).as(name).isTrue();
      }
    });
    return document;
  }

  private static void component(String name, Map<String, Object> component) {
    Object platform = component.get("platform");
    assertThat(PLATFORM_KEYS).as(name).containsKey(String.valueOf(platform));
    // The name of a component stands between blanks in the id that is made of it.
    assertThat(name).doesNotContain(" ");
    for (String key : component.keySet()) {
      assertThat(ENTITY_KEYS.contains(key) || PLATFORM_KEYS.get(platform).contains(key))
          .as(name + "." + key)
          .isTrue();
    }
    Object deviceClass = component.get("device_class");
    if (platform.equals("binary_sensor")) {
      assertThat(BINARY_CLASSES).as(name).contains(String.valueOf(deviceClass));
      return;
    }
    String unit = String.valueOf(component.getOrDefault("unit_of_measurement", ""));
    if (deviceClass != null) {
      assertThat(UNITS.getOrDefault(deviceClass, Set.of())).as(name).contains(unit);
    }
    if (component.containsKey("options")) {
      assertThat(deviceClass).as(name).isEqualTo("enum");
      assertThat(component).as(name).doesNotContainKeys("state_class", "unit_of_measurement");
    }
    if (component.containsKey("state_class")) {
      assertThat(STATE_CLASSES).as(name).contains(String.valueOf(component.get("state_class")));
    }
  }
}
