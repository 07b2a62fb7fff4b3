package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.LinkName;
import java.util.Map;

/**
 * The notices of broken connections that no message of their peer has followed yet. A broker
 * delivers retained messages in any order, so a peer's last beacon may come after its will (T-5).
 */
final class DisconnectNotices {
  private record Notice(LinkName link, long session) {}

  // Bounded, because anyone can publish a notice.
  private final Map<String, Notice> noticeByName = BoundedMap.lru(HealthBoard.PEERS_MAX);

  void add(LinkName link, String name, long session) {
    noticeByName.put(name, new Notice(link, session));
  }

  /** Removes the notice that ended this session on this link, and returns whether there was one. */
  boolean take(LinkName link, String name, long session) {
    return noticeByName.remove(name, new Notice(link, session));
  }

  void onPeerAlive(String name) {
    noticeByName.remove(name);
  }

  /** Drops the notices of a link, because their peers may return while it is down. */
  void onLinkDown(LinkName link) {
    noticeByName.values().removeIf(notice -> notice.link().equals(link));
  }
}
