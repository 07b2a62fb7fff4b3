package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Error messages on wrong usage contain none of picocli's own terms. */
class PlainWordsTest {
  private final ScriptedAgent agent = new ScriptedAgent();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "task add | echofield: task add needs ACTION; see echofield task add --help",
        "task add x --priority y | echofield: --priority: 'y' is not a whole number in range; see"
            + " echofield task add --help",
        "status -o xml | echofield: --output must be table, json, jsonl or csv, not \"xml\"; see"
            + " echofield status --help"
      })
  void reportsWrongUsageInPlainWords(String words, String line) {
    assertThat(agent.run(words.split(" "))).isEqualTo(Exit.USAGE);
    assertThat(agent.err().strip()).isEqualTo(line);
  }

  @Test
  void checkReportsWrongUsageInItsOneLine() {
    agent.run("check", "foo");
    assertThat(agent.out())
        .startsWith(
            "ECHOFIELD UNKNOWN: WHAT must be health, swarm, ledger, outbox or tasks, not \"foo\"");
    agent.run("check");
    assertThat(agent.out()).startsWith("ECHOFIELD UNKNOWN: check needs WHAT");
  }

  @Test
  void nextStepsNameTheStoppedNode() {
    Map<String, Object> told =
        Map.of(
            "links",
            List.of(Map.of("next", "echofield agent run", "reason", "echofield agent run")));
    assertThat(StartAdvice.substitute(told, "echofield agent run -n van-2"))
        .isEqualTo(
            Map.of(
                "links",
                List.of(
                    Map.of(
                        "next", "echofield agent run -n van-2", "reason", "echofield agent run"))));
  }
}
