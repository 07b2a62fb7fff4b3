package io.echofield.swarmkit.feature.homeassistant;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.DueRepairs;
import io.echofield.swarmkit.link.mqtt.SideConnection.Retained;
import io.echofield.swarmkit.wire.HealthJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which nodes are devices in Home Assistant at one broker: those with a health document
 * there, until they are forgotten or removed.
 *
 * <p>Several nodes may do this at one broker: they publish equal messages, and none reacts to the
 * others' messages. If Home Assistant loses a device, it also loses the names and rooms that people
 * gave it, so silent nodes stay. Not thread-safe.
 */
public final class HomeDevices {
  /** Maximum number of nodes that get a device. */
  static final int NODES_MAX = 1_000;

  /** Maximum number of readings per node that get a sensor. */
  static final int READINGS_MAX = 64;

  /** Time after which a reading is removed if an online node stops sending it. */
  static final long READING_EXPIRY_MILLIS = 86_400_000;

  /**
   * Time to wait for retained messages before publishing, so that existing devices keep their
   * components.
   */
  static final long SETTLE_MILLIS = 2_000;

  /** Numbers in the health document that get no sensor. */
  private static final Set<String> IGNORED_FIELDS =
      Set.of(
          DueRepairs.READING,
          HealthReport.UNPLANNED_STOP,
          HealthReport.CARRIED,
          "v",
          "score",
          "outbox",
          "peers",
          "tasks_open",
          "uptime_s",
          "session");

  // Set at construction.
  private final String deviceTopicPrefix;
  private final String idPrefix;
  private final String healthTopicPrefix;
  private final long expireSeconds;

  // The broker's state, as received on the current connection.
  private final SortedMap<String, Health> healthByNode = new TreeMap<>();
  private final SortedMap<String, RetainedDevice> retainedById = new TreeMap<>();
  private final SortedSet<String> clearedNodes = new TreeSet<>();
  private long connectedMillis;

  // State that this process has recorded.
  private final Map<String, SortedMap<String, SeenReading>> readingsByNode = new HashMap<>();
  private final Map<String, DeviceText.Device> publishedByNode = new HashMap<>();
  private boolean republishAll;

  /** The node metadata from the newest health document. */
  private record Health(String version) {}

  /** When a reading was last seen, and its unit, which may be empty. */
  private record SeenReading(long monoMillis, String unit) {}

  /** A device that the broker retains, and the key of its node. */
  private record RetainedDevice(Bytes payload, String key) {}

  /**
   * A node of the swarm.
   *
   * @param key the node's key ID
   * @param page the URL of its dashboard; empty if it has none
   */
  public record Member(String key, String page) {}

  /**
   * Creates an instance with no nodes.
   *
   * @param prefix Home Assistant's discovery prefix
   * @param root the part before {@code /health/} in the swarm's topics
   * @param expireSeconds the age at which a node's health is too old to show
   */
  public HomeDevices(String prefix, String root, long expireSeconds) {
    this.deviceTopicPrefix = prefix + "/device/";
    this.idPrefix = "echofield_" + root.replaceAll("[^a-zA-Z0-9-]", "-") + "_";
    this.healthTopicPrefix = root + "/health/";
    this.expireSeconds = expireSeconds;
  }

  /** Topic filter of the health documents. */
  public String healthFilter() {
    return healthTopicPrefix + "+";
  }

  /** Topic filter of the devices. */
  public String deviceFilter() {
    return deviceTopicPrefix + "+/config";
  }

  private String id(String node) {
    return idPrefix + node;
  }

  private String topic(String id) {
    return deviceTopicPrefix + id + "/config";
  }

  /** Resets the state for a new connection, on which the broker resends all retained messages. */
  public void onConnected(long monoMillis) {
    healthByNode.clear();
    retainedById.clear();
    clearedNodes.clear();
    publishedByNode.clear();
    connectedMillis = monoMillis;
  }

  /** Whether the retained messages have had time to arrive. */
  public boolean isSettled(long monoMillis) {
    return monoMillis - connectedMillis >= SETTLE_MILLIS;
  }

  /** Returns the key IDs of the nodes that have a device at the broker. */
  public Set<String> keys() {
    return retainedById.values().stream().map(RetainedDevice::key).collect(Collectors.toSet());
  }

  /** Schedules all devices to be published again, because Home Assistant has started. */
  public void onHomeAssistantStarted() {
    republishAll = true;
  }

  /** Handles a message from one of the two topic filters. */
  public void onMessage(String topic, Bytes payload, long monoMillis) {
    if (topic.startsWith(healthTopicPrefix)) {
      onHealthMessage(topic.substring(healthTopicPrefix.length()), payload, monoMillis);
    } else if (topic.startsWith(deviceTopicPrefix + idPrefix)) {
      device(
          topic.substring(deviceTopicPrefix.length(), topic.lastIndexOf('/')), payload, monoMillis);
    }
  }

  private void onHealthMessage(String node, Bytes payload, long monoMillis) {
    if (payload.size() == 0) { // A user has cleared the retained message.
      healthByNode.remove(node);
      clearedNodes.add(node);
      return;
    }
    Map<String, Object> document = read(payload);
    if (!node.equals(document.get("node"))
        || (!healthByNode.containsKey(node) && healthByNode.size() >= NODES_MAX)) {
      return;
    }
    Object version = document.getOrDefault("version", "");
    String before = healthByNode.containsKey(node) ? healthByNode.get(node).version() : "";
    // A last will, which the broker publishes, has no version.
    healthByNode.put(node, new Health(version.equals("") ? before : String.valueOf(version)));
    clearedNodes.remove(node);
    document.forEach((name, value) -> {
      if (value instanceof Number && !IGNORED_FIELDS.contains(name)) {
        recordReading(
            node,
            name,
            document.getOrDefault(name + HealthJson.UNIT_SUFFIX, ReadingSensor.impliedUnit(name)),
            monoMillis);
      }
    });
  }

  private void recordReading(String node, String name, Object unit, long monoMillis) {
    SortedMap<String, SeenReading> readings =
        readingsByNode.computeIfAbsent(node, any -> new TreeMap<>());
    if (Reading.isLegalName(name)
        && (readings.containsKey(name) || readings.size() < READINGS_MAX)) {
      readings.put(
          name,
          new SeenReading(
              monoMillis, unit instanceof String text && Reading.isLegalUnit(text) ? text : ""));
    }
  }

  private void device(String id, Bytes payload, long monoMillis) {
    Map<String, Object> document = read(payload);
    if (!(document.get(DeviceText.DEVICE) instanceof Map<?, ?> about)) {
      retainedById.remove(id);
      return;
    }
    if (!retainedById.containsKey(id) && retainedById.size() >= NODES_MAX) {
      return;
    }
    retainedById.put(
        id, new RetainedDevice(payload, String.valueOf(about.get(DeviceText.SERIAL_NUMBER))));
    if (document.get(DeviceText.COMPONENTS) instanceof Map<?, ?> components) {
      String node = id.substring(idPrefix.length());
      components.forEach((name, component) -> {
        SortedMap<String, SeenReading> readings =
            readingsByNode.getOrDefault(node, new TreeMap<>());
        if (component instanceof Map<?, ?> fields
            && fields.size() > 1
            && DeviceText.isReading(String.valueOf(name))
            && !readings.containsKey(String.valueOf(name))) {
          recordReading(node, String.valueOf(name), fields.get(ReadingSensor.UNIT), monoMillis);
        }
      });
    }
  }

  /**
   * Returns the messages to publish now.
   *
   * @param known nodes of the swarm by name, as this node knows them
   * @param isRemoved returns whether the node with a key ID was forgotten or removed
   */
  public List<Retained> poll(
      Map<String, Member> known, Predicate<String> isRemoved, long monoMillis) {
    List<Retained> announcements = new ArrayList<>();
    if (!isSettled(monoMillis)) {
      return announcements;
    }
    healthByNode.forEach((node, newest) -> {
      if (known.containsKey(node)) {
        announce(device(node, known.get(node), newest, monoMillis), announcements);
      }
    });
    republishAll = false;
    for (Map.Entry<String, RetainedDevice> entry : new TreeMap<>(retainedById).entrySet()) {
      String node = entry.getKey().substring(idPrefix.length());
      boolean left = !known.containsKey(node) && isRemoved.test(entry.getValue().key());
      if (left || clearedNodes.contains(node)) {
        announcements.add(new Retained(topic(entry.getKey()), Bytes.EMPTY));
        retainedById.remove(entry.getKey());
        publishedByNode.remove(node);
        readingsByNode.remove(node);
      }
    }
    return announcements;
  }

  private DeviceText.Device device(String node, Member member, Health newest, long monoMillis) {
    SortedMap<String, Boolean> readings = new TreeMap<>();
    SortedMap<String, SeenReading> seen = readingsByNode.getOrDefault(node, new TreeMap<>());
    long last = seen.values().stream().mapToLong(SeenReading::monoMillis).max().orElse(monoMillis);
    Map<String, String> units = new TreeMap<>();
    seen.forEach((name, reading) -> {
      readings.put(name, last - reading.monoMillis() < READING_EXPIRY_MILLIS);
      units.put(name, reading.unit());
    });
    return new DeviceText.Device(
        id(node),
        node,
        member,
        newest.version(),
        healthTopicPrefix + node,
        readings,
        units,
        expireSeconds);
  }

  private void announce(DeviceText.Device device, List<Retained> messages) {
    if (!republishAll && device.equals(publishedByNode.get(device.node()))) {
      return;
    }
    Bytes payload = DeviceText.of(device);
    RetainedDevice retained = retainedById.get(device.id());
    if (republishAll || retained == null || !retained.payload().equals(payload)) {
      messages.add(new Retained(topic(device.id()), payload));
    }
    publishedByNode.put(device.node(), device);
  }

  /**
   * Parses a JSON object. Returns an empty map for anything else, because any client may publish to
   * these topics.
   */
  private static Map<String, Object> read(Bytes payload) {
    try {
      return payload.size() == 0 ? Map.of() : JSON.std.mapFrom(payload.toArray());
    } catch (IOException e) {
      return Map.of();
    }
  }
}
