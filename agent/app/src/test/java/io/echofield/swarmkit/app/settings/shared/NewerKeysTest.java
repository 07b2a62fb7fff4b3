package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.feature.shared.SplitText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewerKeysTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "schedules: [{do: a, every: 1m, parallel: true}, {parallel: false, do: b, every: 1h}]\n",
        "schedules:\n  - parallel: true # written: why #written: so\n    do: a\n    every: 1m\n",
        "schedules:\r\n- do: a\r\n  parallel: true\r\n  every: 1m\r\n"
      })
  void anEarlierReleaseReadsAParallelScheduleAsAnOrdinaryOne(String yaml) {
    SplitText split = NewerKeys.split(yaml);
    Faults faults = new Faults();
    SharedReader.Result earlier =
        SharedReader.read("", split.newerLines(), List.of(), ActionName::isLegal, faults);

    assertThat(faults.inOrder()).isEmpty();
    assertThat(earlier.scheduleCount()).isEqualTo(yaml.contains("do: b") ? 2 : 1);
    assertThat(split.newerLines().replaceAll("#.*", "")).doesNotContain("parallel");
    assertThat(split.original()).isEqualTo(yaml);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "schedules: [{do: a, cron: '@daily'}, %s, {do: c, at: 3:00, catch_up: no}]\nscripts: [a]",
        "  schedules:\n  - do: a\n\n    # why\n    'cron': >-\n      0 3\n      * * *\n  - %s\n  scripts: [a]\n",
        "scripts: [a]\r\nschedules:\r\n- %s\r\n- catch_up: false\r\n  do: a\r\n  every: 1h\r\n",
        "scripts: [a]\nschedules: [\n  {do: a, cron: '@reboot'},\n  %s\n  ]\nhealth: {interval: 1m}\n"
      })
  void anEarlierReleaseKeepsTheSchedulesThatItUnderstandsInTheirLines(String form) {
    String yaml =
        form.replace(
            "%s",
            "{do: b, at: [1:00, 2:00], catch_up: true, params: {text: '\"ü🚐\\ #written: x'}}");
    SplitText split = NewerKeys.split(yaml);
    SharedReader.Result earlier = read(split.newerLines());

    assertThat(earlier.layer().orElse(SettingKey.SCHEDULES, List.of()))
        .singleElement()
        .satisfies(kept ->
            assertThat(read(yaml).layer().orElse(SettingKey.SCHEDULES, List.of()))
                .filteredOn(written -> written.value().equals(kept.value()))
                .extracting(written -> written.origin().line())
                .containsExactly(kept.origin().line()));
    assertThat(earlier.scripts()).hasSize(1);
    assertThat(split.newerLines().replaceAll("#.*", "")).doesNotContain("cron", "catch_up");
    assertThat(split.original()).isEqualTo(yaml);
  }

  @Test
  void namesWhatAnEarlierReleaseLacks() {
    String yaml =
        """
        schedules:
          - {do: a, cron: "@daily", parallel: true}
          - {do: b, every: 1h, catch_up: true, parallel: false}
          - {do: c, every: 1h, catch_up: false}
        """;

    assertThat(NewerKeys.unsupportedRemarks(yaml))
        .singleElement()
        .asString()
        .contains("lacks the schedules a, c:");
    assertThat(NewerKeys.unsupportedRemarks("schedules: [{do: a, every: 1h, parallel: on}]"))
        .containsExactly("its release ignores parallel");
    assertThat(NewerKeys.unsupportedRemarks("schedules: [{do: cron, every: 1h}] # cron: no"))
        .isEmpty();
    assertThat(
            read(NewerKeys.split("schedules: [{do: a, cron: '@daily'}]").newerLines())
                .scheduleCount())
        .isZero();
  }

  private static SharedReader.Result read(String yaml) {
    Faults faults = new Faults();
    SharedReader.Result read = SharedReader.read("", yaml, List.of(), ActionName::isLegal, faults);
    assertThat(faults.inOrder()).as(yaml).isEmpty();
    return read;
  }
}
