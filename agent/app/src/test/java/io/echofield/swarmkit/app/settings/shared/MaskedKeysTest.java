package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.value.Faults;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaskedKeysTest {
  private final MaskedKeys keys =
      new MaskedKeys(
          NewSetting.key("0.3", "collect"),
          NewSetting.key("0.3", "health.checks.mqtt"),
          NewSetting.key("0.4", "presence"),
          NewSetting.key("0.4", "collect.except"),
          NewSetting.key("0.4", "health.checks.mqtt.*.unit"),
          NewSetting.value("0.4", "collect.delete", "when-full"),
          NewSetting.value("0.4", "collect.broker", "mqtts:.*").hidingItem());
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

    assertThat(ReleaseMask.toFlowMapping(NewerKeys.entries(received, faults).stream()))
        .doesNotContain("collect", "mqtt");
    assertThat(faults.inOrder()).isEmpty();
    assertThat(keys.unmask(received)).isEqualTo(yaml);
    assertThat(keys.mask(received)).isEqualTo(received);
    assertThat(keys.foundIn(received).values())
        .singleElement()
        .isIn("collect", "health.checks.mqtt");
  }

  static Stream<Arguments> textsWithTheirViewOn030() {
    return Stream.of(
        Arguments.of(
            """
            ---
            # The stations
            presence: 14d
            collect:   # all of it
              - except:
                  - "*.db"   # in use
                folder: "/srv/caméra #1"
                delete: true

            # - folder: /old
              - {folder: /b, delete: 7d, only: ['*.jpg', "[a-c]*"]}
              - folder: /c
                'delete': "When-Full"
              - topics: [a/#]
            health:
              interval: 1m
            """,
            """
            collect:
              - {folder: "/srv/caméra #1"}
              - {folder: /b, delete: 7d, only: ['*.jpg', "[a-c]*"]}
              - {folder: /c}
              - {topics: [a/#]}
            health: {interval: 1m}
            """),
        Arguments.of(
            "collect: [{folder: /a,\n  delete: when-full},\n ]", "collect: [{folder: /a}]"),
        Arguments.of(
            "\uFEFFcollect:\r\n- folder: /a\r\n  except: x\r\n", "collect: [{folder: /a}]"),
        Arguments.of(
            "  collect:\n    folder: /a\n    delete: 1d\n    except: x\n", "collect: {folder: /a}"),
        Arguments.of(
            "collect:\n- {folder: /a, except: &x [b], delete: &d when-full}\n- {folder: /b, only: *x, delete: *d}",
            "collect: [{folder: /a}, {folder: /b, only: [b]}]"),
        Arguments.of(
            "collect: [{topics: a, broker: 'mqtts://localhost'}, {topics: b}]",
            "collect: [{topics: b}]"),
        Arguments.of(
            "health:\n  interval: 1m\n  checks: {mqtt: {tank: {topic: a, unit: l}}}\n",
            "health: {interval: 1m, checks: {mqtt: {tank: {topic: a}}}}"),
        Arguments.of(
            "schedules: [{do: a, cron: '@daily'}]\npresence: 14d\n",
            "schedules: [{do: a, cron: '@daily'}]"),
        Arguments.of("presence: sometimes", ""));
  }

  @ParameterizedTest
  @MethodSource("textsWithTheirViewOn030")
  void eachReleaseSeesWhatItKnows(String yaml, String on030) {
    String received = NewerKeys.split(keys.mask(yaml)).original();
    keys.check("a.yaml", yaml, faults);
    // This is how 0.3.0 removes its mask.
    String unmaskedBy030 = received.replaceAll("(?md)^(?:[^#\n]*\\} )?#since-0\\.3:", "");

    assertThat(parsed(unmaskedBy030)).isEqualTo(parsed(on030));
    assertThat(parsed(received)).isEqualTo(parsed(keys.mask(on030)));
    assertThat(faults.inOrder()).isEmpty();
    assertThat(received).hasLineCount((int) yaml.lines().count());
    assertThat(keys.unmask(received)).isEqualTo(yaml);
    assertThat(keys.mask(received)).isEqualTo(received);
  }

  private String parsed(String yaml) {
    return ReleaseMask.toFlowMapping(NewerKeys.entries(yaml, faults).stream());
  }

  @Test
  void saysWhatEachReleaseAddsAndThatNothingIsDeleted() {
    assertThat(keys.foundIn("collect: [{except: a}, {except: b, delete: when-full}]"))
        .containsExactly(
            Map.entry("0.3", "collect"),
            Map.entry(
                "0.4",
                "collect.except, this value of collect.delete, so such a source deletes nothing"));
    assertThat(keys.foundIn("presence: 14d\ncollect: [{delete: true}]"))
        .containsEntry("0.4", "presence");
  }

  @Test
  void theMarkerNeverChanges() {
    assertThat(MaskedKeys.ALL.mask("collect: []\nhealth: {}\n"))
        .isEqualTo("#since-0.3:collect: []\nhealth: {}\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{collect: [{folder: /a}], health: {interval: 1m}}",
        "{health: {interval: 1m}, collect: [{folder: /a}]}",
        "{presence: 14d, health: {interval: 1m}}",
        "presence: &t 1d\ncollect: [{folder: /a, expect: *t}]",
        "health: {checks: {mqtt: {tank: a/b}, reach: {a#b: c}}}",
        "collect: [{folder: /a, settle: &t 1m}]\nhealth: {interval: *t}"
      })
  void refusesATextThatCannotBeMasked(String yaml) {
    keys.check("a.yaml", yaml, faults);

    assertThat(faults.inOrder()).hasSize(1);
  }
}
