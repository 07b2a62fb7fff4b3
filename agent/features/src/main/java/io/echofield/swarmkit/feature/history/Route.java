package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.data.transport.Hops;
import io.echofield.swarmkit.wire.HistoryMessage.Kind;
import java.util.Optional;

/** The first hop of the route to a node; empty if the node is not reachable. */
record Route(Optional<Hop> hop) {
  /**
   * Finds the route: direct, or through the member that reports the node. Call on the driver
   * thread.
   */
  static Route to(Author target, SwarmNode node) {
    return new Route(Hops.firstHop(target, node, member -> node.hopTo(member, any -> true)));
  }

  /**
   * Finds the route for a reply. Falls back to the route of the request if none is known, as after
   * a return or on a quiet metered link. Call on the driver thread.
   */
  static Route forReply(Author requester, LinkName link, Author sender, SwarmNode node) {
    return new Route(to(requester, node).hop().or(() -> node.hopTo(link, sender)));
  }

  /** Returns why history may not be sent over this route; empty if it may. */
  Optional<Kind> refusal(boolean allowMetered) {
    if (hop.isEmpty()) {
      return Optional.of(Kind.UNREACHABLE);
    }
    return switch (hop.get().cost()) {
      case NONE, TIME -> Optional.empty();
      case MONEY -> allowMetered ? Optional.empty() : Optional.of(Kind.METERED);
      case AIRTIME -> Optional.of(Kind.RADIO);
    };
  }
}
