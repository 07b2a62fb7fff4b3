package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.RecordVersion;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shared settings that a ledger announces. Equal ledgers give equal results.
 *
 * @param shares the operators' rollouts, newest first. Those that an operator made before its
 *     removal remain valid, like its other work
 * @param ignored the latest rollout of each member that is not an operator
 */
record SharedVersions(List<Rollout> shares, List<Rollout> ignored) {

  private static final int RECENT_TASKS = 16;

  /**
   * Maximum number of indexing steps: enough for all parts of the largest settings file, without
   * letting a backlog block the node.
   */
  private static final int RECENT_STEPS_MAX = 8;

  /** Reads the ledger in small steps. Must not be called on the driver thread. */
  static SharedVersions read(NodeClient client) {
    SortedSet<Rollout> shares = new TreeSet<>(RecordVersion.NEWEST_FIRST);
    Map<Author, Rollout> ignored = new TreeMap<>();
    client.forEachTask(
        Rollout.TYPE.action(),
        (node, task) -> {
          Rollout.TYPE.read(node, task).ifPresent(share -> shares.add(share.value()));
          if (task.accepted()
              && !Rollout.TYPE.isWriter(node, task.creator())
              && node.roster().member(task.creator()).isPresent()) {
            Rollout.of(task).ifPresent(share -> ignored.putIfAbsent(share.author(), share));
          }
        });
    return new SharedVersions(List.copyOf(shares), List.copyOf(ignored.values()));
  }

  /** Reads only the latest rollouts, in one step. Call on the driver thread. */
  static SharedVersions recent(SwarmNode node) {
    // Update the index first, because it lacks very recent tasks.
    int steps = 0;
    while (steps < RECENT_STEPS_MAX && !node.ledger().index().advanceRecent()) {
      steps++;
    }
    return new SharedVersions(
        Rollout.TYPE.recent(node, RECENT_TASKS).stream().map(StoredRecord::value).toList(),
        List.of());
  }

  /** Returns the rollouts grouped by label, newest first. */
  SortedMap<String, List<Rollout>> byLabel() {
    return shares.stream()
        .collect(Collectors.groupingBy(Rollout::label, TreeMap::new, Collectors.toList()));
  }

  /** Returns the newest settings of each label. */
  Stream<Rollout> newest() {
    return byLabel().values().stream().map(ofLabel -> ofLabel.getFirst());
  }

  /**
   * Whether a label has active settings or, with {@code orStopped}, any rollout that can be undone.
   */
  boolean isShared(String label, boolean orStopped) {
    return shares.stream()
        .filter(share -> share.label().equals(label))
        .limit(1)
        .anyMatch(share -> orStopped || !share.isStop());
  }

  long nextNumber() {
    return RecordVersion.nextNumber(shares.stream().findFirst());
  }
}
