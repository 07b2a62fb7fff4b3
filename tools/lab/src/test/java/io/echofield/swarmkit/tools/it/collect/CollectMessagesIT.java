package io.echofield.swarmkit.tools.it.collect;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.feature.transfer.answers.FileList;
import io.echofield.swarmkit.link.mqtt.BrokerMessage;
import io.echofield.swarmkit.link.mqtt.DurableSubscriber;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages of a station's sensors on their way to a subscriber on the base. */
@Needs.Mosquitto
class CollectMessagesIT {
  private static final String STATION = "station";
  private static final String VAN = "van";

  @TempDir Path folder;
  private FieldBroker sensors;
  private FieldBroker hub;
  private OrderedFleet fleet;
  private DurableSubscriber reader;
  private final List<String> arrived = new ArrayList<>();

  @BeforeEach
  void startBase() throws Exception {
    sensors = FieldBroker.mosquitto(folder);
    hub = FieldBroker.mosquitto(folder, FreePort.find(), "max_packet_size 55000\n");
    reader =
        DurableSubscriber.start(
            MqttLinkSettings.of(new LinkName("reader"), "127.0.0.1", hub.port(), "swarm"),
            "reader",
            List.of("collected/#"),
            List.of(),
            () -> 0,
            () -> {});
    fleet =
        new OrderedFleet(
            folder,
            2,
            "links: [%s]\ncollected: {broker: hub, folder: '%s'}\n"
                .formatted(hubLink(), folder.resolve("collected")));
    await().until(() -> reader.failure().isEmpty());
    publish("sensors/door", "open", "-r");
  }

  @AfterEach
  void stopAll() {
    reader.close();
    fleet.close();
    hub.close();
    sensors.close();
  }

  private String hubLink() {
    return "{name: hub, mqtt: 'mqtt://127.0.0.1:" + hub.port() + "'}";
  }

  private String source() {
    return "collect: [{name: sensors, topics: ['#'], broker: 'mqtt://127.0.0.1:"
        + sensors.port()
        + "'}]\n";
  }

  private void publish(String topic, String payload, String... options)
      throws IOException, InterruptedException {
    Process sensor =
        new ProcessBuilder(
                Stream.concat(
                        Stream.of(
                            "mosquitto_pub",
                            "-p",
                            "" + sensors.port(),
                            "-q",
                            "1",
                            "-t",
                            topic,
                            "-m",
                            payload),
                        Stream.of(options))
                    .toList())
            .start();
    assertThat(Waits.awaitExit(sensor, TIMEOUT)).isTrue();
    assertThat(sensor.exitValue()).isZero();
  }

  /** Waits until exactly these messages have arrived since the last call. */
  private void awaitMessages(String... expected) {
    await(TIMEOUT)
        .until(() -> {
          reader.poll().ifPresent(this::record);
          return arrived.size() >= expected.length;
        });
    assertThat(arrived).containsExactly(expected);
    arrived.clear();
  }

  private void record(DurableSubscriber.Received received) {
    BrokerMessage message = received.message();
    arrived.add(
        message.topic().replace("collected/station/sensors/", "")
            + " "
            + new String(message.payload().toArray(), UTF_8)
            + (message.retained() ? " retained" : ""));
    received.acknowledge().run();
  }

  private AnswerFields ask(String machine, String call) {
    return AnswerPrinter.check(fleet.agent(machine).api().call(call, Map.of()));
  }

  private void awaitRow(String machine, Predicate<SourceRow> condition) {
    await(TIMEOUT)
        .untilAsserted(() ->
            assertThat(ask(machine, "file.list").as(FileList.class).sources()).anyMatch(condition));
  }

  private void awaitStored(String... payloads) {
    await(TIMEOUT)
        .untilAsserted(() -> {
          List<String> stored = new ArrayList<>();
          for (Path file : FolderListing.orEmpty(folder.resolve("collected/station/sensors"))) {
            Files.readAllLines(file).stream()
                .skip(1)
                .forEach(row -> stored.add(row.split("\"", -1)[3]));
          }
          assertThat(stored).containsExactlyInAnyOrder(payloads);
        });
  }

  private void awaitWaiting(long messages) {
    awaitRow(STATION, row -> row.waitingMessages().equals(Optional.of(messages)));
  }

  @Test
  @Shows({"Y-15", "Y-16", "Y-18"})
  void aSharedSourceSurvivesRestartsOfBothEndsAndReportsWhatItCannotDeliver() throws Exception {
    fleet.join(STATION, "accept: {scripts: true}\n", hubLink());
    fleet.awaitAll();
    Path shared = Files.writeString(folder.resolve("shared.yaml"), source());
    assertThat(fleet.type("config share " + shared + " --on station --yes").exit()).isZero();
    awaitMessages("door open retained");
    awaitWaiting(0);

    fleet.stop(BASE);
    String large = new BigInteger(40_000, new Random(1)).toString(36);
    publish("sensors/tank", large);
    publish("swarm/health/other", "{}");
    publish("collected/other/tank", "0");
    awaitWaiting(1);
    fleet.stop(STATION);
    publish("sensors/photo", "x".repeat(60_001));
    publish("sensors/photo", "x".repeat(60_000));
    publish("sensors/door", "shut", "-r");
    fleet.start(STATION);
    fleet.start(BASE);

    awaitMessages("tank " + large, "door shut retained");
    awaitStored("open", large, "x".repeat(60_000), "shut");
    awaitRow(BASE, row -> row.droppedMessages().equals(Optional.of(2L)));
    awaitRow(BASE, row -> row.text().contains("over 60,000 bytes on sensors/photo"));
    await(TIMEOUT)
        .untilAsserted(() ->
            assertThat(ask(BASE, "metrics").text("text"))
                .doesNotContain("code=\"collect-dropped\"")
                .contains(
                    "code=\"collect-refused\"",
                    "echofield_collect_waiting_messages{machine=\"station\",source=\"sensors\"} 0"));
  }

  @Test
  @Shows("Y-19")
  void aVanAndADriveCarryOverlappingBatchesAndBringBackReceipts() throws Exception {
    int stationPort = FreePort.find();
    fleet.join(VAN, "accept: {carry: 20MB}\n");
    fleet.join(STATION, "http: {links: '127.0.0.1:" + stationPort + "'}\n" + source(), "");
    fleet.start(STATION);
    for (String machine : List.of(BASE, STATION)) {
      fleet.type(
          machine,
          "sync inbox " + Files.createDirectory(fleet.file(machine, "usb")),
          Optional.empty());
    }
    Files.createDirectory(folder.resolve("drive"));
    fleet.start(VAN);
    fleet.awaitReachable(VAN, true);
    awaitWaiting(1);

    fleet.stop(VAN);
    startVanAt(stationPort);
    awaitRow(STATION, row -> row.carriers().isPresent());
    fleet.stop(VAN);
    publish("sensors/tank", "42");
    awaitWaiting(2);
    insert(STATION);
    startVanAt(fleet.port());
    awaitMessages("door open retained");
    insert(BASE);
    awaitMessages("tank 42");
    awaitStored("open", "42");
    awaitRow(BASE, SourceRow::isIdle);

    insert(STATION);
    awaitWaiting(0);
  }

  @Test
  void aRenamedSourceDeliversItsSpoolAndItsBrokersQueueAndThenRetires() throws Exception {
    fleet.join(STATION, source(), hubLink());
    spoolOneAndStop();
    publish("sensors/tank", "2");
    editStation("name: sensors, topics: ['#']", "name: other, topics: [other]");
    fleet.start(STATION);
    fleet.start(BASE);

    awaitMessages("tank 1", "tank 2");
    await(TIMEOUT.multipliedBy(2))
        .untilAsserted(() ->
            assertThat(ask(BASE, "file.list").as(FileList.class).sources())
                .extracting(SourceRow::source)
                .containsExactly("other"));

    fleet.stop(BASE);
    Files.move(folder.resolve("collected"), folder.resolve("former"));
    fleet.start(BASE);
    awaitRow(BASE, row -> row.source().equals("sensors") && row.text().contains("3 messages"));

    // A new base has only the station's last report of the source.
    fleet.stop(BASE);
    Files.move(folder.resolve("collected"), folder.resolve("second"));
    Files.move(fleet.file(BASE, "data/collected-messages"), folder.resolve("positions"));
    Files.delete(fleet.file(BASE, "data/collected-sources"));
    fleet.start(BASE);
    awaitRow(BASE, row -> row.source().equals("sensors") && row.text().contains("3 messages"));
  }

  @Test
  void aSharedSourceSendsNothingOnceTheConsentIsWithdrawn() throws Exception {
    fleet.join(STATION, "accept: {scripts: true}\n", hubLink());
    fleet.awaitAll();
    Path shared = Files.writeString(folder.resolve("shared.yaml"), source());
    assertThat(fleet.type("config share " + shared + " --on station --yes").exit()).isZero();
    spoolOneAndStop();
    editStation("scripts: true", "scripts: false");
    fleet.start(STATION);
    fleet.start(BASE);

    await(TIMEOUT).until(() -> Files.exists(fleet.file(STATION, "data/collect/sensors/retired")));
    assertThat(reader.poll()).isEmpty();
  }

  @Test
  void aStopLosesNothingOfABurstAtQos0() throws Exception {
    int port = FreePort.find();
    fleet.join(STATION, "collect: [{topics: ['sensors/#']}]\n", hubLink());
    editStation("collect:", "broker: {enabled: true, port: " + port + "}\ncollect:");
    fleet.stop(BASE);
    fleet.start(STATION);
    String password =
        fleet
            .agent(STATION)
            .api()
            .call("broker.account.add", Map.of("name", "tank", "write", List.of("sensors/#")))
            .orRefuse()
            .text("password");
    awaitRow(STATION, row -> row.text().equals("up to date"));

    String command = "mosquitto_pub -h 127.0.0.1 -t sensors/tank -m 1 --repeat 1000 -u tank -P ";
    Process sensor =
        new ProcessBuilder((command + password + " -p " + port).split(" ", -1)).start();
    assertThat(Waits.awaitExit(sensor, TIMEOUT)).isTrue();
    fleet.stop(STATION);
    fleet.start(STATION);

    awaitWaiting(1_000);
  }

  private void spoolOneAndStop() throws Exception {
    fleet.awaitAll();
    awaitMessages("door open retained");
    awaitWaiting(0);
    fleet.stop(BASE);
    publish("sensors/tank", "1");
    awaitWaiting(1);
    fleet.stop(STATION);
  }

  private void editStation(String old, String replacement) throws IOException {
    Path config = fleet.file(STATION, "config.yaml");
    Files.writeString(config, Files.readString(config).replace(old, replacement));
  }

  private void startVanAt(int port) throws Exception {
    Path config = fleet.file(VAN, "config.yaml");
    Files.writeString(
        config, Files.readString(config).replaceFirst("127.0.0.1:[0-9]+", "127.0.0.1:" + port));
    fleet.start(VAN);
  }

  private void insert(String machine) throws IOException {
    Path mounted = Files.move(folder.resolve("drive"), fleet.file(machine, "usb/echofield"));
    await(TIMEOUT).until(() -> fleet.type(machine, "sync inbox", Optional.empty()).exit() == 0);
    Files.move(mounted, folder.resolve("drive"));
  }
}
