package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.value.Faults;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MaskedKeysTest {
  private final MaskedKeys keys = new MaskedKeys("#new:", List.of("collect", "health.checks.mqtt"));
  private final Faults faults = new Faults();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "collect: [{folder: /a}]",
        "collect:\r\n- folder: /a # why\r\n\r\nhealth: {interval: 1m}\r\n",
        "schedules: [{do: a, cron: '@daily'}]\ncollect:\n  - {folder: /a} #written: x\nscripts: [a]\n",
        "  health:\n    interval: >-\n      1m\n  collect: [{topics: [a/#]}]\n",
        "health: {checks: {mqtt: {tank: a/b}, reach: {web: 'http://a/#b'}}}\n"
      })
  void earlierReleasesSeeOnlyTheOtherKeys(String yaml) {
    String received = NewerKeys.split(keys.mask(yaml)).original();
    keys.check("a.yaml", yaml, faults);

    assertThat(NewerKeys.toFlowMapping(NewerKeys.entries(received, faults).stream()))
        .doesNotContain("collect", "mqtt");
    assertThat(faults.inOrder()).isEmpty();
    assertThat(keys.unmask(received)).isEqualTo(yaml);
    assertThat(keys.mask(received)).isEqualTo(received);
    assertThat(keys.foundIn(received)).hasSize(1);
  }

  @Test
  void theMarkerNeverChanges() {
    assertThat(MaskedKeys.SINCE_0_3.mask("collect: []\nhealth: {}\n"))
        .isEqualTo("#since-0.3:collect: []\nhealth: {}\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{collect: [{folder: /a}], health: {interval: 1m}}",
        "{health: {interval: 1m}, collect: [{folder: /a}]}",
        "collect: [{folder: /a, settle: &t 1m}]\nhealth: {interval: *t}"
      })
  void refusesATextThatCannotBeMasked(String yaml) {
    keys.check("a.yaml", yaml, faults);

    assertThat(faults.inOrder()).hasSize(1);
  }
}
