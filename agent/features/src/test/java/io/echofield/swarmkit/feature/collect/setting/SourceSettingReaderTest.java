package io.echofield.swarmkit.feature.collect.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Decoded;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceSettingReaderTest {
  @ParameterizedTest
  @CsvSource({
    "true, 0, 86400000",
    "false,,",
    "90s, 90000, 90000",
    "7d, 604800000, 604800000",
    "when-full, 0, " + Long.MAX_VALUE
  })
  void deleteIsAFlagOrADuration(String text, Long minimum, Long due) {
    assertThat(SourceSettingReader.deletion(text))
        .isEqualTo(
            new Decoded.Accepted<>(
                Optional.ofNullable(due).map(millis -> new Deletion(minimum, millis))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "7", "0s", "soon"})
  void anAmbiguousDeleteIsRefused(String text) {
    assertThat(SourceSettingReader.deletion(text)).isInstanceOf(Decoded.Rejected.class);
  }

  @ParameterizedTest
  @CsvSource({"500MB, 500000000", "1.5 gb, 1500000000", "2T, 2000000000000", "half,"})
  void aQuotaIsADecimalSize(String text, Long bytes) {
    assertThat(SourceSettingReader.quota(text))
        .isEqualTo(new Decoded.Accepted<>(Optional.ofNullable(bytes)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "camera", "/srv/../etc", "/srv/..", "/srv/*.jpg"})
  void aFolderMustBeAPlainAbsolutePath(String text) {
    assertThat(SourceSettingReader.folder(text)).isInstanceOf(Decoded.Rejected.class);
  }
}
