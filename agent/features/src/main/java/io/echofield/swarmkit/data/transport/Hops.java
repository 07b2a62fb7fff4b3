package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.wire.HistoryWire;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the route to a node, for messages that are not ledger entries. Confined to the driver
 * thread.
 */
public final class Hops {
  private Hops() {}

  /**
   * Returns the first hop to the target: direct, or through the member that reports it. Empty if
   * the target is not reachable.
   *
   * @param direct returns the hop to a member on one of this node's links
   */
  public static Optional<Hop> firstHop(
      Author target, SwarmNode node, Function<Author, Optional<Hop>> direct) {
    Optional<Author> next = Optional.of(target);
    for (int i = 0; i <= HistoryWire.HOPS_MAX && next.isPresent(); i++) {
      Optional<PeerView> view = node.board().view(next.get(), node.now().wallMillis());
      PeerState state = view.map(PeerView::state).orElse(PeerState.OFFLINE);
      if (state == PeerState.OFFLINE || state == PeerState.SUSPECT) {
        break;
      }
      Optional<Hop> hop = direct.apply(next.get());
      if (hop.isPresent()) {
        return hop;
      }
      next = state.isReachable() ? view.get().via() : Optional.empty();
    }
    return Optional.empty();
  }

  /**
   * Returns the first hop to a target that is suspect, as all are after this node's own link broke.
   *
   * @param former returns the hop that led to a member before that
   */
  static Optional<Hop> formerHop(
      Author target, SwarmNode node, Function<Author, Optional<Hop>> former) {
    return node.board()
        .view(target, node.now().wallMillis())
        .filter(view -> view.state() == PeerState.SUSPECT)
        .flatMap(view -> former.apply(view.via().orElse(target)));
  }
}
