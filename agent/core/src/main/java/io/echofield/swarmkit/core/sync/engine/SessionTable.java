package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LinkName;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The sessions of all links of a node, in the order of names. Not thread-safe. */
final class SessionTable {
  private final SortedMap<LinkName, LinkSession> links = new TreeMap<>();

  void put(LinkSession link) {
    links.put(link.name, link);
  }

  void remove(LinkName name) {
    links.remove(name);
  }

  /** Returns a link's session, or null if the link is not configured. */
  LinkSession get(LinkName name) {
    return links.get(name);
  }

  Optional<LinkSession> ifUp(LinkName name) {
    return Optional.ofNullable(links.get(name)).filter(link -> link.up);
  }

  Collection<LinkSession> values() {
    return links.values();
  }

  Stream<LinkSession> up() {
    return links.values().stream().filter(link -> link.up);
  }

  /** Returns the sessions with the members that read only a feed of this node. */
  Stream<LinkSession> feeds() {
    return up().flatMap(link -> link.feeder.feed().stream());
  }
}
