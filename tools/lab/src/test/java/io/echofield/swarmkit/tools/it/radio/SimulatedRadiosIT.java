package io.echofield.swarmkit.tools.it.radio;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the simulator of Meshtastic radios, on which the tests of that link rely. */
@Needs.Python
class SimulatedRadiosIT extends InLab {
  private static final int PRIVATE_PORT = 300;
  private static final int TOO_LARGE = 7;
  private static final int DUTY_CYCLE = 9;
  private static final int QUEUE_FULL = 32;

  private SimulatedRadios radios;

  @BeforeEach
  void startSimulator() throws IOException {
    radios = SimulatedRadios.start(folder.resolve("radios"), "--speed", "50");
  }

  @AfterEach
  void stopSimulator() {
    radios.close();
  }

  @Test
  @Needs.NodeJs
  void theMakersClientSetsAChannelAndSendsAPacketThatAnotherReceives() throws Exception {
    Path clients = installClients();
    AnswerFields a = add("a", Map.of("preset", "MEDIUM_FAST"));
    AnswerFields b =
        add("b", Map.of("preset", "MEDIUM_FAST", "firmware", "2.5.20", "hw_model", "RAK4631"));
    radios.tell("spend", "b", Map.of("percent", 5));

    Lab.Result run =
        lab.runProgram(
            List.of("node", clients.toString(), "" + a.number("port"), "" + b.number("port")));

    assertThat(run.exit()).as(run.err()).isZero();
    AnswerFields seen = run.json();
    assertThat(seen.doc("sender").fields())
        .containsEntry("region", "EU_868")
        .containsEntry("preset", "MEDIUM_FAST")
        .containsEntry("mayTransmit", true)
        .containsEntry("channelBefore", "DISABLED");
    assertThat(seen.doc("receiver").text("firmware")).startsWith("2.5.20.");
    assertThat(seen.doc("receiver").text("hardware")).isEqualTo("RAK4631");
    assertThat(seen.doc("packet").text("text")).isEqualTo("check the pump");
    assertThat(seen.doc("packet").number("channel")).isOne();
    assertThat(seen.doc("packet").number("from")).isEqualTo(a.number("node"));
    assertThat(seen.doubleValue("sentPercent")).isBetween(1.0, 5.1);
    assertThat(show("b").docs("channels").get(1).text("psk")).isEqualTo("07".repeat(32));
  }

  @ParameterizedTest(name = "{0}, firmware {1}, {2} bytes")
  @CsvSource({
    "LONG_FAST, 2.7.26, 200, 224, 1.9",
    "MEDIUM_FAST, 2.7.26, 200, 224, 0.57",
    "SHORT_FAST, 2.7.26, 200, 224, 0.18",
    "LONG_FAST, 2.8.0, 56, 145, 1.3",
    "LONG_FAST, 2.8.0, 165, 255, 2.15",
    "LONG_FAST, 2.8.0, 166, 190, 1.67"
  })
  void airtimeIncludesHeaderAndSignature(
      String preset, String firmware, int payloadBytes, int airBytes, double seconds) {
    add("a", Map.of("preset", preset, "firmware", firmware));
    add("b", Map.of("preset", preset));

    send("a", payloadBytes, 1);

    AnswerFields heard = when("b", b -> b.number("received") == 1).docs("heard").get(0);
    assertThat(heard.number("air_bytes")).isEqualTo(airBytes);
    assertThat(heard.doubleValue("air_seconds")).isCloseTo(seconds, withinPercentage(3));
  }

  @Test
  void aRadioRefusesLargePacketsAndMoreThanSixteen() {
    add("a", Map.of("preset", "SHORT_FAST"));

    assertThat(send("a", 232, 1)).isEqualTo(TOO_LARGE);
    assertThat(send("a", 231, 17)).isEqualTo(QUEUE_FULL);

    assertThat(when("a", a -> a.number("queued") == 0).number("queue_max")).isEqualTo(16);
    assertThat(show("a").doc("refused").number("queue_full")).isOne();
  }

  @Test
  void aRadioBeyondItsDutyCycleNeitherSendsNorRelays() {
    add("a", Map.of());
    add("b", Map.of());
    radios.tell("spend", "a", Map.of("percent", 20));

    assertThat(send("a", 10, 1)).isEqualTo(DUTY_CYCLE);
    assertThat(send("b", 10, 1)).isZero();

    assertThat(when("a", a -> a.number("received") == 1).number("relays_refused")).isOne();
  }

  @Test
  void sendersThatCannotHearEachOtherCollideAtTheRadioBetweenThem() {
    // On this preset a full queue takes 4 min, so the second sender starts in time on a busy
    // machine.
    add("a", Map.of("preset", "LONG_SLOW", "hears", List.of("b")));
    add("b", Map.of("preset", "LONG_SLOW", "role", "CLIENT_MUTE"));
    add("c", Map.of("preset", "LONG_SLOW", "hears", List.of("b")));

    send("a", 231, 16);
    send("c", 231, 16);

    when("b", b -> b.number("collisions") >= 2);
  }

  @Test
  void aRouterRelaysAPrivatePortOnlyIfItCannotDecryptIt() {
    Map<String, Object> secret = Map.of("index", 1, "name", "secret", "psk", "ab".repeat(32));
    add("a", Map.of("hears", List.of("b"), "channels", List.of(secret)));
    add("b", Map.of("role", "ROUTER"));
    add("c", Map.of("hears", List.of("b"), "channels", List.of(secret)));

    send("a", 10, 1);
    radios.tell("send", "a", Map.of("channel", 1, "portnum", PRIVATE_PORT, "payload", "c0ffee"));

    List<AnswerFields> heard = when("c", c -> c.number("received") > 0).docs("heard");
    assertThat(heard).extracting(packet -> packet.text("payload")).containsExactly("c0ffee");
    assertThat(show("b").number("filtered")).isOne();
    assertThat(show("b").docs("heard").get(1).has("payload")).isFalse();
  }

  @Test
  void anUnpluggedRadioHasNeitherDeviceNorPort() throws IOException {
    AnswerFields a = add("a", Map.of());
    Path device = Path.of(a.text("device"));
    int port = (int) a.number("port");

    radios.tell("unplug", "a");
    assertThat(Files.exists(device, LinkOption.NOFOLLOW_LINKS)).isFalse();
    assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
        .isInstanceOf(ConnectException.class);

    radios.tell("plug", "a");
    assertThat(device).exists();
    new Socket(InetAddress.getLoopbackAddress(), port).close();
  }

  private Path installClients() throws IOException, InterruptedException {
    Path copy = Files.createDirectory(folder.resolve("clients"));
    for (String file : List.of("package.json", "package-lock.json", ".npmrc", "clients.js")) {
      Files.copy(Path.of("src/test/meshtastic", file), copy.resolve(file));
    }
    Lab.Result installed =
        lab.runProgram(List.of("npm", "ci", "--silent", "--prefix", copy.toString()));
    assertThat(installed.exit()).as(installed.err()).isZero();
    return copy.resolve("clients.js");
  }

  /** Adds a radio that sends nothing of its own, so that the counters are exact. */
  private AnswerFields add(String radio, Map<String, Object> settings) {
    Map<String, Object> quiet = new HashMap<>(settings);
    quiet.put("announces", false);
    return new AnswerFields(radios.add(radio, quiet));
  }

  /** Returns the radio's result for the last of the packets. */
  private long send(String radio, int payloadBytes, int count) {
    Map<String, Object> packets =
        Map.of("portnum", PRIVATE_PORT, "payload", "00".repeat(payloadBytes), "count", count);
    return new AnswerFields(radios.tell("send", radio, packets)).number("res");
  }

  private AnswerFields show(String radio) {
    return new AnswerFields(radios.show(radio));
  }

  private AnswerFields when(String radio, Predicate<AnswerFields> condition) {
    return await(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(20))
        .until(() -> show(radio), condition);
  }
}
