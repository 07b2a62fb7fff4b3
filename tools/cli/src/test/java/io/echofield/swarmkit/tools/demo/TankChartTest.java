package io.echofield.swarmkit.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.demo.CollectedData.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo's chart shows what the base's files have, and nothing else. */
class TankChartTest {
  @Test
  void aTimeWithoutMessagesIsAGap() {
    TankChart chart =
        new TankChart(
            List.of(new Level(0, 95), new Level(2_000, 30), new Level(8_000, 15)), 16_000);
    assertThat(chart.lines(8)).containsExactly("#", "#", "###", "###.##..");
    assertThat(chart.svg()).contains("with a gap");
  }

  @Test
  void regularMessagesLeaveNoGap() {
    TankChart chart = new TankChart(List.of(new Level(0, 50), new Level(2_000, 50)), 4_000);
    assertThat(chart.lines(4)).containsExactly("", "####", "####", "####");
    assertThat(chart.svg()).contains("without a gap");
  }

  @Test
  void readsTheRowsOfAllDaysWithoutAHalfWrittenOne(@TempDir Path folder) throws IOException {
    assertThat(CollectedData.read(folder)).isEqualTo(CollectedData.NONE);
    Path sensors = Files.createDirectory(folder.resolve("sensors"));
    String file = "time,topic,value,payload,encoding,stream,number\n%s,\"sensors/tank\",%s";
    Files.writeString(
        sensors.resolve("1970-01-01.csv"),
        file.formatted("1970-01-01T23:59:59.750", "55.0,\"55\",,821add7c5bd52793,1\n"));
    Files.writeString(
        sensors.resolve("1970-01-02.csv"),
        file.formatted(
            "1970-01-02T00:00:00.250",
            "63.0,\"63\",,821add7c5bd52793,2\n1970-01-02T00:00:00.750,\"sensors/tank\",7"));
    assertThat(CollectedData.read(folder).levels())
        .containsExactly(new Level(86_399_750, 55), new Level(86_400_250, 63));
  }
}
