package io.echofield.swarmkit.feature.carry.van;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.feature.TransferServices;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The other members that this node reaches over links that are neither metered nor slow.
 *
 * @param sessionByMember the session number of each one's process
 * @param atHome whether the base is among them, or is this node
 */
public record NearMembers(Map<Author, Long> sessionByMember, boolean atHome) {
  /** Looks around. Call on the driver thread. */
  static NearMembers of(SwarmNode core, TransferServices transfers) {
    Map<Author, Long> sessions = new HashMap<>();
    boolean atHome = false;
    for (Member member : core.roster().members()) {
      if (transfers.isNear(member.author(), core)) {
        sessions.put(
            member.author(), core.board().peer(member.author()).map(Peer::session).orElse(0L));
        atHome |= member.hasAuthority();
      }
    }
    sessions.remove(core.self());
    return new NearMembers(sessions, atHome);
  }

  public Set<Author> members() {
    return sessionByMember.keySet();
  }
}
