package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** How long a command waits for something that it fetches from a machine. */
class FetchWaitTest {
  private static final String ID = "7c1e04b2".repeat(4);

  private final Queue<Row> outputs = new ArrayDeque<>();
  private final ScriptedAgent agent =
      new ScriptedAgent() {
        @Override
        public ApiAnswer call(String command, Map<String, Object> arguments) {
          return switch (command) {
            case "file.check" ->
                new Row()
                    .with("machines", List.of(new Row().with("node", "hut").with("way", "free")))
                    .ok();
            case "task.add" -> new Row().with("id", ID).ok();
            case "task.output" -> outputs.remove().ok();
            default -> super.call(command, arguments);
          };
        }
      };

  @Test
  void aMachineThatIsAwayFromTheStartIsNotAwaited() {
    outputs.add(open(transfer().with("waits", "away")));

    assertThat(agent.run("logs", "hut", "nginx")).isEqualTo(Exit.DEGRADED);
    assertThat(agent.err()).contains("hut is away");
  }

  @Test
  void aTransferThatHasBegunIsAwaitedAlthoughARestartedAgentReportsNoBytes() {
    outputs.add(open(transfer().with("bytes", 10)));
    outputs.add(open(transfer().with("waits", "away")));
    outputs.add(
        new Row()
            .with("id", ID)
            .with("status", "done")
            .with("stored", true)
            .with("text", "a line"));

    assertThat(agent.run("logs", "hut", "nginx")).as(agent.err()).isZero();
    assertThat(agent.out()).contains("a line");
  }

  private static Row transfer() {
    return new Row().with("id", ID).with("node", "hut").with("status", "running");
  }

  private static Row open(Row transfer) {
    return new Row().with("id", ID).with("status", "running").with("transfer", transfer);
  }
}
