package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The record types that the features of a node declare. */
public record RecordTypes(List<RecordType<?>> all) {
  /** Throws {@link IllegalStateException} if a type is declared twice. */
  public RecordTypes {
    Set<String> names = new HashSet<>();
    for (RecordType<?> type : all) {
      if (!names.add(type.action() + " " + type.name())) {
        throw new IllegalStateException(
            "two features declare " + type.action() + " " + type.name());
      }
    }
  }

  /** Returns a human-readable summary of an internal task. Must be called on the driver thread. */
  public String summary(SwarmNode node, TaskView task) {
    return all.stream()
        .filter(type -> type.matches(task))
        .findFirst()
        .map(type -> type.summary().apply(node, task))
        .orElseGet(() -> RecordEnvelope.summary(task, Optional.empty()));
  }

  /**
   * Returns the finished tasks that a floor must not prune. Must not be called on the driver
   * thread.
   */
  public Set<TaskKey> tasksToRetain(NodeClient client) {
    Set<TaskKey> needed = new HashSet<>();
    for (RecordType<?> type : all) {
      type.retention()
          .ifPresentOrElse(
              rule -> needed.addAll(rule.tasksToRetain(client)),
              () -> new Records(client).current(type).forEach(one -> needed.add(one.key())));
    }
    needed.addAll(RecordEnvelope.tasksToRetain(client, all, needed));
    return needed;
  }
}
