package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** All commands read a time in the same way, and say how. */
class TimeOptionsTest {
  private final ScriptedAgent agent = new ScriptedAgent();

  static List<String> options() {
    return List.of(
        "task add notify --expires",
        "agent pause --for",
        "swarm pause --for",
        "health history --since",
        "status --timeout",
        "node away van --until",
        "ack van --until");
  }

  private int run(String line) {
    return agent.run(line.split(" ", -1));
  }

  @ParameterizedTest
  @MethodSource("options")
  void aUnitWithTwoMeaningsIsRefused(String option) {
    assertThat(run(option + " 3M")).isEqualTo(Exit.USAGE);
    assertThat(agent.err()).contains("M could mean minutes or months, so write 3m or 90d");
    assertThat(agent.asked).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("options")
  void zeroIsRefused(String option) {
    for (String zero : List.of("0", "0s", "0.0h", "PT0S")) {
      assertThat(run(option + " " + zero)).as(zero).isEqualTo(Exit.USAGE);
    }
    assertThat(agent.asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1ms, 1, 1 s",
    "500ms, 1, 1 s",
    "1.5, 2, 2 s",
    "6m, 360, 6 min",
    "1H30M, 5400, 90 min"
  })
  void callsGetWholeSecondsRoundedUp(String typed, long seconds, String said) throws IOException {
    agent.answers("task.add", "{\"id\":\"0123\"}");
    assertThat(run("task add notify --expires " + typed)).isZero();
    assertThat(agent.asked.get(0)).contains("expires_s=" + seconds + ",");
    assertThat(agent.out()).isEqualTo("added 0123\n");
    assertThat(agent.err()).isEqualTo("It expires unless it starts within " + said + ".\n");

    agent.answers("health.history", "{\"since_s\":%s}".formatted(seconds));
    assertThat(run("health history --since " + typed)).isZero();
    assertThat(agent.asked.get(1)).endsWith("since_s=" + seconds + "}");
    assertThat(agent.err()).isEqualTo("The last " + said + ":\n");
  }

  @ParameterizedTest
  @CsvSource({"agent, van will not start new actions", "swarm, the swarm is paused"})
  void aPauseSaysHowLongItLasts(String what, String said) throws IOException {
    agent.answers(what + ".pause", "{\"node\":\"van\",\"until\":\"%s\"}".formatted(Instant.now()));
    assertThat(run(what + " pause --for 24.12")).isZero();
    assertThat(agent.out()).startsWith(said + " for 24.12 s, until ");

    assertThat(run(what + " pause --for 24.12 --dry-run")).isZero();
    assertThat(agent.out()).contains("from starting actions for 24.12 s;");
  }

  @Test
  void aPauseIsNeverShorterThanItWasGiven() throws IOException {
    agent.answers("agent.pause", "{\"node\":\"van\"}");
    Instant before = Instant.now();
    assertThat(run("agent pause --for 2ms")).isZero();
    String until = agent.asked.get(0).replaceFirst(".*until=([^}]*)}", "$1");
    assertThat(Instant.parse(until)).isAfter(before);
  }
}
