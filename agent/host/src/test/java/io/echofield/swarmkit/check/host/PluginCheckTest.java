package io.echofield.swarmkit.check.host;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.testing.Waits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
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
        .hasMessageStartingWith("cannot check: ");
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
            "the plugin timed out after 0.3 s; give it a longer timeout, up to 15s:"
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
    assertThat(new PluginOutput(output, "").text())
        .isEqualTo("DISK OK - free space: / 3326 MB (56%);");
    assertThat(numbers("d", output))
        .extracting(Reading::text)
        .containsExactly(
            "d_boot 68 ok",
            "d_home 69357 ok",
            "d_left_out 1 ok",
            "d_root 2643 ok",
            "d_rta 0.041 ok",
            "d_time_x_s 12.5 ok",
            "d_up_2 7 ok");
  }

  @Test
  void aValueThatOnlyBeginsLikeANumberIsLeftOut() {
    assertThat(numbers("d", "OK | g=0x10 h=1.2.3 t=12:30 a=1.5,b=2"))
        .extracting(Reading::text)
        .containsExactly("d_a 1.5 ok", "d_b 2 ok", "d_left_out 3 ok");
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
    assertThat(numbers("x", output.toString()))
        .hasSize(PluginNumbers.NUMBERS_MAX + 1)
        .contains(
            new Reading(
                "x_left_out", (20_000 - PluginNumbers.NUMBERS_MAX) * 1_000L, HealthState.OK));
    assertThat(numbers("x", "a".repeat(65_536) + "|" + "a".repeat(65_536))).isEmpty();
    assertThat(numbers("x", "|'" + "a''".repeat(20_000) + "'=1")).hasSize(1);
  }

  @Test
  void longLabelsThatDifferAtTheirEndsGetAReadingEach() {
    String folder = " /media/station/recordings/camera-";
    PluginNumbers numbers =
        new PluginOutput("OK |" + folder + "north=111MB;;;0;900" + folder + "south=888MB", "")
            .numbers("disks");

    assertThat(numbers.readings())
        .extracting(Reading::text)
        .containsExactly(
            "disks_media_station_recordings_c 111 ok", "disks_recordings_camera_south 888 ok");
    assertThat(numbers.reasons())
        .containsExactly(Map.entry("disks_recordings_camera_south", "label" + folder + "south"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          t=1 t=2 t_2=3                  | x_t 1, x_t_2 3, x_t_3 2
          a-b=1 A.B=2                    | x_a_b 1, x_a_b_2 2
          温度=1 湿度=2                   | x_ 1, x_2 2
          a=.5 b=+3 c=-.25 d=1e-999999   | x_a 0.5, x_b 3, x_c -0.25, x_d 0
          in=1234567890123456c           | x_in 1234567890123456
          in=12345678901234567890c a=1   | x_a 1, x_left_out 1
          a=1e100 b=1e99999999999 c=NaN  | x_left_out 3
          a = 1 b= 2 left_out=9          | x_left_out 9, x_left_out_2 2
          """)
  void everyValueIsReadExactlyOrCountedAsLeftOut(String data, String readings) {
    assertThat(numbers("x", "OK|" + data))
        .extracting(reading -> reading.name() + " " + Reading.decimal(reading.milli()))
        .containsExactly(readings.split(", "));
  }

  @ParameterizedTest(name = "{0} numbers, exit code {1}")
  @CsvSource({"20, 0, 20,", "40, 0, 33, 8 values are left out", "40, 2, 33, CELLS"})
  void theNodeSaysWhichNumbersItLeavesOut(int cells, int exit, int details, String reason)
      throws Exception {
    String data =
        IntStream.rangeClosed(1, cells).mapToObj(i -> " cell" + i + "=3.3V").collect(joining());
    Findings found = look("/bin/sh -c 'echo \"CELLS |" + data + "\"; exit " + exit + "'");

    assertThat(found.details()).hasSize(details);
    assertThat(found.reasons().get("clock_up")).isEqualTo(reason);
    assertThat(found.reasons().get("clock_left_out"))
        .isEqualTo(
            reason == null ? null : "a plugin may report at most 32 values: cell33 and 7 more");
  }

  @Test
  void aWarningOnStandardErrorIsNeitherTheReasonNorData() throws Exception {
    Findings found =
        look(
            "/bin/sh -c 'echo \"old | x=1\" >&2; echo \"CRITICAL - late|offset=9\";"
                + " echo y=2; exit 2'");

    assertThat(found.reasons()).containsExactly(Map.entry("clock_up", "CRITICAL - late"));
    assertThat(found.details()).extracting(Reading::text).containsExactly("clock_offset 9 ok");
  }

  @Test
  void withoutAFirstLineTheReasonIsTheNextOneOrTheError() {
    assertThat(new PluginOutput("|a=1\n\033[31mit is late\033[0m\r\n", "old").text())
        .isEqualTo("it is late");
    assertThat(new PluginOutput("", "bad option\nusage: check").text()).isEqualTo("bad option");
    assertThat(new PluginOutput("", "Traceback (most recent call last):\n  x\nKeyError: 1").text())
        .isEqualTo("KeyError: 1");
  }

  private static List<Reading> numbers(String check, String output) {
    return new PluginOutput(output, "").numbers(check).readings();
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
