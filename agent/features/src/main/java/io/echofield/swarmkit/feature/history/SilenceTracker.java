package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Reports for how long each peer was silent before its newest message. Active only on operators,
 * and on all nodes of an open swarm. It never wakes the node. Confined to the driver thread.
 */
final class SilenceTracker {
  static final long POLL_INTERVAL_MILLIS = 2_000;

  private final SortedMap<Author, Long> lastSeenByPeer = new TreeMap<>();
  private long nextPollMono = Long.MIN_VALUE;

  /**
   * Reports each peer seen since the last poll. The first call records the stored times, so a
   * restart of this node hides no absence.
   */
  void poll(SwarmNode node, Now now, BiConsumer<Author, Window> onSilenceEnded) {
    if (now.monoMillis() < nextPollMono) {
      return;
    }
    nextPollMono = now.monoMillis() + POLL_INTERVAL_MILLIS;
    boolean operator =
        node.roster()
            .member(node.self())
            .filter(self -> self.hasCapability(Capability.OPERATOR))
            .isPresent();
    if (operator || node.roster().isOpen()) {
      List<Peer> peers = node.board().peers();
      if (lastSeenByPeer.size() > peers.size()) {
        lastSeenByPeer.keySet().removeIf(author -> node.board().peer(author).isEmpty());
      }
      for (Peer peer : peers) {
        Long last = lastSeenByPeer.put(peer.author(), peer.lastSeenWallMillis());
        if (last != null && peer.lastSeenWallMillis() > last && !peer.isShutDown()) {
          onSilenceEnded.accept(peer.author(), new Window(last, peer.lastSeenWallMillis()));
        }
      }
    }
  }
}
