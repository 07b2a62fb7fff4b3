package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node runs with a file of the release 0.1.0 that has errors today. */
@Needs.Time
@Gate
class EarlierFilesIT {
  private final List<String> received = new CopyOnWriteArrayList<>();
  @TempDir Path folder;
  private SettingsFixture machine;
  private HttpServer server;
  private String earlier;
  private Agent agent;

  @BeforeEach
  void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
          received.add(call.getRequestURI().getPath() + " " + body);
          call.sendResponseHeaders(204, -1);
          call.close();
        });
    server.start();
    machine = new SettingsFixture(folder);
    String host = "http://127.0.0.1:" + server.getAddress().getPort();
    SettingsFixture.write(machine.work.resolve("addresses"), host + "/$IN_FILE\n");
    earlier =
        """
        notices:
          to:
            - {webhook: 'HOST/hook', template: '{"title": "{{ node }}", "from": "{node}"}'}
            - HOST/$MY_HOOK
            - file:addresses
        """
            .replace("HOST", host);
    write(earlier);
    SettingsLoader loader = new SettingsLoader(machine.surroundings());
    SettingsResult.Loaded loaded = (SettingsResult.Loaded) loader.load(AgentFlags.none());
    agent = Agent.start(loaded, RunningAgents.of(machine.surroundings()), Optional.empty());
    agent.reloadFrom(() -> loader.load(AgentFlags.none()));
  }

  @AfterEach
  void stop() {
    agent.close();
    server.stop(0);
  }

  private void write(String yaml) {
    machine.file("node_id: van\ndata_dir: data\n" + yaml);
  }

  private ApiAnswer reload(String yaml) {
    write(yaml);
    return agent.api().call("agent.reload", Map.of());
  }

  private String problems() {
    return ok(agent, "status", Map.of()).rows("problems").toString();
  }

  @Test
  void alertsGoWhereTheyDid() {
    assertThat(ok(agent, "notices.test", Map.of()).isError()).isFalse();
    assertThat(received)
        .contains("/hook {\"title\": \"{{ node }}\", \"from\": \"van\"}")
        .anyMatch(call -> call.startsWith("/$MY_HOOK {"))
        .anyMatch(call -> call.startsWith("/$IN_FILE {"));
  }

  @Test
  void aReloadNamesTheErrorsRefusesOnlyNewOnesAndEndsTheProblem() {
    assertThat(problems()).contains("config-error", "count=2", "echo_config.yaml:5");

    ApiAnswer applied = reload("labels: {site: north}\n" + earlier);
    assertThat(applied.text("state")).isEqualTo("applied");
    assertThat(applied.document().get("notices").toString()).contains("yaml:6", "another tool");
    assertThat(problems()).contains("config-error", "echo_config.yaml:6");

    ApiAnswer refused = reload(earlier + "    - http://127.0.0.1/$NEW_HOOK\n");
    assertThat(refused.exit()).isEqualTo(Exit.CONFIG);
    assertThat(agent.node().settings().labels()).containsEntry("site", "north");

    assertThat(reload("").text("state")).isEqualTo("applied");
    assertThat(problems()).doesNotContain("config-error");
  }
}
