package io.echofield.swarmkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The expected texts are those of release 3775dedd. */
class ScriptEndTest {
  @Test
  void reasonsKeepTheirWordsAndOnlyAnExitHasACode() {
    assertThat(ScriptEnd.exitReason(3)).isEqualTo("the script ended with exit code 3");
    assertThat(ScriptEnd.timeoutReason("5m"))
        .isEqualTo("the script was killed after its timeout of 5m");
    assertThat(ScriptEnd.exitCode("the script ended with exit code -1")).contains("-1");
    assertThat(ScriptEnd.exitCode(ScriptEnd.timeoutReason("5m"))).isEmpty();
  }
}
