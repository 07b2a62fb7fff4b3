package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Matches a node's labels against those that a task requires. All must be present with equal
 * values. Has no side effects.
 */
public final class Labels {
  private final SortedMap<String, String> valueByName;

  Labels(SortedMap<String, String> valueByName) {
    this.valueByName = new TreeMap<>(valueByName);
  }

  /** Returns a peer's labels; empty if its profile is missing or does not list them all. */
  public static Optional<Labels> of(Peer peer) {
    return peer.profile()
        .filter(profile -> !profile.partial())
        .map(profile -> {
          Labels labels = new Labels(profile.labels());
          labels.valueByName.putIfAbsent("node", peer.name());
          return labels;
        });
  }

  /** Returns the first required label that the node lacks, as {@code name=value}. */
  public Optional<String> firstMissing(TaskView task) {
    for (String label : task.body().labels()) {
      int separator = label.indexOf('=');
      String name = label.substring(0, Math.max(0, separator));
      if (separator < 0 || !label.substring(separator + 1).equals(valueByName.get(name))) {
        return Optional.of(label);
      }
    }
    return Optional.empty();
  }
}
