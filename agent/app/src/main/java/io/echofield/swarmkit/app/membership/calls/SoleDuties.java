package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.node.Senders;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import java.util.ArrayList;
import java.util.List;

/** Finds the roles that only this machine fills in the swarm, as far as it knows. */
public final class SoleDuties {
  private SoleDuties() {}

  /**
   * Returns this node's unique roles: {@code orders} (only operator), {@code alerts} (only alert
   * sender) and {@code meeting} (only broker or hub).
   */
  public static List<String> of(AgentNode node, Senders senders) {
    List<Member> members = node.driver().query(n -> n.roster().members()).join();
    List<String> duties = new ArrayList<>();
    if (members.size() < 2) {
      return duties;
    }
    List<Author> operators =
        members.stream()
            .filter(one -> one.hasCapability(Capability.OPERATOR))
            .map(Member::author)
            .toList();
    if (operators.equals(List.of(node.identity().signer().author()))) {
      duties.add("orders");
    }
    Settings settings = node.settings();
    if (!settings.notices().to().isEmpty()
        && settings.notices().alive().isEmpty()
        && senders.preferReachable().isEmpty()) {
      duties.add("alerts");
    }
    boolean serves = settings.broker().tls().isPresent() || settings.hub().address().isPresent();
    if (serves && settings.links().isEmpty()) {
      duties.add("meeting");
    }
    return duties;
  }
}
