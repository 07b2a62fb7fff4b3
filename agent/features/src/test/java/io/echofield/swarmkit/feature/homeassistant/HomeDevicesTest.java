package io.echofield.swarmkit.feature.homeassistant;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.feature.homeassistant.HomeDevices.Member;
import io.echofield.swarmkit.link.mqtt.SideConnection.Retained;
import io.echofield.swarmkit.wire.HealthJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HomeDevicesTest {
  private static final String VAN = "homeassistant/device/echofield_swarm_van-2/config";
  private static final String HEALTH = "swarm/health/van-2";
  private static final long DAY = 86_400_000;

  private final Map<String, Member> known =
      new TreeMap<>(Map.of("van-2", new Member("1a2b3c4d5e6f", "")));
  private final List<HomeDevices> all = new ArrayList<>();
  private final Map<String, Bytes> broker = new TreeMap<>();
  private HomeDevices devices;
  private Set<String> gone = Set.of();
  private long now;

  @BeforeEach
  void start() {
    devices = publisher();
  }

  private HomeDevices publisher() {
    HomeDevices made = new HomeDevices("homeassistant", "swarm", 900);
    all.add(made);
    made.onConnected(now);
    broker.forEach((topic, payload) -> made.onMessage(topic, payload, now));
    return made;
  }

  /** Delivers a message to all connected clients, the sender included. */
  private void publish(String topic, Bytes payload) {
    if (payload.size() == 0) {
      broker.remove(topic);
    } else {
      broker.put(topic, payload);
    }
    all.forEach(each -> each.onMessage(topic, payload, now));
  }

  private void tell(String readings) {
    publish(
        HEALTH, text("{\"v\":1,\"node\":\"van-2\",\"state\":\"ok\",\"score\":97" + readings + "}"));
  }

  private static Bytes text(String json) {
    return Bytes.copyOf(json.getBytes(StandardCharsets.UTF_8));
  }

  /** Publishes the messages of a publisher after a while, and returns them. */
  private List<Retained> look(HomeDevices publisher) {
    now += HomeDevices.SETTLE_MILLIS;
    List<Retained> said = publisher.poll(known, gone::contains, now);
    said.forEach(each -> publish(each.topic(), each.payload()));
    return said;
  }

  private List<Retained> look() {
    return look(devices);
  }

  @SuppressWarnings("unchecked")
  private Map<String, Map<String, Object>> components() throws IOException {
    return (Map<String, Map<String, Object>>)
        DiscoverySchema.accepts(VAN, broker.get(VAN)).get("components");
  }

  @Test
  void aNodeIsADeviceWithItsReadings() throws IOException {
    tell(
        ",\"disk_pct\":41,\"temp_c\":50.5,\"battery_pct\":80,\"outbox\":0,\"web_up\":1,"
            + "\"disk_free_mb\":500,\"wan_ms\":20,\"clock_off_min\":40,\"links_up\":2,"
            + "\"probe_depth_m\":3,\"version\":\"0.1.0\"");
    assertThat(look()).extracting(Retained::topic).containsExactly(VAN);
    assertThat(components().keySet())
        .containsExactlyInAnyOrder(
            "node-connected",
            "node-problem",
            "state",
            "score",
            "battery_pct",
            "clock_off_min",
            "disk_free_mb",
            "disk_pct",
            "links_up",
            "probe_depth_m",
            "temp_c",
            "wan_ms",
            "web_up");
    assertThat(components().get("temp_c"))
        .containsEntry("name", "Temperature")
        .containsEntry("unit_of_measurement", "°C")
        .containsEntry("unique_id", "echofield_swarm_van-2_temp_c");
    assertThat(components().get("web_up"))
        .containsEntry("platform", "binary_sensor")
        .containsEntry("name", "Web")
        .containsEntry("device_class", "problem");
    assertThat(DiscoverySchema.accepts(VAN, broker.get(VAN)).get("device"))
        .hasToString(
            "{identifiers=[echofield_swarm_van-2], name=van-2, manufacturer=EchoField, "
                + "model=SwarmKit node, serial_number=1a2b3c4d5e6f, sw_version=0.1.0}");
  }

  @Test
  void aNodeWithAPageHasALinkToIt() throws IOException {
    tell("");
    known.put("van-2", new Member("1a2b3c4d5e6f", "https://192.0.2.7:8443/"));
    look();
    assertThat(DiscoverySchema.accepts(VAN, broker.get(VAN)).get("device").toString())
        .contains("configuration_url=https://192.0.2.7:8443/");
    known.put("van-2", new Member("1a2b3c4d5e6f", "https:///x"));
    look();
    assertThat(DiscoverySchema.accepts(VAN, broker.get(VAN)).get("device").toString())
        .doesNotContain("configuration_url");
  }

  @Test
  void aDeviceIsAnnouncedOnceAndAgainWhenHomeAssistantStarts() {
    tell(",\"disk_pct\":41");
    assertThat(look()).hasSize(1);
    tell(",\"disk_pct\":42");
    assertThat(look()).isEmpty();
    devices.onHomeAssistantStarted();
    assertThat(look()).hasSize(1);
    assertThat(look()).isEmpty();
  }

  @Test
  void severalPublishersAgreeAndDoNotTriggerEachOther() {
    tell(",\"disk_pct\":41,\"disk_warm\":1");
    look();
    tell(",\"disk_pct\":41");
    HomeDevices second = publisher();
    assertThat(look(second)).isEmpty();
    second.onHomeAssistantStarted();
    assertThat(look(second)).hasSize(1);
    assertThat(look()).isEmpty();
  }

  @Test
  void aReadingThatIsGoneForADayIsRemoved() throws IOException {
    tell(",\"disk_pct\":41,\"old_pct\":1");
    look();
    now += DAY / 2;
    tell(",\"disk_pct\":41");
    assertThat(look()).isEmpty();
    now += DAY / 2;
    tell(",\"disk_pct\":41");
    assertThat(look()).hasSize(1);
    assertThat(components().get("old_pct")).isEqualTo(Map.of("platform", "sensor"));
  }

  @Test
  void aNodeThatIsAwayStaysADevice() throws IOException {
    tell(",\"disk_pct\":41");
    look();
    publish(HEALTH, text("{\"v\":1,\"node\":\"van-2\",\"state\":\"offline\",\"score\":0}"));
    now += 30 * DAY;
    assertThat(look()).isEmpty();
    HomeDevices later = publisher();
    assertThat(look(later)).isEmpty();
    assertThat(components()).containsKey("disk_pct");
    broker.remove(HEALTH); // it expired
    assertThat(look(publisher())).isEmpty();
    assertThat(broker).containsKey(VAN);
  }

  @Test
  void aForgottenNodeIsRemovedAlsoLater() {
    tell(",\"disk_pct\":41");
    look();
    known.clear();
    assertThat(look()).isEmpty();
    gone = Set.of("1a2b3c4d5e6f");
    assertThat(look(publisher())).containsExactly(new Retained(VAN, Bytes.EMPTY));
    assertThat(look()).isEmpty();
    assertThat(broker).doesNotContainKey(VAN);
  }

  @Test
  void aNodeClearedFromTheBrokerIsRemovedAndMayReturn() {
    tell(",\"disk_pct\":41");
    look();
    publish(HEALTH, Bytes.EMPTY);
    assertThat(look()).containsExactly(new Retained(VAN, Bytes.EMPTY));
    assertThat(look()).isEmpty();
    tell(",\"disk_pct\":41");
    assertThat(look()).hasSize(1);
  }

  @Test
  void strangersAndInvalidMessagesCreateNoDevices() throws IOException {
    publish("swarm/health/x", text("{\"node\":\"x\",\"state\":\"ok\",\"disk_pct\":1}"));
    publish(HEALTH, text("{\"node\":\"other\",\"state\":\"ok\"}"));
    publish("swarm/health/y", text("no JSON"));
    publish("homeassistant/device/echofield_swarm_y/config", text("[1]"));
    publish("homeassistant/device/somebody-else/config", text("{\"device\":{}}"));
    assertThat(look()).isEmpty();
    tell(",\"Illegal {{ name }}\":1,\"disk_pct\":2");
    assertThat(look()).hasSize(1);
    assertThat(components()).hasSize(5).containsKey("disk_pct");
  }

  @Test
  void aSensorKeepsItsOwnUnitAlsoWhileItHasNoValue() throws IOException {
    HealthReport report =
        HealthReport.blank(new HybridTime(0))
            .withReadings(
                List.of(
                    new Reading("air_mb", 1, HealthState.OK, Optional.of("")),
                    new Reading("wind_ms", 1, HealthState.OK, Optional.of("m/s"))));
    publish(HEALTH, HealthJson.report(new NodeId("van-2"), report, 1, ""));
    look();
    tell("");
    assertThat(look(publisher())).isEmpty();
    assertThat(components().get("air_mb"))
        .doesNotContainKeys("unit_of_measurement", "device_class");
    assertThat(components().get("wind_ms"))
        .containsEntry("unit_of_measurement", "m/s")
        .doesNotContainKey("device_class");
  }
}
