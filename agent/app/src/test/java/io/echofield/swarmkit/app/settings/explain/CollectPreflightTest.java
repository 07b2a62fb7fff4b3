package io.echofield.swarmkit.app.settings.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.feature.collect.CollectModule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectPreflightTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "except: '*.db' | may delete files before | true",
        "except: '*.jpg' | may delete files before | false",
        "except: '*.jpg' | leaves out all | false",
        "except: '*.db', only: '*.db' | leaves out all | true",
        "except: 2d | did you mean expect | true",
        "only: .jpg | matches no file | true",
        "only: '*.jpg,*.png' | as a list | true",
        "only: '{*.jpg,*.png}' | as a list | false"
      })
  void warningsConsiderTheFilters(String keys, String warning, boolean expected) {
    String yaml =
        "collect: [{folder: /a, delete: when-full, %s}, {folder: /a/b, only: '*.jpg'}]"
            .formatted(keys);
    List<String> warnings = new ArrayList<>();
    CollectPreflight.check(
        new SettingsFixture(folder).settings(yaml), (key, line) -> warnings.add(line));
    assertThat(warnings.stream().anyMatch(line -> line.contains(warning))).isEqualTo(expected);
  }

  @Test
  void aReloadCanTellTheRulesOfDeletionApart() {
    assertThat(
            Stream.of("true", "24h", "when-full", "false")
                .map(rule ->
                    new SettingsFixture(folder)
                        .settings("collect: [{folder: /a, delete: " + rule + "}]"))
                .map(settings -> settings.features().get(CollectModule.SOURCES).get(0).text()))
        .doesNotHaveDuplicates();
  }
}
