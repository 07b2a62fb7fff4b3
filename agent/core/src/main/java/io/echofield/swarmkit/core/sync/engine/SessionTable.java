package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LinkName;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The sessions of all links of a node, ordered by name. Not thread-safe. */
final class SessionTable {
  private final SortedMap<LinkName, LinkSession> sessionByLink = new TreeMap<>();

  void put(LinkSession link) {
    sessionByLink.put(link.name, link);
  }

  void remove(LinkName name) {
    sessionByLink.remove(name);
  }

  /** Returns a link's session, or null if the link is not configured. */
  LinkSession get(LinkName name) {
    return sessionByLink.get(name);
  }

  Optional<LinkSession> getIfUp(LinkName name) {
    return Optional.ofNullable(sessionByLink.get(name)).filter(link -> link.up);
  }

  Collection<LinkSession> values() {
    return sessionByLink.values();
  }

  Stream<LinkSession> activeSessions() {
    return sessionByLink.values().stream().filter(link -> link.up);
  }

  /** Returns the sessions of the feeds that this node sends. */
  Stream<LinkSession> feedSessions() {
    return activeSessions().flatMap(link -> link.feedSender.feed().stream());
  }
}
