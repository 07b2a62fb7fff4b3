package io.echofield.swarmkit.feature.collect.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Decoded;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicFilterTyposTest {
  @ParameterizedTest
  @ValueSource(strings = {"sensors/*", "*/tank", "a/x, b/y"})
  void aShellPatternOrAListInOneStringIsRefused(String filter) {
    assertThat(TopicSettingReader.filter(filter)).isInstanceOf(Decoded.Rejected.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sensors/#", "+/tank", "gps/54.1,7.9", "zigbee2mqtt/front door"})
  void ordinaryFiltersAreAccepted(String filter) {
    assertThat(TopicSettingReader.filter(filter)).isEqualTo(new Decoded.Accepted<>(filter));
  }
}
