package io.echofield.swarmkit.app.settings.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleEvaluationTest {

  private static final Findings FOUND =
      new Findings(
          List.of(
              reading("disk_free_pct", 7_000),
              reading("mem_pct", 41_237),
              reading("load1", 420),
              reading("temp_c", 79_960),
              reading("web_up", 0),
              reading("wan_up", 1_000)),
          List.of(reading("db_stopped", 1_000), reading("wan_2_waits", 1_000)),
          new TreeMap<>(Map.of("web_up", "no process")));

  @TempDir private Path folder;

  private static Reading reading(String name, long milli) {
    return new Reading(name, milli, HealthState.OK);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "disk_free_pct < 10 | True now: disk_free_pct is 7.",
        "disk_free_pct < 7 | Not true now: disk_free_pct is 7, just at the limit.",
        "disk_free_pct < 5 | Not true now: disk_free_pct is 7, 2 above the limit.",
        "mem > 90% | Not true now: mem_pct is 41.2, 48.8 below the limit.",
        "temp_c < 80 | True now: temp_c is 79.96.",
        "load1 > 4 | Not true now: load1 is 0.42, 3.6 below the limit.",
        "web down | True now: web is down (no process).",
        "wan down | Not true now: wan is up.",
        "web down and wan up | True now: web is down (no process) and wan is up.",
        "web down and wan down | Not true now: wan is up.",
        "battery_pct < 5 and wan down | Not true now: wan is up.",
        "battery_pct < 5 | Not known now: there is no reading battery_pct.",
        "db down | Not known now: db was stopped, so rules leave it alone.",
        "wan_2 down | Not known now: wan_2 is not evaluated now.",
        "clock_offset > 5 | Not known now: the check clock failed: no such program.",
        "vpn down and web down | Not known now: there is no reading vpn_up."
      })
  void describesWhetherAndHowFarAConditionIsTrue(String when, String sentence) {
    Settings settings =
        new SettingsFixture(folder)
            .settings(
                """
                health:
                  checks:
                    service: {web: running, db: running, mail: running}
                    reach: {wan: 192.0.2.1, wan_2: 192.0.2.2, vpn: 192.0.2.3}
                    plugin: {clock: /usr/lib/nagios/plugins/check_dummy 0}
                remediation: {rules: [{when: %s, do: {notify: x}}]}
                """
                    .formatted(when));
    RuleEvaluation now =
        new RuleEvaluation(
            settings.checks().named(), FOUND, Map.of("clock", "failed: no such program"));
    assertThat(now.of(settings.remediation().rules().get(0)).sentence()).isEqualTo(sentence);
  }
}
