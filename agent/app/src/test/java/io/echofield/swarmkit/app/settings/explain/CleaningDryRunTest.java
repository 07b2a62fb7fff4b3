package io.echofield.swarmkit.app.settings.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.core.id.ActionName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CleaningDryRunTest {
  private static final String RULE =
      """
      remediation:
        rules:
          - {when: disk_free_pct < 10, do: {clean-directory: %s, older_than: %s, until: 20}}
      """;

  @TempDir private Path folder;

  private Optional<CleaningDryRun.Preview> told(Path video, String olderThan) {
    Settings settings = new SettingsFixture(folder).settings(RULE.formatted(video, olderThan));
    ActionName action = settings.remediation().rules().get(0).steps().get(0);
    return new CleaningDryRun(settings).of(action);
  }

  @Test
  void filesAreCountedButNotDeleted() throws Exception {
    Path video = Files.createDirectory(folder.resolve("video"));
    for (int i = 0; i < 3; i++) {
      Files.write(video.resolve(i + ".mp4"), new byte[1_000]);
    }
    Thread.sleep(1_100); // a file's arrival cannot be dated back
    assertThat(told(video, "1s").orElseThrow().text())
        .startsWith("It would delete at most 3 files, 3.0 kB, in " + video);
    assertThat(video).isDirectoryContaining("glob:**.mp4");
    assertThat(told(video, "1d"))
        .contains(
            new CleaningDryRun.Preview(false, "It would delete nothing in " + video + " now."));
  }

  @Test
  void aFolderThatIsMissingIsReportedElsewhere() {
    assertThat(told(folder.resolve("none"), "1d")).isEmpty();
  }

  @Test
  void aRefusalIsAFault() throws IOException {
    Path own = Files.createDirectories(folder.resolve("home/.local/share/echofield"));
    String yaml = RULE.formatted(own, "1d") + "data_dir: " + own.resolve("n") + "\n";
    Settings settings = new SettingsFixture(folder).settings(yaml);
    ActionName action = settings.remediation().rules().get(0).steps().get(0);
    assertThat(new CleaningDryRun(settings).of(action).orElseThrow())
        .satisfies(told -> {
          assertThat(told.isRefused()).isTrue();
          assertThat(told.text()).contains("refused to clean " + own);
        });
  }

  @Test
  void otherActionsAreNotRehearsed() {
    Settings settings =
        new SettingsFixture(folder)
            .settings("remediation: {rules: [{when: web down, do: {restart: web}}]}");
    ActionName action = settings.remediation().rules().get(0).steps().get(0);
    assertThat(new CleaningDryRun(settings).of(action)).isEmpty();
  }
}
