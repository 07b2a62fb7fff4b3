package io.echofield.swarmkit.tools.it.radio;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RadioAddress;
import io.echofield.swarmkit.link.RadioState;
import io.echofield.swarmkit.link.meshtastic.MeshtasticLink;
import io.echofield.swarmkit.link.meshtastic.MeshtasticSettings;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The link alone, on simulated radios whose minute takes two seconds. */
@Needs.Python
class MeshtasticLinkIT {
  private static final int SPEED = 30;
  private static final Bytes KEY = Bytes.ofHex("11".repeat(32));
  private static final Bytes FRAME = Bytes.ofHex("94c3" + "0a0d1113037f".repeat(30));
  private static final Map<String, Object> FAST =
      Map.of("preset", "SHORT_FAST", "announces", false);

  @TempDir Path folder;
  private SimulatedRadios radios;
  private final List<End> ends = new ArrayList<>();
  private volatile Bytes key = KEY;

  /** A link and what it reported. */
  private final class End implements LinkEvents {
    final MeshtasticLink link;
    final List<Bytes> frames = new CopyOnWriteArrayList<>();
    final List<String> events = new CopyOnWriteArrayList<>();

    End(RadioAddress address, Optional<String> channel) {
      link =
          new MeshtasticLink(
              new MeshtasticSettings(
                  new LinkName("radio"),
                  address,
                  channel,
                  200,
                  OptionalInt.empty(),
                  false,
                  () -> key));
      ends.add(this);
      link.start(new LinkHello(new NodeId("van"), 1, Bytes.EMPTY), this);
    }

    @Override
    public void up() {
      events.add("up");
    }

    @Override
    public void paced() {
      events.add("paced");
    }

    @Override
    public void down(String reason) {
      events.add("down");
    }

    @Override
    public boolean received(Incoming incoming) {
      return frames.add(incoming.payload());
    }

    @Override
    public void vanished(NodeId node, long session) {}

    /** Waits for a state and a reason, and returns the next step. */
    String says(String pattern) {
      return patiently()
          .until(
              link::status,
              status -> (status.state() + " " + status.reason()).strip().matches(pattern))
          .next();
    }

    /** Sends until a frame arrives: radios lose some. */
    void reaches(End other) {
      other.frames.clear();
      patiently()
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() -> {
            var _ = send();
            assertThat(other.frames).contains(FRAME);
          });
    }

    boolean send() {
      return link.offer(new Outgoing(Channel.DELTA, 0, FRAME));
    }
  }

  @BeforeEach
  void start() throws IOException {
    radios = SimulatedRadios.start(folder, "--speed", "" + SPEED);
  }

  @AfterEach
  void stop() {
    ends.forEach(end -> end.link.stop(0));
    radios.close();
  }

  @Test
  void carriesFramesByUsbAndTcpThroughJunkUnpluggingAndRestarts() {
    End usb = byUsb("a", Map.of("preset", "SHORT_FAST", "chatter", true));
    End tcp = byTcp("b", Map.of("preset", "SHORT_FAST", "firmware", "2.8.0"), Optional.empty());
    usb.says("UP");
    tcp.says("UP");
    usb.reaches(tcp);
    tcp.reaches(usb);
    assertThat(state(usb).air())
        .isEqualTo(state(tcp).air())
        .matches("EU_868 ShortFast slot 1, channel echofield [0-9a-f]{4}");
    assertThat(state(usb).device()).isEqualTo("T-Beam, firmware 2.7.26");
    assertThat(state(usb).skippedBytes()).isPositive();

    radios.tell("unplug", "a");
    radios.tell("restart", "b");
    usb.says("DOWN there is no .*");
    assertThat(folder.resolve("a")).doesNotExist();
    radios.tell("plug", "a");
    usb.says("UP");
    tcp.says("UP");
    radios.tell("restart", "a");
    tcp.reaches(usb);
    assertThat(show("a").docs("admin_writes")).hasSize(1);
    assertThat(show("b").docs("admin_writes")).hasSize(1);
  }

  @Test
  void chargesWhatTheFrameTakesOnTheAir() {
    for (String firmware : List.of("2.7.26", "2.8.0")) {
      End end =
          byTcp(
              "of-" + firmware, Map.of("firmware", firmware, "announces", false), Optional.empty());
      radios.add("ear-" + firmware, Map.of("announces", false));
      end.says("UP");
      assertThat(end.link.offer(new Outgoing(Channel.BEACON, 0, FRAME.slice(0, 56)))).isTrue();
      AnswerFields heard =
          patiently()
              .until(() -> show("ear-" + firmware).docs("heard"), all -> !all.isEmpty())
              .get(0);

      assertThat(end.link.limits().air().orElseThrow().cost().micros(56) / 1e6)
          .isCloseTo(heard.doubleValue("air_seconds"), within(0.001));
      assertThat(heard.has("payload")).as("a stranger reads it").isFalse();
      assertThat(heard.number("hop_start")).isEqualTo(3);
      patiently().until(() -> show("of-" + firmware).number("duplicates") > 0);
      radios.tell("unplug", "of-" + firmware);
      radios.tell("unplug", "ear-" + firmware);
    }
  }

  @Test
  void aShutdownNoticeDoesNotWaitForThePause() {
    End leaving = byUsb("a", Map.of("announces", false));
    End staying = byTcp("b", Map.of("announces", false), Optional.empty());
    leaving.says("UP");
    staying.says("UP");
    assertThat(List.of(leaving.send(), leaving.send())).containsOnly(true);
    patiently().until(() -> show("a").number("duplicates") == 1);
    Bytes notice = Bytes.ofHex("01");

    assertThat(leaving.link.offer(new Outgoing(Channel.BEACON, 0, notice))).isTrue();
    leaving.link.stop(1_000);

    patiently().untilAsserted(() -> assertThat(staying.frames).startsWith(FRAME).endsWith(notice));
  }

  @Test
  @Shows("R-8")
  void takesOnlyAFreePlaceAndReplacesOnlyItsOwnKey() {
    List<Object> channels =
        List.of(
            channel(1, "farm", "22".repeat(32)),
            Map.of("index", 2, "name", "off", "psk", "33".repeat(16), "role", "DISABLED"));
    radios.add("a", Map.of("channels", channels));
    AnswerFields before = show("a");
    End end = new End(new RadioAddress.Device(folder.resolve("a")), Optional.empty());
    end.says("UP");
    assertThat(state(end).removal())
        .isEqualTo("meshtastic --port " + folder.resolve("a") + " --ch-index 3 --ch-del");
    String air = state(end).air();

    key = Bytes.ofHex("44".repeat(32));
    patiently().until(() -> end.link.radio().filter(now -> !now.air().equals(air)).isPresent());

    AnswerFields after = show("a");
    assertThat(after.doc("settings")).isEqualTo(before.doc("settings"));
    assertThat(after.docs("channels"))
        .filteredOn(each -> !before.docs("channels").contains(each))
        .singleElement()
        .matches(own -> own.number("index") == 3 && own.text("psk").startsWith("4444"));
  }

  @Test
  void aNamedChannelChangesNothing() {
    Map<String, Object> farm =
        Map.of(
            "preset",
            "SHORT_FAST",
            "managed",
            true,
            "channels",
            List.of(channel(4, "farm", "22".repeat(16))));
    End one = byTcp("a", farm, Optional.of("farm"));
    End other = byTcp("b", farm, Optional.of("farm"));
    End open = byTcp("c", farm, Optional.of("ShortFast"));
    End full =
        byTcp(
            "e",
            Map.of("channels", List.of(channel(1, "town", "d4f1bb3a20290759f0bcffabcf4e6901"))),
            Optional.of("town"));
    End wrong = byTcp("d", farm, Optional.of("barn"));

    other.says("UP");
    one.reaches(other);
    assertThat(open.says("UP everyone in range can read the tasks")).isEqualTo("remove `channel:`");
    full.says("UP everyone in range can read the tasks");
    assertThat(wrong.says("DOWN the radio has no channel barn"))
        .startsWith("name one of ShortFast, farm;");
    assertThat(open.frames).as("frames of another channel").isEmpty();
    assertThat(state(one).removal()).isEmpty();
    assertThat(List.of("a", "b", "c", "d"))
        .allMatch(radio -> show(radio).docs("admin_writes").isEmpty());
  }

  @Test
  void saysWhatIsWrongWithARadio() throws Exception {
    record Row(Map<String, Object> settings, String says, String next) {}
    List<Object> full =
        IntStream.range(1, 8).<Object>mapToObj(i -> channel(i, "c" + i, "01")).toList();
    List<Row> rows =
        List.of(
            new Row(Map.of("mute", true), "DOWN the radio at .* does not answer", "serial console"),
            new Row(Map.of("firmware", "2.2.9"), "DOWN firmware 2.2.9 is too old", "update"),
            new Row(
                Map.of("region", "UNSET"),
                "DOWN the radio may not send: no region is set",
                "--set lora.region EU_868"),
            new Row(
                Map.of("tx_enabled", false),
                "DOWN .*: sending is switched off",
                "--set lora.tx_enabled true"),
            new Row(
                Map.of("firmware", "2.8.0", "locked", true), "DOWN the radio is locked", "unlock"),
            new Row(
                Map.of("managed", true),
                "DOWN the radio refuses the channel echofield: it is managed",
                "`channel:`"),
            new Row(Map.of("channels", full), "DOWN the radio has no free slot .*", "`channel:`"),
            new Row(
                Map.of("role", "ROUTER"),
                "DOWN the radio hides packets of other programs",
                "rebroadcast_mode ALL"),
            new Row(
                Map.of("firmware", "2.8.0", "signature_policy", "STRICT"),
                "UP the radio ignores frames above 165 bytes",
                "POLICY_BALANCED"),
            new Row(Map.of("ham", true), "UP everyone in range can read the tasks", "ham mode"),
            new Row(Map.of("firmware", "2.5.0"), "UP", ""),
            new Row(
                Map.of("rebroadcast_mode", "KNOWN_ONLY"),
                "UP .* does not know yet",
                "rebroadcast_mode ALL"));
    List<End> links =
        IntStream.range(0, rows.size())
            .mapToObj(i -> byUsb("r" + i, rows.get(i).settings()))
            .toList();
    End file =
        new End(
            new RadioAddress.Device(Files.createFile(folder.resolve("file"))), Optional.empty());
    assertThat(new ProcessBuilder("mkfifo", folder.resolve("pipe").toString()).start().waitFor())
        .isZero();
    End stuck = new End(new RadioAddress.Device(folder.resolve("pipe")), Optional.empty());
    End nothing = new End(new RadioAddress.Device(Path.of("/dev/null")), Optional.empty());

    for (int i = 0; i < rows.size(); i++) {
      assertThat(links.get(i).says(rows.get(i).says())).contains(rows.get(i).next());
      assertThat(show("r" + i).docs("admin_writes"))
          .hasSize(rows.get(i).says().startsWith("UP") ? 1 : 0);
    }
    file.says("DOWN .* is not a serial port");
    nothing.says("DOWN /dev/null is not a serial port");
    stuck.says("DOWN .* cannot be opened");
    new End(new RadioAddress.Device(folder.resolve("r10")), Optional.empty())
        .says("DOWN another program uses the radio at .*");
  }

  @Test
  void yieldsToABusyChannelAndStopsAtTheDutyCycle() {
    End end = byTcp("a", FAST, Optional.empty());
    end.says("UP");
    int usual = share(end);

    radios.call(Map.of("do", "busy", "percent", 45));
    end.says("UP the channel is [0-9]+ % busy; this node sends at an eighth of its normal rate");
    assertThat(share(end)).isEqualTo(usual / 8);
    radios.call(Map.of("do", "busy", "percent", 0));
    patiently().until(() -> share(end) == usual);
    assertThat(end.events).contains("paced").containsOnlyOnce("up");

    radios.tell("spend", "a", Map.of("percent", 10.5));
    assertThat(end.send()).isTrue();
    assertThat(end.says("UP the radio has used its 10 % airtime for this hour")).startsWith("wait");
    assertThat(end.send()).isFalse();
    assertThat(show("a").doc("refused").number("duty_cycle")).isEqualTo(1);
  }

  @Test
  void followsItsChannelWhenAnotherClientMovesIt() {
    End end = byTcp("a", FAST, Optional.empty());
    radios.add(
        "ear", Map.of("preset", "SHORT_FAST", "channels", List.of(channel(1, "town", "01"))));
    end.says("UP");
    String own = show("a").docs("channels").get(1).text("psk");

    radios.set(
        "a", Map.of("channels", List.of(channel(1, "town", "01"), channel(2, "echofield", own))));
    double second = show("a").doubleValue("second");
    patiently().until(() -> show("a").doubleValue("second") > second + 31 * SPEED);

    patiently().until(() -> end.send() && !show("ear").docs("heard").isEmpty());
    assertThat(show("ear").docs("heard")).noneMatch(packet -> packet.has("payload"));
    assertThat(state(end).removal()).endsWith("--ch-index 2 --ch-del");
  }

  private static Map<String, Object> channel(int index, String name, String key) {
    return Map.of("index", index, "name", name, "psk", key);
  }

  private End byUsb(String radio, Map<String, Object> settings) {
    AnswerFields added = new AnswerFields(radios.add(radio, settings));
    return new End(new RadioAddress.Device(Path.of(added.text("device"))), Optional.empty());
  }

  private End byTcp(String radio, Map<String, Object> settings, Optional<String> channel) {
    AnswerFields added = new AnswerFields(radios.add(radio, settings));
    return new End(new RadioAddress.Network("127.0.0.1", (int) added.number("port")), channel);
  }

  private AnswerFields show(String radio) {
    return new AnswerFields(radios.show(radio));
  }

  private static RadioState state(End end) {
    return end.link.radio().orElseThrow();
  }

  private static int share(End end) {
    return end.link.limits().air().orElseThrow().microsPerSecond();
  }

  private static ConditionFactory patiently() {
    return await(Duration.ofSeconds(90)).pollDelay(Duration.ZERO);
  }
}
