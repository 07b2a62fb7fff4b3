package io.echofield.swarmkit.api.node;

import java.util.List;
import java.util.Optional;

/** The answer of {@code outbox.list}. */
public record OutboxList(List<Outbox> links) {
  /**
   * The pending entries of one link.
   *
   * @param owed the same as {@code pending}, under the older name that all versions send
   * @param counted whether the node's number of pending entries takes this link into account
   */
  public record Outbox(
      String name,
      boolean up,
      long owed,
      long pending,
      long cursor,
      boolean resync,
      Optional<Long> oldestS,
      boolean counted) {}
}
