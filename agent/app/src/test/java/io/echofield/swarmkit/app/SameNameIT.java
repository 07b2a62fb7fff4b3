package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two machines from one image have one host name, and keys of their own. */
@Needs.Mosquitto
class SameNameIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String NAME = "raspberrypi";

  /** In 5 s with a beacon a second, and health, head and tail after a change. */
  private static final long CALM_FRAMES_MAX = 30;

  @TempDir Path folder;

  @Test
  @Shows("I-2")
  void bothNodesStayConnectedAndReportTheNameClash() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder);
        Agent a = start("a", "mqtt://127.0.0.1:" + broker.port());
        Agent b = start("b", "mqtt://127.0.0.1:" + broker.port())) {
      converge(a.api(), b.api());
      long before = sent(a.api()) + sent(b.api());
      await()
          .pollDelay(Duration.ofSeconds(5))
          .until(() -> sent(a.api()) + sent(b.api()) - before <= 2 * CALM_FRAMES_MAX);
      assertThat(broker.log().split("New client connected", -1)).as("no reconnect").hasSize(3);
    }
  }

  @Test
  @Shows("W-5")
  void eachNodeWritesItsOwnFolder() throws Exception {
    Path shared = folder.resolve("shared");
    try (Agent a = start("a", "file:" + shared);
        Agent b = start("b", "file:" + shared)) {
      converge(a.api(), b.api());
      try (Stream<Path> nodes = Files.list(shared.resolve("swarm"))) {
        assertThat(nodes.map(node -> node.getFileName().toString()).sorted())
            .hasSize(2)
            .first()
            .isEqualTo(NAME);
      }
    }
  }

  private static void converge(AgentCalls a, AgentCalls b) {
    a.call("task.add", Map.of("action", "notify", "on", NAME, "params", Map.of("text", "a")));
    b.call("task.add", Map.of("action", "notify", "on", NAME, "params", Map.of("text", "b")));
    for (AgentCalls agent : List.of(a, b)) {
      await(TIMEOUT)
          .untilAsserted(() ->
              assertThat(rows(agent, "task.list", "tasks"))
                  .extracting(task -> task.get("status"))
                  .containsExactly("done", "done"));
      for (String call : List.of("status", "node.list")) {
        await(TIMEOUT)
            .untilAsserted(() ->
                assertThat(rows(agent, call, "problems"))
                    .anySatisfy(problem -> {
                      assertThat(problem).containsEntry("code", "same-name");
                      assertThat(problem.get("fields").toString())
                          .contains("count=2", "name=" + NAME, "(this node)");
                    }));
      }
      assertThat(rows(agent, "node.list", "nodes"))
          .extracting(node -> (String) node.get("node"))
          .hasSize(2)
          .anyMatch(node -> node.startsWith(NAME + " (key "));
    }
    await(TIMEOUT)
        .untilAsserted(() ->
            assertThat(a.call("ledger.hash", Map.of()).document().get("ledger"))
                .isEqualTo(b.call("ledger.hash", Map.of()).document().get("ledger")));
  }

  private Agent start(String machine, String link) throws AgentException {
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home-" + machine), NAME, folder.resolve("none.yaml"));
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.DATA_DIR, folder.resolve(machine).toString())
            .with(Flag.HEALTH_INTERVAL, "1s")
            .with(Flag.SYNC_INTERVAL, "1s")
            .with(Flag.LINK, link);
    SettingsResult result = new SettingsLoader(here).load(flags);
    Settings settings = ((SettingsResult.Loaded) result).settings();
    return Agent.start(settings, RunningAgents.of(here), Optional.empty());
  }

  private static long sent(AgentCalls agent) {
    return (Long) rows(agent, "link.list", "links").get(0).get("sent_frames");
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> rows(AgentCalls agent, String call, String field) {
    Object rows = agent.call(call, Map.of()).document().get(field);
    return rows == null ? List.of() : (List<Map<String, Object>>) rows;
  }
}
