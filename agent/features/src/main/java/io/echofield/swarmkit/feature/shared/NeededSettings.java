package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.SettingsTasks;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the tasks of shared settings that retention must keep. Must not be called on the driver
 * thread.
 */
final class NeededSettings {
  /**
   * Number of versions kept per label: the current one, and earlier ones for {@code config share
   * --previous}.
   */
  private static final int VERSIONS_KEPT = 3;

  private NeededSettings() {}

  static Set<TaskKey> of(NodeClient client) {
    // Keep a part until its head is known and can be deleted, because the head may not have arrived
    // yet.
    Set<TaskKey> needed = new HashSet<>();
    client.forEachTask(
        SettingsTasks.PART,
        (node, part) -> {
          if (SettingsTasks.isSettingsTask(part.body())) {
            needed.add(part.id().key());
          }
        });
    client.forEachTask(
        SettingsTasks.HEAD,
        (node, head) ->
            Rollout.of(head).ifPresent(share -> share.tasks(node).forEach(needed::remove)));
    for (List<Rollout> shares : SharedVersions.read(client).byLabel().values()) {
      // A machine that refuses the latest settings continues with the last ones that it applied.
      Set<Author> served = new HashSet<>();
      for (int i = 0; i < shares.size(); i++) {
        Rollout share = shares.get(i);
        if (served.addAll(client.query(node -> appliedBy(share, node))) || i < VERSIONS_KEPT) {
          needed.addAll(client.query(share::tasks));
        }
      }
    }
    return needed;
  }

  private static List<Author> appliedBy(Rollout share, SwarmNode node) {
    return MemberAnswer.latestByMember(share.key(), node).entrySet().stream()
        .filter(answer -> answer.getValue().state() == MemberAnswer.State.APPLIED)
        .map(Map.Entry::getKey)
        .filter(node.ledger()::mayWrite)
        .toList();
  }
}
