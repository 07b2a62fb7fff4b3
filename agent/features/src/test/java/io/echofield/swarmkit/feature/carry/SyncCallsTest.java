package io.echofield.swarmkit.feature.carry;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Lists the inboxes of a stopped node. */
final class SyncCallsTest {

  @Test
  void aStoppedNodeListsItsSavedInboxes() {
    Map<LinkName, Path> stored =
        new TreeMap<>(
            Map.of(
                new LinkName("new"),
                Path.of("/media/new"),
                new LinkName("stick"),
                Path.of("/media/stick")));
    String stopped = "kind=inbox, address=/media/%s, state=down, reason=no agent runs";
    assertThat(SyncCalls.stoppedRows(stored, List.of(Map.of("name", "stick", "owed", 3))))
        .satisfiesExactly(
            fresh -> assertThat(fresh.toString()).contains(stopped.formatted("new")),
            used -> assertThat(used.toString()).contains(stopped.formatted("stick"), "owed=3"));
  }
}
