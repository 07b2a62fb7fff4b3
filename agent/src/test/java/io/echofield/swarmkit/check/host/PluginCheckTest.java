package io.echofield.swarmkit.check.host;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.testing.Waits;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PluginCheckTest {
  @ParameterizedTest(name = "exit code {0}")
  @CsvSource({"0, 1000, OK", "1, 1000, DEGRADED", "2, 0, CRITICAL"})
  void theExitCodeDeterminesTheState(int exit, long milli, HealthState state) throws Exception {
    Findings found =
        look("/bin/sh -c 'echo \"CLOCK it is so|offset=-0.5s;1;2\"; exit " + exit + "'");
    assertThat(found.readings()).containsExactly(new Reading("clock_up", milli, state));
    assertThat(found.details()).containsExactly(new Reading("clock_offset", -500, HealthState.OK));
    assertThat(found.reasons().get("clock_up"))
        .isEqualTo(state == HealthState.OK ? null : "CLOCK it is so");
  }

  @ParameterizedTest(name = "\"{0}\"")
  @ValueSource(
      strings = {"/bin/sh -c 'echo no answer; exit 3'", "/bin/sh -c 'exit 77'", "/no/such"})
  void aPluginThatCannotCheckGivesAnErrorAndNoState(String command) {
    assertThatThrownBy(() -> look(command))
        .isInstanceOf(CheckException.class)
        .hasMessageStartingWith("cannot look: ");
  }

  @Test
  void aLatePluginNeedsALongerTimeout() {
    PluginCheck check = new PluginCheck("clock", List.of("/bin/sleep", "60"));
    // The message names the time that was left when the check began, which a stall shortens.
    await().untilAsserted(() -> assertIsLate(check));
  }

  private static void assertIsLate(PluginCheck check) {
    assertThatThrownBy(() -> check.look(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(300)))
        .isInstanceOf(CheckException.class)
        .hasMessage(
            "the plugin did not end in 0.3 s; give it a longer timeout, up to 15s:"
                + " health.checks.plugin.clock.timeout");
  }

  @Test
  void performanceDataBecomesNumbers() {
    String output =
        """
        DISK OK - free space: / 3326 MB (56%);|/=2643MB;5948;5958;0;5968
        /boot 68 MB (69%);
        /var/log 819 MB | /boot=68MB;88;93;0;98 'Time ''x'' (s)'=1.25e1s
        up=7 /home=69357MB;253404;253409;0;253414 broken=U rta=0,041ms
        """;
    assertThat(PluginOutput.text(output)).isEqualTo("DISK OK - free space: / 3326 MB (56%);");
    assertThat(PluginOutput.numbers("d", output))
        .extracting(Reading::text)
        .containsExactly(
            "d_boot 68 ok",
            "d_home 69357 ok",
            "d_root 2643 ok",
            "d_rta 0.041 ok",
            "d_time_x_s 12.5 ok");
  }

  @Test
  void aFloodOfNumbersIsBounded() {
    StringBuilder output = new StringBuilder("OK|");
    for (int i = 0; i < 10_000; i++) {
      output
          .append("a_rather_long_label_of_a_number_")
          .append(i)
          .append("=1 b")
          .append(i)
          .append("=99e99 ");
    }
    assertThat(PluginOutput.numbers("x", output.toString()))
        .hasSizeLessThanOrEqualTo(PluginOutput.NUMBERS_MAX);
    assertThat(PluginOutput.numbers("x", "a".repeat(65_536) + "|" + "a".repeat(65_536))).isEmpty();
  }

  @ParameterizedTest(name = "\"{0}\"")
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "/a  b\tc, /a|b|c",
        "/a 'b c' \"d 'e'\", /a|b c|d 'e'",
        "/a x'y z' '', /a|xy z|",
        "/a $(id) * ';', /a|$(id)|*|;"
      })
  void aCommandIsSplitAtBlanks(String line, String words) {
    assertThat(plugin(line).command()).containsExactly(words.split("\\|", -1));
  }

  @ParameterizedTest(name = "\"{0}\"")
  @ValueSource(strings = {"", "check_ntp -H x", "/a 'b", "../a", "/a ; rm -r /"})
  void otherCommandsAreRefused(String line) {
    assertThat(Plugin.parse(line).<String>fold(Plugin::text, reason -> reason))
        .matches("(must|has) .*");
  }

  private static Plugin plugin(String line) {
    return Plugin.parse(line)
        .fold(
            good -> good,
            reason -> {
              throw new IllegalArgumentException(reason);
            });
  }

  private static Findings look(String command) throws CheckException {
    List<String> words = plugin(command).command();
    return new PluginCheck("clock", words).look(Waits.ampleDeadlineNanos());
  }
}
