package io.echofield.swarmkit.tools.it.membership;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered;
import io.echofield.swarmkit.app.membership.keys.TakeoverText;
import io.echofield.swarmkit.broker.embed.ChildBroker;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.RecoveryFormatter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A base and a standby, each with its own key, and vans that know their addresses. */
@Needs.Time
class StandbyIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir Path folder;
  private final Map<String, Agent> agents = new TreeMap<>();

  @AfterEach
  void stop() {
    agents.values().parallelStream().forEach(Agent::close);
  }

  @Test
  @Shows({"S-5", "S-6"})
  void aTypingErrorStrandsNobodyButARemovalAndAStopDropAddresses() throws Exception {
    int basePort = FreePort.find();
    int standbyPort = FreePort.find();
    create("https", basePort);
    String base = url("https", basePort, "base");
    join("standby", base);
    start("standby", server("https", standbyPort));
    String standby = url("https", standbyPort, "standby");
    ask("base", "swarm.operator", Map.of("node", "standby"));
    try (TcpProxy oldAddress = TcpProxy.to(basePort)) {
      join("van", url("https", oldAddress.port(), "base"));
      awaitContact("standby", "van");
      assertThat(share("standby", "https://127.0.0.1:" + basePort).texts("urls"))
          .containsExactly(base);
    }

    assertThat(share("base", url("https", FreePort.find(), "base")).texts("dropped"))
        .containsExactly(base);
    assertThat(ask("base", "link.shared", Map.of()).docs("keeping_earlier"))
        .extracting(row -> row.text("node"))
        .containsExactly("van");
    start("van", "");
    share("base", standby);
    awaitSharedLinks(standbyPort);

    share("base", base, standby);
    awaitSharedLinks(basePort, standbyPort);
    ask("base", "swarm.remove", Map.of("node", "standby"));
    awaitSharedLinks(basePort);
    assertThat(ask("base", "link.shared", Map.of()).texts("of_removed")).containsExactly(standby);

    ask("base", "link.share", Map.of());
    awaitSharedLinks();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mqtts", "https"})
  @Shows("K-22")
  void afterATakeoverMembersConnectWithEitherKey(String kind) throws Exception {
    int port = FreePort.find();
    create(kind, port);
    String recovery = ask("base", "swarm.backup", Map.of()).text("text");
    String dead = url(kind, FreePort.find(), "base") + "&name=base";
    join("van-1", url(kind, port, "base") + "&name=base");
    share("base", url(kind, port, "base"));
    start("standby", ""); // for its key; it joins last, so that its file has all members
    join("van-2", dead, url(kind, port, "standby"));
    join("standby", dead);
    await(TIMEOUT).until(() -> ask("van-1", "swarm.members", Map.of()).docs("members").size() == 4);
    agents.remove("base").close();

    start("standby", server(kind, port));
    assertThat(ask("standby", "swarm.recover", Map.of("text", recovery)).has("locked_out"))
        .isFalse();
    awaitContact("standby", "van-1");
    awaitContact("standby", "van-2");

    ask("standby", "swarm.remove", Map.of("node", "base"));
    for (String machine : List.of("standby", "van-2")) {
      await(TIMEOUT).until(() -> links(machine, "base"), List::isEmpty);
    }
    await(TIMEOUT)
        .until(() -> ask("van-1", "link.shared", Map.of()).texts("of_removed"), List::isEmpty);
    assertThat(links("van-1", "base")).hasSize(1);
    String next = ask("standby", "swarm.backup", Map.of()).text("text");
    assertThat(TakeoverText.parse(next).orElseThrow().brokerKeys()).hasSize(2);
    if (kind.equals("mqtts")) {
      anotherPortIsReportedWithTheAbsentMembers(
          recovery.replace("broker-port: " + port, "broker-port: 1"));
    }

    agents.remove("standby").close();
    await("a van without contact tries the old address again", TIMEOUT)
        .until(() -> !links("van-2", "base").isEmpty());
  }

  private void anotherPortIsReportedWithTheAbsentMembers(String recovery) {
    ask("standby", "swarm.invite", Map.of("node", "away", "offline", true));
    AnswerFields answer = ask("standby", "swarm.recover", Map.of("text", recovery));

    assertThat(answer.doc("locked_out").texts("nodes")).contains("away").doesNotContain("standby");
    assertThat(
            String.join(
                    " ",
                    RecoveryFormatter.formatRecovered(
                        answer.as(SwarmRecovered.class), Optional.empty()))
                .replaceAll(" +", " "))
        .contains("they use port 1,", "away")
        .doesNotContain("reconnect automatically");
  }

  private static String server(String kind, int port) {
    return kind.equals("https")
        ? "http: {links: '0.0.0.0:" + port + "'}"
        : "broker: {enabled: true, bind: 0.0.0.0, port: " + port + "}";
  }

  private String url(String kind, int port, String machine) throws KeyException {
    Bytes pin = BrokerCertificate.loadOrCreate(folder.resolve(machine).resolve("keys")).pin();
    return "%s://127.0.0.1:%s?pin=%s".formatted(kind, port, pin.base64Url());
  }

  private void create(String kind, int port) throws Exception {
    start("base", "");
    ask("base", "swarm.create", Map.of("title", "North Sea", "no_broker", true));
    start("base", server(kind, port));
  }

  private void join(String name, String... links) throws Exception {
    start(name, "");
    String membership =
        ask("base", "swarm.invite", Map.of("node", name, "offline", true)).text("membership");
    ask(name, "join", Map.of("membership", membership, "links", List.of(links)));
  }

  /** Returns when all members have answered. */
  @CanIgnoreReturnValue
  private AnswerFields share(String operator, String... urls) {
    AnswerFields answer = ask(operator, "link.share", Map.of("urls", List.of(urls)));
    await(TIMEOUT)
        .until(() -> ask(operator, "link.shared", Map.of()).docs("waiting_for"), List::isEmpty);
    return answer;
  }

  private List<AnswerFields> links(String machine, String names) {
    return ask(machine, "link.list", Map.of()).docs("links").stream()
        .filter(link -> link.text("name").matches(names))
        .toList();
  }

  private void awaitSharedLinks(Integer... ports) {
    await(TIMEOUT)
        .untilAsserted(() ->
            assertThat(links("van", "shared-.*"))
                .allMatch(link -> link.text("state").equals("up"))
                .extracting(link -> URI.create(link.text("address")).getPort())
                .containsExactlyInAnyOrder(ports));
  }

  private void awaitContact(String machine, String peer) {
    await(machine + " reaches " + peer, TIMEOUT)
        .until(() ->
            ask(machine, "swarm.members", Map.of()).docs("members").stream()
                .anyMatch(row ->
                    row.text("node").equals(peer)
                        && row.text("state").matches("ok|degraded|critical")));
  }

  @CanIgnoreReturnValue
  private AnswerFields ask(String machine, String call, Map<String, Object> arguments) {
    return AnswerPrinter.check(agents.get(machine).api().call(call, arguments));
  }

  /** Starts or restarts an agent. */
  private void start(String name, String more) throws Exception {
    Optional.ofNullable(agents.remove(name)).ifPresent(Agent::close);
    Path config =
        Files.writeString(
            folder.resolve(name + ".yaml"),
            "node_id: %s\ndata_dir: %s\nsync: {interval: 1s}\n%s\n"
                .formatted(name, folder.resolve(name), more));
    Surroundings here = new Surroundings(Map.of(), folder, folder, name, config);
    Settings settings =
        new SettingsLoader(here)
            .load(AgentFlags.none().with(AgentFlags.Flag.CONFIG, config.toString()))
            .orElseThrow();
    agents.put(name, Agent.start(settings, RunningAgents.of(here), Optional.of(ChildBroker::new)));
  }
}
