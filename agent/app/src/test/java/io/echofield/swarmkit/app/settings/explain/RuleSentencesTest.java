package io.echofield.swarmkit.app.settings.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.core.heal.ActionHistory;
import io.echofield.swarmkit.core.heal.ActionRun;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules in sentences, as {@code config check} says them. */
class RuleSentencesTest {
  private static final String CHECKS =
      """
      health:
        interval: 2s
        checks:
          service: {web: "http://127.0.0.1:8080/"}
          reach: {wan: 192.0.2.1}
          plugin: {clock: /usr/lib/nagios/plugins/check_dummy 0}
      remediation:
        mode: auto
        limits: {poweroff: 1 per week}
        rules: [%s]
      """;

  @TempDir private Path folder;

  private RuleSentences told(String rule) {
    return new RuleSentences(new SettingsFixture(folder).settings(CHECKS.formatted(rule)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "{when: web down for 3 cycles, do: [{restart: web}, reboot]}"
            + "| When web has been down for 3 checks (6 s): restart web; if that does not help within"
            + " 2 min: reboot. At most: restart web 3 times in 10 min, 5 an hour, 10 a day;"
            + " reboot once in 6 h, 2 a day.",
        "{when: wan down for 1h and web up, do: poweroff}"
            + "| When wan has been down for 1 h and web is up: power off. At most once in 7 days.",
        "{when: disk_free_pct < 10, do: {clean-directory: /srv/v, older_than: 3d, recursive: true,"
            + " until: 20}}"
            + "| When disk_free_pct has been below 10 for 3 checks (6 s): delete files older than 3"
            + " days in /srv/v and its subfolders until 20 % of the disk is free. At most 3 times in"
            + " 10 min, 5 an hour, 10 a day.",
        "{when: mem_pct >= 90 for 2 of 5 cycles, do: [collect-diagnostics, {notify: full}]}"
            + "| When mem_pct has been 90 or more in 2 of 5 checks (10 s): collect diagnostics,"
            + " then tell \"full\". Once, until the condition clears."
      })
  void aRuleIsDescribedInASentence(String rule, String text) {
    RuleSentences told = told(rule);
    assertThat(told.rules())
        .singleElement()
        .satisfies(one -> {
          assertThat(one.text()).isEqualTo(text);
          assertThat(one.warnings()).isEmpty();
          assertThat(one.dangers()).isEmpty();
          assertThat(one.document())
              .containsEntry("text", text)
              .containsEntry("warnings", List.of());
        });
    assertThat(told.mode()).contains("Mode auto: rules start their actions.");
  }

  @Test
  void anUnknownReadingIsReportedWithTheNearestName() {
    assertThat(told("{when: wbe down, do: {restart: web}}").rules().get(0).warnings())
        .singleElement()
        .asString()
        .contains("no check reports `wbe_up`", "`web_up`", "health.checks.service");
    assertThat(told("{when: clock_offset > 1, do: {restart: web}}").rules().get(0).warnings())
        .isEmpty();
  }

  @ParameterizedTest(name = "{0} until {1}")
  @CsvSource({
    "disk_free_pct <= 10, 5, true",
    "disk_free_pct <= 10, 10, true",
    "disk_free_pct < 10, 10, false",
    "disk_pct >= 90, 5, true",
    "disk_pct >= 90, 20, false",
    "mem_pct >= 90, 5, false"
  })
  void cleaningThatEndsTooEarlyIsReported(String when, int until, boolean isTold) {

    List<String> warnings =
        told("{when: %s, do: {clean-directory: /srv/v, older_than: 3d, until: %s}}"
                .formatted(when, until))
            .rules()
            .get(0)
            .warnings();
    assertThat(warnings)
        .isEqualTo(
            isTold
                ? List.of(
                    "`until: "
                        + until
                        + "` ends the cleaning while `"
                        + when
                        + "` still holds, so it may delete nothing; raise the `until` target")
                : List.of());
  }

  @Test
  void theDescribedLimitOfAllRulesIsTheOneEnforced() {
    String rules = "{when: web down, do: {restart: web}}, {when: wan down, do: reboot}";
    assertThat(told(rules).sharedLimit())
        .contains(
            "All rules together: at most 6 repairs an hour, then one for each rule; one at a time.");
    assertThat(held(rules, 0, 6)).isEmpty();
    assertThat(held(rules, 1, 4)).isEmpty();
    assertThat(held(rules, 1, 5))
        .contains(
            WaitCode.WAIT_LIMIT
                .reason()
                .with("of", ActionHistory.NODE_LIMIT_LABEL)
                .with("limit", "6 in 1h"));
    assertThat(told("{when: web down, do: {notify: web}}").sharedLimit()).isEmpty();
  }

  @Test
  void aRuleMayHaveItsOwnModeAndAllRulesACommonLimit() {
    assertThat(told("{when: web down, do: {restart: web}, mode: dry-run}").rules().get(0).text())
        .contains("restart web. This rule only says what it would do.");
    String limited =
        CHECKS
            .formatted("{when: web down, do: {restart: web}}")
            .replace("poweroff: 1 per week", "all: 2 per day");
    Settings settings = new SettingsFixture(folder).settings(limited);
    assertThat(new RuleSentences(settings).sharedLimit())
        .contains(
            "All rules together: at most 2 repairs a day, then one for each rule; one at a time.");
  }

  /** What keeps the first rule from acting after so many repairs in the last hour. */
  private Optional<Reason> held(String rules, int own, int others) {
    Settings settings = new SettingsFixture(folder).settings(CHECKS.formatted(rules));
    String first = settings.remediation().rules().get(0).name();
    List<ActionRun> actionRuns = new ArrayList<>();
    actionRuns.addAll(Collections.nCopies(own, new ActionRun(first, new ActionName("a"), 1, true)));
    actionRuns.addAll(
        Collections.nCopies(others, new ActionRun("other", new ActionName("b"), 1, true)));
    Healer healer =
        new Healer(
            settings.remediation().rules(),
            new HealingState(0, 0, List.of(), actionRuns),
            action -> Precautions.REPAIR,
            Healer.DEFAULT_VERIFY_MILLIS,
            30_000,
            ActionHistory.DEFAULT_NODE_LIMIT,
            new Random(1));
    return healer
        .rateLimitDelay(healer.episodes().get(0), false, false, 3_600_000)
        .map(Healer.Delay::reason);
  }
}
