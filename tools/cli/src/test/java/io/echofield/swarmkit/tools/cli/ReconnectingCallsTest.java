package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.ProcessMark;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.core.id.NodeId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReconnectingCallsTest {
  private static final ApiAnswer OK = new ApiAnswer(Exit.OK, Map.of());
  private static final RunningAgent FIRST = startedAt(1);
  private static final RunningAgent SECOND = startedAt(2);

  private final List<RunningAgent> called = new ArrayList<>();
  private Optional<RunningAgent> running = Optional.of(FIRST);
  private ApiAnswer firstAnswer = ApiAnswer.error(Exit.DENIED, "wrong token", "");
  private final AgentCalls calls = new ReconnectingCalls(FIRST, () -> running, Run::new);

  private final class Run implements AgentCalls {
    private final RunningAgent agent;

    Run(RunningAgent agent) {
      this.agent = agent;
    }

    @Override
    public ApiAnswer call(String name, Map<String, Object> arguments) {
      called.add(agent);
      return agent.equals(FIRST) ? firstAnswer : OK;
    }

    @Override
    public void close() {}
  }

  @Test
  void aRefusalOfTheSameAgentStands() {
    assertThat(calls.call("task.add", Map.of())).isEqualTo(firstAnswer);
    assertThat(called).containsExactly(FIRST);
  }

  @Test
  void anAgentThatStartsIsUnavailableUntilItCanBeFound() {
    running = Optional.empty();
    assertThat(calls.call("task.show", Map.of()).exit()).isEqualTo(Exit.UNAVAILABLE);

    running = Optional.of(SECOND);
    assertThat(calls.call("task.show", Map.of())).isEqualTo(OK);
  }

  @Test
  void aChangeThatMayHaveBeenMadeIsNotRepeated() {
    firstAnswer = ApiAnswer.error(Exit.UNAVAILABLE, "no answer", "");
    firstAnswer.document().put(Documents.UNANSWERED, true);
    running = Optional.of(SECOND);

    assertThat(calls.call("task.retry", Map.of()).isUnanswered()).isTrue();
    assertThat(calls.call("task.show", Map.of())).isEqualTo(OK);
    assertThat(called).containsExactly(FIRST, SECOND);
  }

  private static RunningAgent startedAt(long second) {
    Path data = Path.of("/data");
    return new RunningAgent(
        new NodeId("base"),
        new ProcessMark(second, ""),
        data,
        new HostPort("127.0.0.1", 1),
        data.resolve("http.token"),
        Instant.ofEpochSecond(second));
  }
}
