package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.feature.Hops;
import io.echofield.swarmkit.wire.HistoryMessage.Kind;
import java.util.Optional;

/** The first step of the way to a node; empty if the node is not reachable. */
record Route(Optional<Hop> hop) {
  /** Finds the way: directly, or through the member that reports the node. The node's thread. */
  static Route to(Author target, SwarmNode node) {
    return new Route(Hops.first(target, node, member -> node.hopTo(member, any -> true)));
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
    if (hop.isEmpty()) {
      return Optional.of(Kind.UNREACHABLE);
    }
    return switch (hop.get().cost()) {
      case NONE, TIME -> Optional.empty();
      case MONEY -> paid ? Optional.empty() : Optional.of(Kind.METERED);
      case AIRTIME -> Optional.of(Kind.RADIO);
    };
  }
}
