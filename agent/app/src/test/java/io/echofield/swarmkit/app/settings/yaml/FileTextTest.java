package io.echofield.swarmkit.app.settings.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.settings.ConfigFile;
import io.echofield.swarmkit.machine.FileText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A configuration as editors save it. */
class FileTextTest {
  private static final String SAMPLE =
      """
      # Köln
      labels: {site: Köln}
      sync:
        interval: 20s
      """;

  @TempDir Path folder;

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource({
    "UTF-8, '', '\n'",
    "UTF-8, \uFEFF, '\r\n'",
    "UTF-8, '', '\r'",
    "UTF-16LE, \uFEFF, '\r\n'",
    "UTF-32LE, \uFEFF, '\n'",
    "UTF-16BE, \uFEFF, '\n'"
  })
  void theSameSettingsAreReadInEachForm(String charset, String mark, String lineEnd)
      throws IOException {
    byte[] bytes = (mark + SAMPLE.replace("\n", lineEnd)).getBytes(Charset.forName(charset));
    Settings settings = saved(bytes).loaded(AgentFlags.none()).settings();
    assertThat(settings.labels()).isEqualTo(Map.of("site", "Köln"));
    assertThat(settings.syncIntervalMillis()).isEqualTo(20_000);
  }

  @Test
  void anOlderCodePageIsRefusedWithItsPlace() throws IOException {
    byte[] bytes = SAMPLE.replace("# Köln", "# Koln\r").getBytes(StandardCharsets.ISO_8859_1);
    assertThat(saved(bytes).faults(AgentFlags.none()))
        .containsExactly("echo_config.yaml:2:17: not valid UTF-8; save it as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void utf16WithoutAMarkIsRefused(String charset) throws IOException {
    for (String text : List.of(SAMPLE, "cell: north\n")) {
      assertThat(saved(text.getBytes(Charset.forName(charset))).faults(AgentFlags.none()))
          .singleElement()
          .asString()
          .startsWith("echo_config.yaml:1:")
          .endsWith("save it as UTF-8");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', ''",
    "61, a",
    "efbbbf, ''",
    "fffe, ''",
    "feff, ''",
    "fffe6100, a",
    "f09f9a90, 🚐"
  })
  void veryShortFilesAreRead(String hex, String text) throws IOException {
    assertThat(FileText.read(HexFormat.of().parseHex(hex))).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"c3", "61c3", "efbb", "ff", "fffe61", "feff00", "fffe3dd8"})
  void aCutWithinACharacterIsRefused(String hex) {
    assertThatThrownBy(() -> FileText.read(HexFormat.of().parseHex(hex)))
        .isInstanceOf(FileText.NoTextException.class);
  }

  @Test
  void zeroBytesAreRefusedWithTheirPlace() throws IOException {
    byte[] bytes = (SAMPLE + "\0".repeat(9)).getBytes(StandardCharsets.UTF_8);
    assertThat(saved(bytes).faults(AgentFlags.none()))
        .containsExactly(
            "echo_config.yaml:5:1: a zero byte, from UTF-16 or a power cut; "
                + "check the text, and save it as UTF-8");
    assertThat(saved(new byte[4096]).faults(AgentFlags.none()))
        .singleElement()
        .asString()
        .startsWith("echo_config.yaml:1:1: a zero byte");
  }

  @Test
  void anEmptyFileIsNoticed() throws IOException {
    assertThat(saved(new byte[0]).loaded(AgentFlags.none()).notices())
        .containsExactly(
            "echo_config.yaml: the file is empty, using defaults; restore it if it had settings");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sync:\n\u00A0\u00A0interval: 20s\n",
        "sync:\n  interval:\u00A020s\n",
        "sync:\n  interval\u00A0: 20s\u00A0\n",
        "sync: {\u00A0interval: 20\u00A0s}\u00A0# fast\n"
      })
  void aNonBreakingSpaceIsASpace(String text) throws IOException {
    Settings settings = saved(text.getBytes(StandardCharsets.UTF_8)).settings(AgentFlags.none());
    assertThat(settings.syncIntervalMillis()).isEqualTo(20_000);
  }

  private SettingsFixture saved(byte[] bytes) throws IOException {
    SettingsFixture machine = new SettingsFixture(folder);
    Files.write(machine.work.resolve(ConfigFile.NAME), bytes);
    return machine;
  }
}
