package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.LocalBroker;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running agent applies its changed file, or refuses it and keeps running. */
@Needs.Time
class ReloadIT {
  @TempDir Path folder;
  @TempDir Path seen;
  private final List<String> brokerCalls = new CopyOnWriteArrayList<>();
  private Agent agent;
  private int closedPort;
  private Optional<BrokerFactory> brokers = Optional.empty();

  private final class RecordingBroker implements LocalBroker {
    @Override
    public BrokerEndpoints start(Consumer<BrokerState> listener) {
      return new BrokerEndpoints("127.0.0.1", closedPort, 0, Optional.empty());
    }

    @Override
    public void admit(BrokerAccess access) {}

    @Override
    public void disconnectDevices() {
      brokerCalls.add(agent.node().driver().ended().isDone() ? "too late" : "disconnect");
    }

    @Override
    public void stop() {
      brokerCalls.add("stop");
    }
  }

  private void write(String yaml) throws IOException {
    Files.writeString(
        folder.resolve("config.yaml"),
        "node_id: van\ndata_dir: " + folder.resolve("data") + "\nhealth: {interval: 1s}\n" + yaml);
  }

  @BeforeEach
  void start() throws Exception {
    write("");
    startFromFile();
  }

  private void startFromFile() throws AgentException {
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    AgentFlags flags = AgentFlags.none().with(AgentFlags.Flag.CONFIG, "config.yaml");
    SettingsLoader loader = new SettingsLoader(here);
    SettingsResult.Loaded loaded = (SettingsResult.Loaded) loader.load(flags);
    agent = Agent.start(loaded, RunningAgents.of(here), brokers);
    agent.reloadFrom(() -> loader.load(flags));
  }

  @AfterEach
  void stop() {
    agent.close();
  }

  private ApiAnswer reload(String yaml) throws IOException {
    write(yaml);
    return agent.api().call("agent.reload", Map.of());
  }

  @Test
  void rulesLabelsAndLinksApply() throws Exception {
    Files.createDirectory(folder.resolve("drop"));
    ApiAnswer answer =
        reload(
            """
            labels: {site: north}
            links: [{name: folder, files: DROP}]
            remediation:
              rules:
                - {when: cpu >= 0% and swap >= 0% for 1 cycle, do: {notify: measured}}
            """
                .replace("DROP", folder.resolve("drop").toString()));
    assertThat(answer.isError()).as("%s", answer).isFalse();
    assertThat(answer.text("state")).isEqualTo("applied");
    assertThat(answer.document().get("changed").toString()).contains("labels");
    assertThat(agent.node().settings().labels()).containsEntry("site", "north");
    await("the link writes").until(() -> Files.isDirectory(folder.resolve("drop/swarm/van")));
    await("the rule fires")
        .until(() -> ok(agent, "task.list", Map.of()).document().toString().contains("notify"));
    assertThat(ok(agent, "config.show", Map.of()).document().toString()).contains("north");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "broker: {enabled: true, port: 2}",
        "broker: {enabled: false}",
        "broker: {enabled: true, port: 1}\ntopic_root: other"
      })
  void devicesAreDisconnectedFirstOnlyIfTheBrokerEnds(String ending) throws Exception {
    agent.close();
    closedPort = FreePort.find();
    brokers = Optional.of(any -> new RecordingBroker());
    startFromFile();
    assertThat(reload("broker: {enabled: true, port: 1}\n").text("state")).isEqualTo("applied");
    assertThat(reload("broker: {enabled: true, port: 1}\nlabels: {site: north}\n").text("state"))
        .isEqualTo("applied");
    assertThat(brokerCalls).isEmpty();

    assertThat(reload(ending).text("state")).isEqualTo("applied");

    assertThat(brokerCalls).containsExactly("disconnect", "stop");
  }

  @Test
  void aFileWithAnErrorOrAnotherPortIsRefused() throws Exception {
    AgentNode before = agent.node();
    ApiAnswer faulty = reload("lables: {site: north}\n");
    assertThat(faulty.exit()).isEqualTo(Exit.CONFIG);
    assertThat(faulty.toString()).contains("config.yaml:4", "labels");
    ApiAnswer port = reload("http: {port: 1}\n");
    assertThat(port.exit()).isEqualTo(Exit.CONFIG);
    assertThat(port.toString()).contains("cannot change http.port");
    write("labels: {site: north}\n");
    assertThat(ok(agent, "agent.reload", Map.of("dry_run", true)).text("state")).isEqualTo("valid");
    assertThat(agent.node()).isSameAs(before);
  }

  @Test
  void aNodeThatAJoinRenamedAppliesEachReload() throws Exception {
    agent.close();
    String unnamed = "data_dir: " + folder.resolve("unnamed") + "\n";
    Path file = Files.writeString(folder.resolve("config.yaml"), unnamed);
    startFromFile();
    try (Agent base = TestAgents.start(folder, "base")) {
      ok(base, "swarm.create", Map.of("title", "North Sea", "no_broker", true));
      ApiAnswer invitation = ok(base, "swarm.invite", Map.of("node", "van-2", "offline", true));
      ok(agent, "join", Map.of("membership", invitation.text("membership"), "rename", true));
    }

    for (String more : List.of("", "labels: {site: north}\n", "node_id: van-2\n", "")) {
      Files.writeString(file, unnamed + more);
      assertThat(ok(agent, "agent.reload", Map.of()).text("state")).isEqualTo("applied");
      assertThat(agent.name().text()).isEqualTo("van-2");
    }
    Files.writeString(file, unnamed + "node_id: van-3\n");
    assertThat(agent.api().call("agent.reload", Map.of()).text("error"))
        .contains("cannot change node_id");
  }

  @Test
  void aNodeThatCannotStartWithTheFileRunsAsBefore() throws Exception {
    // This program has no broker.
    ApiAnswer answer = reload("labels: {site: north}\nbroker: {enabled: true}\n");
    assertThat(answer.toString()).contains("keeps its earlier settings");
    assertThat(agent.ended()).isNotDone();
    assertThat(agent.node().settings().labels()).doesNotContainKey("site");
    String id = ok(agent, "task.add", Map.of("action", "collect-diagnostics")).text("id");
    await("tasks run").until(() -> status(id).equals("done"));
  }

  @Test
  void aRunningRepairEndsFirstAndTheNewestFileWinsBeforeTheNextStart() throws Exception {
    Path program = Files.writeString(folder.resolve("slow"), slow());
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    String actions =
        "remediation: {mode: auto, actions: {slow: {handler: command, command: "
            + program
            + "}}}\n";
    assertThat(reload(actions).document()).containsEntry("state", "applied");
    String id = add("slow");
    String next = add("slow");
    await("the program runs").until(() -> Files.exists(seen.resolve("began")));
    assertThat(reload("labels: {site: south}\n").text("state")).isEqualTo("waiting");
    assertThat(reload("labels: {site: north}\n").text("state")).isEqualTo("waiting");
    Files.createFile(seen.resolve("go"));
    await("the file applies")
        .until(() -> "north".equals(agent.node().settings().labels().get("site")));
    assertThat(status(id)).isEqualTo("done");
    await("the next one is refused").until(() -> status(next).equals("failed"));
    assertThat(Files.readAllLines(seen.resolve("began"))).hasSize(1);
  }

  @Test
  void aScriptRunsOnOverReloadsAndWithdrawnConsentStopsThoseThatWait() throws Exception {
    assertThat(reload("accept: {scripts: true}\n").text("state")).isEqualTo("applied");
    // Under root, nobody runs a shared script.
    Files.setPosixFilePermissions(seen, PosixFilePermissions.fromString("rwxrwxrwx"));
    ok(agent, "swarm.create", Map.of("title", "North Sea", "no_broker", true));
    ok(
        agent,
        "config.share",
        Map.of(
            "file", "fleet.yaml", "text", "scripts: [slow]\n", "scripts", Map.of("slow", slow())));
    String id = add("slow");
    String next = add("slow");
    await("the script runs").until(() -> Files.exists(seen.resolve("began")));

    assertThat(reload("").text("state")).isEqualTo("applied");
    assertThat(reload("").text("state")).isEqualTo("applied");
    assertThat(status(id)).isEqualTo("running");
    Files.createFile(seen.resolve("go"));

    await("both have ended")
        .until(() -> status(id).equals("done") && status(next).equals("failed"));
    assertThat(Files.readAllLines(seen.resolve("began"))).hasSize(1);
  }

  private String slow() {
    return "#!/bin/sh\ncd '" + seen + "'; echo >>began; until [ -e go ]; do sleep 0.1; done\n";
  }

  private String add(String action) {
    return ok(agent, "task.add", Map.of("action", action, "unchecked", true)).text("id");
  }

  private String status(String id) {
    return ok(agent, "task.show", Map.of("id", id)).text("task", "status");
  }
}
