package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.feature.shared.SplitText;
import java.util.List;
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
    SharedReader.Read earlier =
        SharedReader.read("", split.newer(), List.of(), ActionName::isLegal, faults);

    assertThat(faults.inOrder()).isEmpty();
    assertThat(earlier.schedules()).isEqualTo(yaml.contains("do: b") ? 2 : 1);
    assertThat(split.newer().replaceAll("#.*", "")).doesNotContain("parallel");
    assertThat(split.whole()).isEqualTo(yaml);
  }
}
