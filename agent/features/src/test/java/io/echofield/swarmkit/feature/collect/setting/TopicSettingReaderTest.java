package io.echofield.swarmkit.feature.collect.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Decoded;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicSettingReaderTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "a#", "a/#/b", "a/b+", "collected/#", "$share/a/b", "a\tb"})
  void aBadFilterIsRefused(String text) {
    assertThat(TopicSettingReader.filter(text)).isInstanceOf(Decoded.Rejected.class);
  }

  @ParameterizedTest
  @CsvSource({
    "a/#, a, true",
    "a/+, +/b, true",
    "a/+, a, false",
    "a/b, a/c, false",
    "$SYS/#, +/a, false"
  })
  void filtersOverlapIfATopicMatchesBoth(String one, String other, boolean overlap) {
    assertThat(TopicSettingReader.overlap(one, other)).isEqualTo(overlap);
    assertThat(TopicSettingReader.overlap(other, one)).isEqualTo(overlap);
  }
}
