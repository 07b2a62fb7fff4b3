package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.wire.HistoryWire;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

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

  /** Returns the first hop for packets to the target. */
  static Optional<Hop> packetHop(Author target, SwarmNode node, Predicate<LinkName> usable) {
    return firstHop(target, node, member -> byTopic(node.hopTo(member, usable), member));
  }

  /**
   * Like {@link #packetHop}, but does not wait for the target's first beacon after this node's link
   * has come up, which takes minutes in a large group.
   */
  static Optional<Hop> likelyHop(Author target, SwarmNode node, Predicate<LinkName> usable) {
    return packetHop(target, node, usable)
        .or(() ->
            node.board()
                .view(target, node.now().wallMillis())
                .flatMap(view -> guessHop(view, view.via().orElse(target), node, usable)));
  }

  private static Optional<Hop> guessHop(
      PeerView target, Author next, SwarmNode node, Predicate<LinkName> usable) {
    boolean mayRun = target.state().isReachable() || node.board().isCutOff(next);
    return mayRun ? byTopic(node.likelyHopTo(next, usable), next) : Optional.empty();
  }

  /** A packet reaches a metered member by its own topic, not by a feed. */
  private static Optional<Hop> byTopic(Optional<Hop> hop, Author member) {
    return hop.map(one -> new Hop(one.link(), one.channel(), member, 0, one.cost()));
  }
}
