package io.echofield.swarmkit.tools.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Fuzzer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests that an agent declines, so that the launcher starts Java. */
class QuickCommandsTest {
  private static final String BUILD = "1.0 abc";
  private static final String ZONE = System.getenv().getOrDefault("TZ", "");

  private final List<String> calls = new ArrayList<>();
  private ApiAnswer answer = new ApiAnswer(Exit.DEGRADED, Map.of("nodes", List.of()));
  private final QuickCommands commands = new QuickCommands(new OneAnswer(), BUILD);

  @Test
  void theReplyHasTheExitCodeAndTheOutput() {
    assertThat(commands.run(request("node list -ojson"))).contains("2\n{\"nodes\":[]}\n\4");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "task add noop",
        "node forget list",
        "config check",
        "-n status version",
        "status version",
        "watch",
        "status --help",
        "status --dry-run",
        "status --config other.yaml",
        "status -c other.yaml",
        "-c other.yaml check health",
        "status -qn other",
        "status -n other",
        "status --data-dir=other",
        "task list --limit many"
      })
  void otherCommandsAndOptionsReachNoCall(String line) {
    assertThat(commands.run(request(line))).isEmpty();
    assertThat(calls).isEmpty();
  }

  @Test
  void anotherBuildOrTimeZoneIsDeclined() {
    assertThat(commands.run(request("1.1 def", ZONE, "node list"))).isEmpty();
    assertThat(commands.run(request(BUILD, "ODD-3:17", "node list"))).isEmpty();
    assertThat(calls).isEmpty();
  }

  @Test
  void anErrorOfTheAgentIsDeclined() {
    answer = ApiAnswer.error(Exit.UNAVAILABLE, "the agent is stopping", "");

    assertThat(commands.run(request("check health"))).isEmpty();
  }

  @Test
  void aLongListIsDeclinedBeforeItsNextPage() {
    Map<String, String> task = Map.of("id", "a".repeat(QuickCommand.OUTPUT_BYTES_MAX));
    answer = new ApiAnswer(Exit.OK, Map.of("tasks", List.of(task), "next", "1"));

    assertThat(commands.run(request("task list -o jsonl"))).isEmpty();
    assertThat(calls).containsExactly("task.list");
  }

  @Test
  void noRequestBreaksTheParser() {
    Fuzzer.test(
        Fuzzer.Target.ofText(
            "request",
            List.of(request("check health -w80: --critical=50:")),
            Fuzzer.NoRefusal.class,
            text -> QuickRequest.parse(text).ifPresent(QuickRequest::onlyReads)));
  }

  private static String request(String line) {
    return request(BUILD, ZONE, line);
  }

  private static String request(String build, String zone, String line) {
    return String.join("\0", build, zone, "0", "", "", "", line.replace(' ', '\0'), "");
  }

  private final class OneAnswer implements AgentCalls {
    @Override
    public ApiAnswer call(String name, Map<String, Object> arguments) {
      calls.add(name);
      return answer;
    }

    @Override
    public void close() {}
  }
}
