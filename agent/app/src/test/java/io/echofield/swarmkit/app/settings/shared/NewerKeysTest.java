package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.feature.shared.SplitText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewerKeysTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "schedules: [{do: a, cron: '@daily'}, {do: c, at: 3:00, catch_up: no}]\nscripts: [a]",
        "schedules:\n  - parallel: true # written: why #written: so\n    do: a\n    every: 1m\n",
        "schedules:\r\n- do: a\r\n  parallel: true\r\n  every: 1m\r\nhealth: {interval: 1m}\r\n",
        "schedules: [{do: b, every: 1h, params: {text: 'ü #written: x #written: y'}}]"
      })
  void aSplitTextIsJoinedAsItWasWritten(String yaml) {
    SplitText split = NewerKeys.split(yaml);

    assertThat(split.baseLines()).doesNotContain("do:");
    assertThat(split.original()).isEqualTo(yaml);
  }

  /** Release 0.4.0 sends these lines, and ledgers hold them. */
  @Test
  void aRewrittenScheduleIsReadAsItWasWritten() {
    String written = "schedules: [{do: a, cron: '@daily'}]";

    assertThat(new SplitText("", "schedules: [] #written:" + written).original())
        .isEqualTo(written);
  }
}
