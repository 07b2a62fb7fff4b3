package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.wire.HistoryMessage.Kind;
import io.echofield.swarmkit.wire.HistoryWire;
import java.util.Optional;

/** The first step of the way to a node; empty if the node is not reachable. */
record Route(Optional<Hop> hop) {
  /** Finds the way: directly, or through the member that reports the node. The node's thread. */
  static Route to(Author target, SwarmNode node) {
    Optional<Author> next = Optional.of(target);
    for (int i = 0; i <= HistoryWire.HOPS_MAX && next.isPresent(); i++) {
      Optional<PeerView> view = node.board().view(next.get(), node.now().wallMillis());
      PeerState state = view.map(PeerView::state).orElse(PeerState.OFFLINE);
      if (state == PeerState.OFFLINE || state == PeerState.SUSPECT) {
        break;
      }
      Optional<Hop> hop = node.hopTo(next.get());
      if (hop.isPresent()) {
        return new Route(hop);
      }
      next = view.get().via().filter(via -> state.isThere());
    }
    return new Route(Optional.empty());
  }

  /**
   * Finds the way for a reply. A node that knows none, because it has just returned or hears little
   * on a metered link, uses the way by which the request came. The node's thread.
   */
  static Route back(Author asker, LinkName link, Author sender, SwarmNode node) {
    return new Route(to(asker, node).hop().or(() -> node.hopTo(link, sender)));
  }

  /** Returns why no history may go this way; empty if it may. */
  Optional<Kind> refusal(boolean paid) {
    return hop.isEmpty()
        ? Optional.of(Kind.UNREACHABLE)
        : switch (hop.get().cost()) {
          case NONE -> Optional.empty();
          case MONEY -> paid ? Optional.empty() : Optional.of(Kind.METERED);
          case AIRTIME -> Optional.of(Kind.RADIO);
        };
  }
}
