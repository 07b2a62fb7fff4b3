package io.echofield.swarmkit.feature.carry;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists the inboxes of a stopped node. */
final class SyncCallsTest {
  @TempDir private Path folder;

  @Test
  void aStoppedNodeListsItsSavedInboxes() throws Exception {
    Settings settings = new SettingsFixture(folder).settings(AgentFlags.none());
    Files.createDirectories(settings.dataDir());
    StoredSettings.NONE
        .withInbox(Path.of("/media/new"))
        .withInbox(Path.of("/media/stick"))
        .write(new NodeFolders(settings.dataDir()));
    String stopped = "kind=inbox, address=/media/%s, state=down, reason=no agent runs";
    assertThat(SyncCalls.stopped(settings, List.of(Map.of("name", "stick", "owed", 3))))
        .satisfiesExactly(
            fresh -> assertThat(fresh.toString()).contains(stopped.formatted("new")),
            used -> assertThat(used.toString()).contains(stopped.formatted("stick"), "owed=3"));
  }
}
