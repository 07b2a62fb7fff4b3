package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.LinkView;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Remembers on which link each machine was last reachable. Confined to the driver thread. */
public final class LastLinks {
  private final SortedMap<Author, LinkName> linkByMachine = new TreeMap<>();
  private final NavigableSet<LinkName> radios = new TreeSet<>();

  /** Restores the links saved by an earlier process. Call before any other method. */
  public void restore(Map<Author, LinkName> earlier) {
    linkByMachine.putAll(earlier);
  }

  /** Returns the link on which each machine was last reachable. */
  public SortedMap<Author, LinkName> all() {
    return new TreeMap<>(linkByMachine);
  }

  /** Records the machines that are reachable now. */
  public void update(SwarmNode node) {
    for (LinkView link : node.links()) {
      if (node.isRadio(link.name())) {
        radios.add(link.name());
      }
      link.peers().forEach(author -> linkByMachine.put(author, link.name()));
    }
  }

  /** Returns the last link on which a machine was reachable; empty if none is known. */
  public Optional<LinkName> of(Author author) {
    return Optional.ofNullable(linkByMachine.get(author));
  }

  /** Returns the last link on which a peer was reachable; empty if none is known. */
  public Optional<LinkName> of(PeerView view) {
    return view.author().flatMap(this::of);
  }

  /** Whether any radio link has been seen. */
  boolean hasRadio() {
    return !radios.isEmpty();
  }

  /** Whether a machine was last reachable by radio. */
  public boolean isOnRadio(PeerView view) {
    return of(view).filter(radios::contains).isPresent();
  }
}
