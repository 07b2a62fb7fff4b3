package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Damaged scenarios. */
@io.echofield.swarmkit.testing.Campaign
class ScenarioFuzzTest {
  private static final String TEXT =
      """
      seed 7 # a comment
      cell lan forgetful frame 200 rate 1000
      node a on lan
      node b on lan
      start all
      wait 20s
      cut b lan
      a adds noop for b as pump
      clock b +90d
      link lan loss 0.5 dup 0.1 delay 1ms 2s
      expect task pump done within 30s
      """;

  @Test
  void aLineWithThousandsOfWordsIsRead() {
    assertThat(Scenario.of("mine", "node a on" + " lan".repeat(20_000)).events()).hasSize(1);
  }

  @Test
  void aDamagedScenarioIsReadOrRefused() {
    Fuzzer.test(
        Target.ofText(
            "a scenario",
            List.of(TEXT),
            ScenarioException.class,
            text -> Scenario.of("mine", text)));
  }
}
