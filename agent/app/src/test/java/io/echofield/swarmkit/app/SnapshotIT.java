package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.ledger.LedgerMaintenance;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot replaces no other file unasked, and a restore reports one that is damaged. */
@Needs.Nothing
class SnapshotIT {
  @TempDir Path folder;
  private Settings settings;
  private LedgerMaintenance ledger;
  private Path file;

  @BeforeEach
  void addATask() throws AgentException {
    try (Agent agent = TestAgents.start(folder, "a")) {
      ok(agent, "task.add", Map.of("action", "noop", "labels", Map.of("site", "none")));
      settings = agent.configured();
    }
    ledger = LedgerMaintenance.of(settings.dataDir(), settings.topicRoot(), "test");
    file = folder.resolve("ledger.snapshot");
  }

  private long snapshot(Path to, boolean overOthers) throws AgentException {
    return ledger.copies(Progress.NONE).snapshot(to, overOthers).entries();
  }

  private LedgerMaintenance.RepairResult restore() throws AgentException {
    return ledger.repair(settings, Optional.of(file), Progress.NONE);
  }

  @Test
  void onlyAnEarlierSnapshotIsReplacedUnasked() throws Exception {
    Files.writeString(file, "the only copy of a report");
    assertThatThrownBy(() -> snapshot(file, false)).hasMessageContaining("is not a snapshot");
    assertThat(file).hasContent("the only copy of a report");

    long entries = snapshot(file, true);
    assertThat(entries).isPositive();
    assertThat(snapshot(file, false)).isEqualTo(entries);

    Path inside = settings.dataDir().resolve("../a/keys/snapshot");
    assertThatThrownBy(() -> snapshot(inside, true)).hasMessageContaining("own data folder");
  }

  @Test
  @Needs.Time
  @Gate
  void aRestoreReportsASnapshotThatIsCutOffOrChanged() throws Exception {
    assertThat(snapshot(file, false)).isPositive();
    byte[] whole = Files.readAllBytes(file);
    assertThat(restore().snapshotIntact()).isTrue();

    Files.write(file, Arrays.copyOf(whole, whole.length - 1));
    LedgerMaintenance.RepairResult cut = restore();
    assertThat(cut.snapshotIntact()).isFalse();
    assertThat(cut.steps()).anyMatch(line -> line.startsWith(file + " is damaged at byte "));

    whole[whole.length - 40] ^= 1;
    Files.write(file, whole);
    LedgerMaintenance.RepairResult changed = restore();
    assertThat(changed.snapshotIntact()).isFalse();
    assertThat(changed.steps()).anyMatch(line -> line.contains("a record is damaged"));
    assertThat(changed.finalCheck().isClean()).isTrue();
  }
}
