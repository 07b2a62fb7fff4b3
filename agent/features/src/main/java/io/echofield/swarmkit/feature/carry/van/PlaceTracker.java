package io.echofield.swarmkit.feature.carry.van;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.feature.TransferServices;
import java.util.Optional;
import java.util.Set;

/** Follows where a machine that accepts {@code carry} is. Confined to the driver thread. */
public final class PlaceTracker {
  private final TransferServices transfers;
  private final Companions companions = new Companions();
  private long baseCounter = -1;

  public PlaceTracker(TransferServices transfers) {
    this.transfers = transfers;
  }

  /** Returns whether the base is near, and notes who else is there. Cheaper than {@link #place}. */
  public boolean checkHome(SwarmNode core, long nowMillis) {
    Optional<Author> base =
        core.roster().members().stream()
            .filter(Member::hasAuthority)
            .map(Member::author)
            .filter(member -> transfers.isNear(member, core))
            .findFirst();
    // Only a new beacon counts, because a van notices late that it has left the base.
    long counter = base.flatMap(core.board()::peer).map(Peer::counter).orElse(baseCounter);
    if (counter != baseCounter) {
      baseCounter = counter;
      transfers
          .route(base.orElseThrow(), core)
          .flatMap(PacketRoute::link)
          .ifPresent(link ->
              companions.onBaseHeard(
                  core.reachability().reachablePeers(link, nowMillis).stream()
                      .filter(member -> transfers.isNear(member, core))
                      .toList(),
                  nowMillis));
    }
    return base.isPresent();
  }

  public VanPlace place(SwarmNode core, long nowMillis) {
    NearMembers near = NearMembers.of(core, transfers);
    return near.atHome()
        ? new VanPlace(near, Set.of(), companions.residents())
        : new VanPlace(near, companions.strangersAmong(near.members(), nowMillis), Set.of());
  }
}
