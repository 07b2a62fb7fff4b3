package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.ProcessMark;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.core.id.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class AgentReleaseTest {
  @ParameterizedTest
  @ValueSource(strings = {"0.1.0-SNAPSHOT", "0.3.0"})
  void anAgentBelowTheOldestReleaseMustBeRestarted(String version) throws IOException {
    Failure failure = refusalOf("echofield-cli-" + version + ".jar").orElseThrow();

    assertThat(failure).hasMessageStartingWith("van still runs " + version + ", which is too old");
    assertThat(failure.next()).startsWith("restart it").endsWith("agent stop --data-dir /srv/van");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echofield-cli-0.4.0.jar", "echofield-cli-0.10.0.jar", "own-0.1.0.jar"})
  void otherAgentsAreCalled(String jar) throws IOException {
    assertThat(refusalOf(jar)).isEmpty();
  }

  /** Checks a process that has this jar in its command line. */
  private static Optional<Failure> refusalOf(String jar) throws IOException {
    String classPath = "/opt/lib/a.jar:/opt/lib/" + jar + ":/opt/lib/z.jar";
    Process process = new ProcessBuilder("sh", "-c", "echo; read line", "-cp", classPath).start();
    try {
      assertThat(process.getInputStream().read()).isEqualTo('\n');
      Path data = Path.of("/srv/van");
      RunningAgent agent =
          new RunningAgent(
              new NodeId("van"),
              new ProcessMark(process.pid(), ""),
              data,
              new HostPort("127.0.0.1", 1),
              data.resolve("http.token"),
              Instant.EPOCH);
      return Optional.ofNullable(
          catchThrowableOfType(Failure.class, () -> AgentRelease.requireSupported(agent)));
    } finally {
      process.destroy();
    }
  }
}
