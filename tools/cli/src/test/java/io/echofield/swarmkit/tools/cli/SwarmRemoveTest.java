package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SwarmRemoveTest {
  private static final String MEMBERS =
      """
      {"schema": "x", "members": [
        {"node": "van", "key": "0123456789abcdef", "state": "degraded"},
        {"node": "lost", "key": "fedcba9876543210", "state": "silent"}]}
      """;

  @ParameterizedTest
  @CsvSource({
    "van, true, n, true, false",
    "VAN, true, '', true, false",
    "01234567, true, y, true, true",
    "van --yes, true, n, false, true",
    "van, false, n, false, true",
    "lost, true, n, false, true"
  })
  void onlyAPersonIsAskedAndOnlyAboutAMachineInContact(
      String arguments, boolean terminal, String answer, boolean asks, boolean removes)
      throws IOException {
    ScriptedAgent agent = new ScriptedAgent();
    agent.answers("swarm.members", MEMBERS);
    agent.answers("swarm.remove", "{\"schema\": \"x\", \"node\": \"van\"}");
    agent.atTerminal = terminal;
    agent.typed = answer + "\n";

    int exit = agent.run(("swarm remove " + arguments).split(" ", -1));

    assertThat(exit).isEqualTo(removes ? 0 : Exit.DENIED);
    assertThat(agent.err().contains("Remove van? [y/N]")).isEqualTo(asks);
    assertThat(agent.asked.toString().contains("swarm.remove")).isEqualTo(removes);
    assertThat(agent.out().contains("echofield swarm invite van")).isEqualTo(removes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost", "lost --yes", "fedcba98 --yes", "lost -o json"})
  void waitingDataIsNamed(String arguments) throws IOException {
    ScriptedAgent agent = new ScriptedAgent();
    agent.answers("swarm.members", MEMBERS);
    agent.answers("swarm.remove", "{\"schema\": \"x\", \"node\": \"lost\"}");
    agent.answers(
        "file.list",
        """
        {"schema": "x", "sources": [
          {"node": "lost", "source": "camera", "waiting_files": 3},
          {"node": "lost", "source": "restored", "waiting_files": 0, "waits": "out_of_step"},
          {"node": "lost", "source": "idle", "waiting_files": 0}]}
        """);

    assertThat(agent.run(("swarm remove " + arguments).split(" ", -1))).isZero();
    assertThat(agent.err())
        .contains("lost had not delivered", "camera: 3 files", "restored: possibly some")
        .doesNotContain("idle");
  }
}
