package io.echofield.swarmkit.feature.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs.Time
class JsonListFileIT {
  private static final List<Map<String, Object>> ALERTS = List.of(Map.of("text", "pump down"));

  @TempDir Path folder;

  @Test
  void aQueuedAlertIsSyncedOnceWithItsFolders() throws IOException {
    Path notices = folder.resolve("notices");
    JsonListFile queue = new JsonListFile(notices.resolve("waiting.json"));
    Path syncs = folder.resolve("syncs.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      queue.write(ALERTS);
      queue.write(ALERTS);
      recording.dump(syncs);
    }
    assertThat(
            RecordingFile.readAllEvents(syncs).stream()
                .filter(event -> event.hasField("path"))
                .map(event -> Path.of(String.valueOf(event.getString("path"))))
                .filter(path -> path.startsWith(folder)))
        .containsExactlyInAnyOrder(folder, notices.resolve("waiting.json.new"), notices);
  }

  @Test
  void aThreadThatIsToldToStopStillWrites() {
    Path file = folder.resolve("waiting.json");
    Thread.currentThread().interrupt();
    new JsonListFile(file).write(ALERTS);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(file).content().contains("pump down");
  }
}
