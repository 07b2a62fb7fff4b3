package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.ProcessMark;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.core.id.NodeId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentChoiceTest {
  @Test
  void nodesOfOneNameAreChosenByTheirFolders() {
    Failure failure =
        AgentChoice.ambiguousAgentFailure(List.of(agent("base", "/a"), agent("base", "/b c")));
    assertThat(failure).hasMessage("2 nodes called base are running");
    assertThat(failure.next()).isEqualTo("choose one with --data-dir /a or --data-dir '/b c'");
  }

  @Test
  void otherNodesAreChosenByName() {
    Failure failure =
        AgentChoice.ambiguousAgentFailure(List.of(agent("base", "/a"), agent("van", "/b")));
    assertThat(failure).hasMessage("several agents are running: base (/a), van (/b)");
  }

  private static RunningAgent agent(String name, String folder) {
    Path dataDir = Path.of(folder);
    return new RunningAgent(
        new NodeId(name),
        new ProcessMark(2, ""),
        dataDir,
        new HostPort("127.0.0.1", 1),
        dataDir.resolve("http.token"),
        Instant.EPOCH);
  }

  @Test
  void aServiceThatStopsIsNotTakenForOneThatHasLostItsDisk(@TempDir Path root) {
    Path data = root.resolve("data");
    ApiAnswer stopping =
        AgentChoice.calls(agent(data, root.resolve("run/token")), 1_000).call("status", Map.of());

    assertThat(stopping.exit()).isEqualTo(Exit.UNAVAILABLE);
    assertThat(stopping.text("error")).isEqualTo("base is stopping");
    assertThatThrownBy(() -> AgentChoice.calls(agent(data, data.resolve("token")), 1_000))
        .hasMessageContaining("its data is no longer in");
  }

  private static RunningAgent agent(Path data, Path token) {
    HostPort http = new HostPort("127.0.0.1", 1);
    return new RunningAgent(
        new NodeId("base"), new ProcessMark(1, "1"), data, http, token, Instant.EPOCH);
  }
}
