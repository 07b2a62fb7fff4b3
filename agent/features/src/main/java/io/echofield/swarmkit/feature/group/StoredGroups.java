package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.Groups;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the groups of the ledger and of the archive for retention. */
final class StoredGroups implements Groups {
  private final FeatureContext node;

  StoredGroups(FeatureContext node) {
    this.node = node;
  }

  @Override
  public List<List<TaskKey>> all() {
    return readers(node.client()).map(GroupReader::tasks).toList();
  }

  /** Returns the tasks that retention must keep for unfinished groups. */
  static Set<TaskKey> tasksToKeep(NodeClient client) {
    Set<TaskKey> needed = new HashSet<>();
    for (GroupReader group : readers(client).filter(one -> !one.isFinished()).toList()) {
      needed.addAll(group.tasks());
      group.plan().after().ifPresent(earlier -> needed.add(earlier.key()));
      group.predecessor().ifPresent(earlier -> needed.addAll(earlier.tasks()));
    }
    return needed;
  }

  private static Stream<GroupReader> readers(NodeClient client) {
    List<TaskKey> heads = new ArrayList<>();
    client.forEachTask(InternalTasks.GROUP, (core, head) -> heads.add(head.id().key()));
    return heads.stream().flatMap(head -> GroupReader.of(client, GroupHooks.NONE, head).stream());
  }
}
