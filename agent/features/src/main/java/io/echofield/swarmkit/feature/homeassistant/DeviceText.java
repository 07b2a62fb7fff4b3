package io.echofield.swarmkit.feature.homeassistant;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Builds the discovery message of one node: a device of Home Assistant 2024.11 or newer, whose
 * components read the node's health topic. Equal arguments give equal bytes, so that several nodes
 * can publish it. Has no side effects.
 */
final class DeviceText {
  /** A component that every node has; no reading can have this name. */
  private static final String CONNECTED = "node-connected";

  private static final String PROBLEM = "node-problem";
  private static final String STATE = "state";
  private static final String SCORE = "score";

  static final String COMPONENTS = "components";
  static final String DEVICE = "device";
  static final String SERIAL_NUMBER = "serial_number";
  static final String PLATFORM = "platform";

  private static final String VALUE_TEMPLATE = "value_template";
  private static final String DEVICE_CLASS = "device_class";
  private static final String AVAILABILITY_TEMPLATE =
      "{{ 'offline' if value_json.state == 'offline' else 'online' }}";

  private DeviceText() {}

  /**
   * The data of a device.
   *
   * @param id a unique ID matching {@code [a-zA-Z0-9_-]+}
   * @param version the node's software version; empty if unknown
   * @param healthTopic the topic of its health document
   * @param readings whether the node still reports each reading, by name
   * @param units the unit of each reading, which may be empty
   * @param expireSeconds the time after which a value expires unless it is repeated
   */
  record Device(
      String id,
      String node,
      HomeDevices.Member member,
      String version,
      String healthTopic,
      SortedMap<String, Boolean> readings,
      Map<String, String> units,
      long expireSeconds) {}

  static Bytes of(Device device) {
    Row deviceInfo =
        new Row()
            .with("identifiers", List.of(device.id()))
            .with("name", device.node())
            .with("manufacturer", "EchoField")
            .with("model", "SwarmKit node")
            .with(SERIAL_NUMBER, device.member().key())
            .with(
                "configuration_url",
                Optional.of(device.member().page()).filter(DeviceText::hasHost))
            .withNonEmpty("sw_version", device.version());
    return of(deviceInfo, device.healthTopic(), components(device));
  }

  /** Returns the discovery message of any device whose components read one topic. */
  static Bytes of(
      Map<String, Object> deviceInfo, String stateTopic, Map<String, Object> components) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put(DEVICE, deviceInfo);
    document.put("origin", Map.of("name", "EchoField SwarmKit"));
    document.put("state_topic", stateTopic);
    document.put(COMPONENTS, components);
    return json(document);
  }

  static Bytes json(Map<String, Object> document) {
    try {
      return Bytes.copyOf(JSON.std.asString(document).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new IllegalStateException("cannot encode the message as JSON", e);
    }
  }

  /** Whether a URL has a host. Home Assistant rejects a device whose URL has none. */
  private static boolean hasHost(String page) {
    try {
      return new URI(page).getHost() != null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static Map<String, Object> components(Device device) {
    Map<String, Object> components = new LinkedHashMap<>();
    Map<String, Object> connected = binarySensor("Connected", "connectivity");
    connected.put(VALUE_TEMPLATE, "{{ 'OFF' if value_json.state == 'offline' else 'ON' }}");
    add(components, CONNECTED, connected, device);
    Map<String, Object> problem = binarySensor("Problem", "problem");
    problem.put(
        VALUE_TEMPLATE, "{{ 'ON' if value_json.state in ['degraded', 'critical'] else 'OFF' }}");
    add(components, PROBLEM, withExpiry(problem, device), device);
    Row state = new Row().with(PLATFORM, "sensor").with("name", "State").with(DEVICE_CLASS, "enum");
    state.put("options", List.of("ok", "degraded", "critical", "offline"));
    state.put(VALUE_TEMPLATE, "{{ value_json.state }}");
    add(components, STATE, withExpiry(state, device), device);
    Row score = new Row().with(PLATFORM, "sensor").with("name", "Score");
    score.put("state_class", "measurement");
    score.put(VALUE_TEMPLATE, "{{ value_json.score }}");
    add(components, SCORE, withExpiry(score, device), device);
    device
        .readings()
        .forEach((name, reported) -> {
          Map<String, Object> sensor = ReadingSensor.of(name, device.units().get(name));
          if (reported) {
            // An offline node sends no readings.
            sensor.put("availability_topic", device.healthTopic());
            sensor.put("availability_template", AVAILABILITY_TEMPLATE);
            add(components, name, withExpiry(sensor, device), device);
          } else {
            // Home Assistant removes a component that has only a platform field.
            components.put(name, Map.of(PLATFORM, sensor.get(PLATFORM)));
          }
        });
    return components;
  }

  private static Map<String, Object> binarySensor(String name, String deviceClass) {
    return new Row()
        .with(PLATFORM, "binary_sensor")
        .with("name", name)
        .with(DEVICE_CLASS, deviceClass);
  }

  private static Map<String, Object> withExpiry(Map<String, Object> sensor, Device device) {
    sensor.put("expire_after", device.expireSeconds());
    return sensor;
  }

  private static void add(
      Map<String, Object> components, String name, Map<String, Object> sensor, Device device) {
    sensor.put("unique_id", device.id() + "_" + name);
    components.put(name, sensor);
  }

  /** Returns whether a component is a reading, and not one that every node has. */
  static boolean isReading(String component) {
    return !List.of(CONNECTED, PROBLEM, STATE, SCORE).contains(component);
  }
}
