package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.NodeId;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Selects retained tail segments that a link is to receive.
 *
 * @param writer the node whose tail is selected; empty for all nodes
 * @param slot the selected slot; empty for all slots
 */
public record TailFilter(Optional<NodeId> writer, OptionalInt slot) {
  public static final TailFilter ALL = new TailFilter(Optional.empty(), OptionalInt.empty());

  /**
   * Maximum number of filters per link: some providers allow 10 subscriptions, and a node has 7
   * others.
   */
  public static final int FILTERS_MAX = 3;

  public boolean matches(NodeId node, int number) {
    return writer.orElse(node).equals(node) && slot.orElse(number) == number;
  }
}
