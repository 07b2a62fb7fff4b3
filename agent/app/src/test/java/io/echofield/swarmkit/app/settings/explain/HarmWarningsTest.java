package io.echofield.swarmkit.app.settings.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.SettingsFixture;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules that are valid and do harm. */
class HarmWarningsTest {

  @TempDir private Path folder;

  private List<List<String>> dangers(String limits, String... rules) {
    String yaml =
        """
        health:
          checks:
            service: {web: "http://127.0.0.1:8080/", db: {name: postgresql}}
            reach: {wan: 192.0.2.1}
            disk: {video: /srv/video}
            plugin: {clock: /usr/lib/nagios/plugins/check_dummy 0}
        remediation:
          limits: {%s}
          rules: [%s]
        """
            .formatted(limits, String.join(", ", rules));
    return new RuleSentences(new SettingsFixture(folder).settings(yaml))
        .rules().stream().map(RuleSentences.Explanation::dangers).toList();
  }

  private String danger(String rule) {
    List<String> dangers = dangers("", rule).get(0);
    return dangers.isEmpty() ? "" : dangers.getLast();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "{when: web up, do: {restart: web}} | restart web | web up | web down",
        "{when: battery_pct > 5, do: poweroff} | power off | battery_pct > 5 | battery_pct < 5",
        "{when: disk_free_pct > 10, do: {clean-directory: /srv/v, older_than: 3d}}"
            + " | delete files | disk_free_pct > 10 | disk_free_pct < 10",
        "{when: video_pct <= 90, do: {clean-directory: /srv/v, older_than: 3d}}"
            + " | delete files | video_pct <= 90 | video_pct >= 90",
        "{when: mem < 90%, do: {restart: web}} | restart web | mem_pct < 90 | mem_pct > 90",
        "{when: temp_c < 80, do: reboot} | reboot | temp_c < 80 | temp_c > 80",
        "{when: web up and wan up, do: [collect-diagnostics, reboot]}"
            + " | reboot | web up and wan up | web down"
      })
  void warnsOfARuleThatIsTrueOnAHealthyMachine(
      String rule, String effect, String when, String meant) {
    assertThat(danger(rule))
        .isEqualTo(
            "this rule would %s while all is well, because `%s` is then true; did you mean `%s`?"
                .formatted(effect, when, meant));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"web_procs > 0", "disk_pct < 101", "disk_free_mb > 0"})
  void anImpossibleConditionIsNotProposed(String when) {
    assertThat(danger("{when: " + when + ", do: reboot}"))
        .isEqualTo("this rule would reboot while all is well, because `" + when + "` is then true");
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        // a reaction to a good state, not a repair
        "{when: web up, do: {notify: web is back}}",
        "{when: battery_pct > 90, do: {command: /usr/local/sbin/start-camera}}",
        // unusual values on the good side
        "{when: mem_pct < 5, do: {restart: web}}",
        "{when: web_procs < 4, do: {restart: web}}",
        "{when: web_mb < 5, do: {restart: web}}",
        "{when: temp_c < -20, do: poweroff}",
        // one more condition decides
        "{when: web up and mem_pct > 95, do: {restart: web}}",
        "{when: clock_offset < 5, do: {restart: ntp}}",
        "{when: web_stopped < 1, do: {restart: web}}",
        // one bad moment, but not of the network
        "{when: battery_pct < 3 for 1 cycle, do: poweroff}",
        "{when: web down for 1 cycle, do: {restart: web}}",
        "{when: wan down for 1 cycle, do: {notify: the network is away}}",
        "{when: wan down for 1 cycle and web down for 1h, do: reboot}",
        "{when: web down and mem_pct > 95, do: reboot}",
        "{when: web down, do: [{restart: web}, reboot]}",
        "{when: wan down for 1h, do: reboot}"
      })
  void aGoodRuleIsLeftAlone(String rule) {
    assertThat(dangers("", rule).get(0)).isEmpty();
  }

  @Test
  void aRebootForOneServiceIsTheLastResort() {
    assertThat(danger("{when: web down, do: reboot}"))
        .isEqualTo(
            "this reboots the whole machine for one service; try the service first:"
                + " `do: [{restart: web}, reboot]`");
    assertThat(danger("{when: db down for 10m, do: [collect-diagnostics, reboot]}"))
        .contains("{restart: postgresql}");
  }

  @Test
  void oneLostAnswerIsNoReasonForARestart() {
    assertThat(danger("{when: wan down for 1 cycle, do: reboot}"))
        .isEqualTo("one bad reading is enough to reboot; write `wan down for 3 cycles`");
    assertThat(danger("{when: wan_ms > 500 for 1 cycle, do: {restart: openvpn}}"))
        .contains("restart openvpn", "`wan_ms > 500 for 3 cycles`");
    assertThat(danger("{when: load1 > 20 for 1 cycle, do: {restart: web}}")).contains("load1 > 20");
  }

  @ParameterizedTest(name = "reboot: {0}")
  @CsvSource({
    "100 per day, 100",
    "1 per hour, 24",
    "5 per day, 5",
    "1 in 10m, 144",
    "4 per day, 0",
    "1 in 6h, 0",
    "3 per week, 0",
    "0 per day, 0"
  })
  void warnsOfLimitsThatPermitARebootLoop(String limit, int permitted) {
    List<String> dangers =
        dangers("reboot: " + limit, "{when: wan down for 1h, do: [{restart: wwan0}, reboot]}")
            .get(0);
    if (permitted == 0) {
      assertThat(dangers).isEmpty();
    } else {
      assertThat(dangers)
          .singleElement()
          .asString()
          .startsWith("remediation.limits permits " + permitted + " reboots a day")
          .endsWith("write `2 per day`");
    }
  }

  @Test
  void warnsOfARebootThatPreemptsAMilderRepairOfAnotherRule() {
    String mild = "{when: web down for 5 cycles, do: {restart: web}}";
    List<List<String>> both = dangers("", mild, "{when: web down, do: reboot}");
    assertThat(both.get(0)).isEmpty();
    assertThat(both.get(1))
        .containsExactly(
            "another rule would restart web for the same fault, but this one may reboot first;"
                + " write one rule with both actions, this one last");
    assertThat(dangers("", mild, "{when: web down for 1h, do: reboot}").get(1))
        .as("waits until the other one had its chance")
        .isEmpty();
  }
}
