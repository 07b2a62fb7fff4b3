package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests with real clients who may do what on which listener. Each row uses MQTT 3.1.1 and 5.
 *
 * <p>The swarm has the members base and van-1; van-2 is invited by name, and one more machine
 * without a name. Tools: home reads {@code swarm/#} and {@code homeassistant/#} and writes {@code
 * homeassistant/#}; temp only writes {@code sensors/temp}; phone only reads {@code alarms/#}.
 * Removed is a node that was a member.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Needs.Time
class AccessTableIT {
  /**
   * Credentials: {@code signed} and {@code derived} are a member's passwords for TLS and plain;
   * {@code replayed} is signed for another broker, {@code forged} with another member's key; {@code
   * invited} and {@code guest} come from an invitation with and without a name.
   */
  private static final String TABLE =
      """
      user    | credential | listener | action    | topic or client id         | allowed
      van-1   | signed     | tls      | connect   | van-1                      | yes
      van-1   | signed     | tls      | connect   | van-1~purpose              | yes
      van-1   | signed     | tls      | connect   | base~van-1                 | no
      van-1   | derived    | plain    | connect   | van-1                      | yes
      van-1   | derived    | tls      | connect   |                            | no
      van-1   | signed     | plain    | connect   |                            | no
      van-1   | replayed   | tls      | connect   |                            | no
      van-1   | forged     | tls      | connect   |                            | no
      van-1   | none       | tls      | connect   |                            | no
      removed | signed     | tls      | connect   |                            | no
      removed | derived    | plain    | connect   |                            | no
      removed | guest      | plain    | connect   |                            | yes
      van-1   | signed     | tls      | publish   | swarm/health/van-1         | yes
      van-1   | signed     | tls      | publish   | swarm/beacon/van-1         | yes
      van-1   | signed     | tls      | publish   | swarm/ledger/head/van-1    | yes
      van-1   | signed     | tls      | publish   | swarm/ledger/tail/van-1/15 | yes
      van-1   | signed     | tls      | publish   | swarm/sync/all             | yes
      van-1   | derived    | plain    | publish   | swarm/health/van-1         | yes
      van-1   | signed     | tls      | publish   | swarm/health/base          | no
      van-1   | signed     | tls      | publish   | swarm/ledger/tail/base/0   | no
      van-1   | signed     | tls      | publish   | swarm                      | no
      van-1   | signed     | tls      | publish   | homeassistant/x            | no
      van-1   | signed     | tls      | publish   | alarms/pump                | yes
      van-1   | signed     | tls      | publish   | alarms                     | no
      van-1   | derived    | plain    | publish   | swarm/health/base          | no
      van-1   | signed     | tls      | will      | swarm/health/van-1         | yes
      van-1   | signed     | tls      | will      | swarm/health/base          | no
      van-1   | signed     | tls      | will      | homeassistant/x            | no
      van-1   | signed     | tls      | subscribe | swarm/#                    | yes
      van-1   | signed     | tls      | subscribe | swarm/ledger/+/base        | yes
      van-1   | signed     | tls      | subscribe | alarms/#                   | no
      van-1   | signed     | tls      | subscribe | homeassistant/#            | no
      van-1   | signed     | tls      | subscribe | #                          | no
      van-1   | signed     | tls      | subscribe | $SYS/#                     | no
      van-2   | invited    | tls      | connect   | van-2                      | yes
      van-2   | invited    | plain    | connect   | van-2                      | yes
      van-3   | invited    | tls      | connect   |                            | no
      van-2   | invited    | tls      | publish   | swarm/sync/all             | yes
      van-2   | invited    | tls      | publish   | swarm/health/van-1         | no
      van-2   | invited    | tls      | publish   | alarms/pump                | no
      van-2   | invited    | tls      | subscribe | swarm/sync/#               | yes
      sta-1   | guest      | tls      | connect   | sta-1                      | yes
      sta-1   | guest      | tls      | publish   | swarm/sync/all             | yes
      sta-1   | guest      | tls      | publish   | swarm/health/van-1         | no
      van-1   | guest      | tls      | connect   |                            | no
      home    | tool       | tls      | connect   | any Id_of.it               | yes
      home    | tool       | tls      | connect   | van-1                      | yes
      home    | tool       | plain    | connect   | home                       | yes
      home    | none       | tls      | connect   |                            | no
      home    | forged     | tls      | connect   |                            | no
      other   | tool       | tls      | connect   |                            | no
      home    | tool       | tls      | subscribe | swarm/#                    | yes
      home    | tool       | tls      | subscribe | swarm/health/+             | yes
      home    | tool       | tls      | subscribe | homeassistant/status       | yes
      home    | tool       | tls      | subscribe | sensors/temp               | no
      phone   | tool       | tls      | subscribe | alarms/#                   | yes
      phone   | tool       | tls      | publish   | alarms/pump                | no
      home    | tool       | tls      | subscribe | #                          | no
      home    | tool       | tls      | subscribe | +/health/van-1             | no
      home    | tool       | tls      | subscribe | $SYS/#                     | no
      home    | tool       | tls      | publish   | homeassistant/status       | yes
      home    | tool       | plain    | publish   | homeassistant/status       | yes
      home    | tool       | tls      | publish   | homeassistant2/status      | no
      home    | tool       | tls      | publish   | swarm/health/home          | no
      home    | tool       | tls      | publish   | swarm/sync/all             | no
      home    | tool       | plain    | publish   | swarm/health/van-1         | no
      home    | tool       | tls      | will      | homeassistant/status       | yes
      home    | tool       | tls      | will      | swarm/health/home          | no
      temp    | tool       | tls      | publish   | sensors/temp               | yes
      temp    | tool       | tls      | publish   | sensors/temp/x             | no
      temp    | tool       | tls      | subscribe | sensors/temp               | no
      temp    | tool       | plain    | subscribe | swarm/health/#             | no
      -       | none       | plain    | connect   | van-1                      | yes
      -       | none       | tls      | connect   |                            | no
      -       | none       | plain    | subscribe | swarm/health/#             | yes
      -       | none       | plain    | subscribe | swarm/health/van-1         | yes
      -       | none       | plain    | subscribe | swarm/#                    | no
      -       | none       | plain    | subscribe | swarm/beacon/van-1         | no
      -       | none       | plain    | subscribe | alarms/#                   | no
      -       | none       | plain    | publish   | swarm/health/x             | no
      -       | none       | plain    | publish   | homeassistant/x            | no
      -       | none       | plain    | will      | swarm/health/x             | no
      """;

  private static final int CLIENTS_AT_ONCE = 16;

  /** Refusals of MQTT 3.1.1: client id, password, rights, subscription; a publish ends the line. */
  private static final Set<Integer> REFUSALS_OLD = Set.of(2, 4, 5, 128, 32_109);

  /** Refusals of MQTT 5 at connect: client id, password, rights. */
  private static final Set<Integer> REFUSALS_NEW = Set.of(133, 134, 135);

  private static final String OLD = "3.1.1";

  private final ConcurrentMap<String, Object> clientIds = new ConcurrentHashMap<>();

  @TempDir static Path folder;
  private BrokerClients fleet;
  private InProcessBroker broker;
  private BrokerEndpoints endpoints;
  private Client witness;

  /** One row, over one version of MQTT. The text is unique, so that the witness recognises it. */
  private record Case(
      int row,
      String version,
      String user,
      String credential,
      String listener,
      String action,
      String topic,
      boolean allowed) {

    static Case parse(int row, String version, String line) {
      String[] cells = line.split("\\|", -1);
      return new Case(
          row,
          version,
          cells[0].strip(),
          cells[1].strip(),
          cells[2].strip(),
          cells[3].strip(),
          cells[4].strip(),
          cells[5].strip().equals("yes"));
    }

    /** Rows run in parallel, so each uses its own client ID unless it tests that ID. */
    String clientId() {
      return action.equals("connect") && !topic.isEmpty()
          ? topic
          : user + "~" + row + "-" + version.charAt(0);
    }

    Optional<String> will() {
      return action.equals("will") ? Optional.of(topic) : Optional.empty();
    }

    /** MQTT 3.1.1 cannot refuse a tool's message, so only the witness shows that it is dropped. */
    boolean isDroppedSilently() {
      return version.equals(OLD) && credential.equals("tool") && action.equals("publish");
    }

    String text() {
      return "row " + row + " over " + version;
    }

    @Override
    public String toString() {
      return String.join(
          " ",
          "MQTT " + version + ":",
          user,
          credential,
          listener,
          action,
          topic,
          allowed ? "is allowed" : "is refused");
    }
  }

  @BeforeAll
  void start() throws Exception {
    fleet = new BrokerClients(folder);
    broker =
        new InProcessBroker(
            fleet.settings(
                BrokerClients.with(
                    BrokerClients.members("base", "van-1"),
                    List.of(BrokerClients.invited("van-2"), BrokerClients.invited("")),
                    List.of(
                        BrokerClients.tool(
                            "home",
                            List.of("swarm/#", "homeassistant/#"),
                            List.of("homeassistant/#")),
                        BrokerClients.tool("temp", List.of(), List.of("sensors/temp")),
                        BrokerClients.tool("phone", List.of("alarms/#"), List.of()),
                        BrokerClients.tool("witness", List.of("#"), List.of("witness"))))));
    endpoints = broker.start(state -> {});
    witness =
        Client.connect(
            endpoints.port(),
            "w",
            "witness",
            BrokerClients.toolPassword("witness"),
            Optional.empty());
    assertThat(witness.subscribe("#")).isEqualTo(1);
  }

  @AfterAll
  void stop() throws Exception {
    witness.close();
    broker.stop();
  }

  @TestFactory
  Stream<DynamicTest> eachRowOverBothVersions() throws Exception {
    List<Case> cases = cases();
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS_AT_ONCE);
    List<Future<Boolean>> results = new ArrayList<>();
    for (Case one : cases) {
      results.add(clients.submit(() -> isAllowed(one)));
    }
    for (Future<Boolean> result : results) {
      result.get();
    }
    clients.shutdown();
    return Stream.concat(
        cases.stream()
            .map(one ->
                dynamicTest(
                    one.toString(),
                    () ->
                        assertThat(results.get(cases.indexOf(one)).get())
                            .isEqualTo(one.allowed() || one.isDroppedSilently()))),
        Stream.of(dynamicTest("only what is allowed arrives", () -> onlyAllowedArrives(cases))));
  }

  @Test
  void theTableHasAtLeastSixtyRows() {
    assertThat(cases()).hasSizeGreaterThanOrEqualTo(2 * 60);
  }

  private void onlyAllowedArrives(List<Case> cases) throws Exception {
    assertThat(witness.publish("witness", "end", false)).isZero();
    await().until(() -> witness.received().contains("witness=end"));
    List<String> expected =
        cases.stream()
            .filter(one -> one.allowed() && one.action().equals("publish"))
            .map(one -> one.topic() + "=" + one.text())
            .toList();
    assertThat(witness.received())
        .filteredOn(message -> !message.equals("witness=end"))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private static List<Case> cases() {
    List<String> lines = TABLE.lines().skip(1).toList();
    List<Case> cases = new ArrayList<>();
    for (String version : new String[] {OLD, "5"}) {
      for (int row = 0; row < lines.size(); row++) {
        cases.add(Case.parse(row, version, lines.get(row)));
      }
    }
    return cases;
  }

  /** Two clients with the same ID would disconnect each other. */
  private boolean isAllowed(Case one) throws Exception {
    synchronized (clientIds.computeIfAbsent(one.clientId(), id -> new Object())) {
      return one.version().equals(OLD) ? isAllowedOld(one) : isAllowedNew(one);
    }
  }

  private boolean isAllowedNew(Case one) throws Exception {
    try (Client client =
        Client.connect(
            uri(one),
            Optional.of(fleet.socketFactory()),
            one.clientId(),
            one.user().equals("-") ? null : one.user(),
            password(one),
            one.will())) {
      return switch (one.action()) {
        case "publish" -> {
          boolean allowed = client.publish(one.topic(), one.text(), false) == Client.SUCCESS;
          if (!allowed && one.credential().equals("tool")) {
            assertThat(client.publish(one.topic(), one.text(), true)).isEqualTo(135);
          } else if (!allowed) {
            await().until(client::isLost);
          }
          yield allowed;
        }
        case "subscribe" -> client.subscribe(one.topic()) == 1;
        default -> true;
      };
    } catch (MqttException e) {
      if (!REFUSALS_NEW.contains(e.getReasonCode())) {
        throw e;
      }
      return false;
    }
  }

  private boolean isAllowedOld(Case one) throws Exception {
    MqttConnectOptions options = new MqttConnectOptions();
    options.setMqttVersion(MqttConnectOptions.MQTT_VERSION_3_1_1);
    if (!one.user().equals("-")) {
      options.setUserName(one.user());
    }
    String password = password(one);
    if (password != null) {
      options.setPassword(password.toCharArray());
    }
    if (one.listener().equals("tls")) {
      options.setSocketFactory(fleet.socketFactory());
    }
    one.will().ifPresent(topic -> options.setWill(topic, new byte[1], 1, false));
    try (MqttClient client = new MqttClient(uri(one), one.clientId(), null)) {
      client.connect(options);
      if (one.action().equals("publish")) {
        client.publish(one.topic(), one.text().getBytes(UTF_8), 1, false);
      } else if (one.action().equals("subscribe")) {
        client.subscribe(one.topic(), 1);
      }
      client.disconnect();
      return true;
    } catch (org.eclipse.paho.client.mqttv3.MqttException e) {
      if (!REFUSALS_OLD.contains(e.getReasonCode())) {
        throw e;
      }
      return false;
    }
  }

  private String uri(Case one) {
    return one.listener().equals("tls")
        ? "ssl://127.0.0.1:" + endpoints.tlsPort().orElseThrow()
        : "tcp://127.0.0.1:" + endpoints.port();
  }

  private String password(Case one) {
    String user = one.user();
    return switch (one.credential()) {
      case "signed" -> fleet.signedPassword(user);
      case "derived" -> Swarm.password(user);
      case "replayed" -> BrokerClients.signedPassword(user, user, Bytes.copyOf(new byte[32]));
      case "forged" -> BrokerClients.signedPassword(user, "base", fleet.certificate().pin());
      case "invited" -> BrokerClients.invitedPassword(user, "van-2");
      case "guest" -> BrokerClients.invitedPassword(user, "");
      case "tool" -> BrokerClients.toolPassword(user);
      case "none" -> null;
      default -> throw new IllegalArgumentException(one.credential());
    };
  }
}
