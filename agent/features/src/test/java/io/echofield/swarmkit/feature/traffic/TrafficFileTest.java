package io.echofield.swarmkit.feature.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.traffic.TrafficMeter.SavedUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficFileTest {
  private static final LinkName LTE = new LinkName("lte");
  private static final LinkName SAT = new LinkName("sat");
  private static final SavedUsage KEPT =
      new SavedUsage(
          1_790_000_000_000L,
          2,
          new TreeMap<>(
              Map.of(LocalDate.of(2026, 12, 22), new TrafficAmount(1_200_300, 2_400_600))));

  @TempDir private Path folder;
  private Path path;
  private TrafficFile file;

  @BeforeEach
  void open() {
    path = folder.resolve("traffic.json");
    file = new TrafficFile(path);
  }

  @Test
  void accountsAreReadAsTheyWereWritten() {
    assertThat(file.write(Map.of(LTE, KEPT))).isTrue();
    assertThat(new TrafficFile(path).read()).isEqualTo(Map.of(LTE, KEPT));
  }

  @Test
  void aMissingFileHasNoAccounts() {
    assertThat(file.read()).isEmpty();
  }

  @ParameterizedTest(name = "\"{0}\"")
  @ValueSource(strings = {"", "[]", "{\"lte\":", "\u0000\u0000\u0000", "{\"lte\":7}"})
  void aDamagedFileLosesOnlyTheCount(String text) throws IOException {
    Files.writeString(path, text);
    assertThat(file.read()).isEmpty();
    assertThat(file.write(Map.of(LTE, KEPT))).isTrue();
    assertThat(file.read()).isEqualTo(Map.of(LTE, KEPT));
  }

  @ParameterizedTest(name = "{0} instead of {1}")
  @CsvSource({"2026-99-22, 2026-12-22", "-5, 1200300", "9, 2", "ago, begun"})
  void aDamagedAccountLeavesTheOthersAlone(String damaged, String right) throws IOException {
    assertThat(file.write(new TreeMap<>(Map.of(LTE, KEPT, SAT, KEPT)))).isTrue();
    String text = Files.readString(path);
    Files.writeString(path, text.replaceFirst("(?<=\\W)" + right + "(?=\\W)", damaged));
    assertThat(file.read()).isEqualTo(Map.of(SAT, KEPT));
  }

  @Test
  void aFullDiskKeepsTheOldAccounts() throws IOException {
    assertThat(file.write(Map.of(LTE, KEPT))).isTrue();
    Files.createDirectories(folder.resolve("traffic.json.new/in-the-way"));
    assertThat(file.write(Map.of(SAT, KEPT))).isFalse();
    assertThat(file.read()).isEqualTo(Map.of(LTE, KEPT));
  }
}
