package io.echofield.swarmkit.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damaged lines of the event history. */
@Campaign
class EventFilesFuzzTest {
  private static final int PART = 4;

  @Test
  void damageInOneLineLeavesTheOthers(@TempDir Path folder) throws IOException {
    EventFiles files = new EventFiles(folder);
    FleetEvent good = FleetEvent.of(1_790_000_000_000L, "ok", List.of("a"), "fine", true);
    files.append(List.of(good, good, good));
    Path file = folder.resolve("events.jsonl");
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    String time = "2026-09-21T14:13:20Z";
    int second = text.indexOf(time, text.indexOf(time) + 1);
    Files.writeString(
        file,
        text.substring(0, second)
            + "+1000000000-12-31T23:59:59Z"
            + text.substring(second + time.length()).replaceFirst("fine", "\u00ff"),
        StandardCharsets.ISO_8859_1);
    assertThat(files.read()).containsExactly(good, good);
  }

  @Test
  void aDamagedLineIsLeftOut(@TempDir Path folder) throws IOException {
    EventFiles files = new EventFiles(folder);
    files.append(
        List.of(
            FleetEvent.of(1_790_000_000_000L, "critical", List.of("a", "b"), "disk is full", false)
                .withRule("disk_pct > 90"),
            FleetEvent.of(1_790_000_100_000L, "ok", List.of("a"), "disk is fine", true)));
    Path file = folder.resolve("events.jsonl");
    assertThat(files.read()).hasSize(2);
    Target target =
        new Target(
            "an event history",
            List.of(Files.readAllBytes(file)),
            NoRefusal.class,
            input -> {
              Files.write(file, input);
              files.read();
            });
    Fuzzer.test(target, Fuzzer.cases() / PART);
  }
}
