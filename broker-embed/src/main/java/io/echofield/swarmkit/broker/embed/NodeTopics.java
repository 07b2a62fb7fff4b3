package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.core.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides which node may write which topic below the swarm's root: {@code <root>/+/<node>} and
 * {@code <root>/ledger/+/<node>/#} belong to one node, {@code <root>/sync/#} to all.
 */
record NodeTopics(String root) {
  private static final Pattern ROOT_PATTERN = Pattern.compile("[a-z0-9-]{1,32}");
  private static final String HEALTH = "health";
  private static final String LEDGER = "ledger";
  private static final String SYNC = "sync";

  /**
   * @throws IllegalArgumentException if the root is not one plain topic level
   */
  NodeTopics {
    Texts.requireMatch("topic root", ROOT_PATTERN, root);
  }

  boolean contains(String topicOrFilter) {
    return levels(topicOrFilter).getFirst().equals(root);
  }

  boolean isHealth(String topicOrFilter) {
    List<String> levels = levels(topicOrFilter);
    return levels.size() > 1 && levels.get(0).equals(root) && levels.get(1).equals(HEALTH);
  }

  /** Whether this topic carries file transfer packets. */
  boolean isTransferPacket(String topic) {
    return topic.startsWith(root + "/" + LEDGER + "/file/");
  }

  boolean isShared(String topic) {
    List<String> levels = levels(topic);
    return levels.size() > 1 && levels.get(0).equals(root) && levels.get(1).equals(SYNC);
  }

  /** Returns the only node that may write this topic; empty for shared and foreign topics. */
  Optional<String> writerOf(String topic) {
    List<String> levels = levels(topic);
    if (levels.size() < 3 || !levels.get(0).equals(root) || isShared(topic)) {
      return Optional.empty();
    }
    String kind = levels.get(1);
    if (levels.size() == 3) {
      return kind.isEmpty() ? Optional.empty() : Optional.of(levels.get(2));
    }
    return kind.equals(LEDGER) ? Optional.of(levels.get(3)) : Optional.empty();
  }

  /** Returns the filter that matches the health of all nodes. */
  String allHealth() {
    return root + "/" + HEALTH + "/+";
  }

  private static List<String> levels(String topic) {
    return List.of(topic.split("/", -1));
  }
}
