package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.RelayedNode;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Remembers the documents that gateways published on one LAN link about far nodes, and decides
 * which gateway renews them.
 *
 * <p>The gateway that wrote a document renews it immediately. The others wait first, and mostly
 * find that it is up to date by then. One thread; times are monotonic milliseconds.
 */
final class PublishedNodes {
  static final long NEVER = Long.MAX_VALUE;

  /** Age at which another gateway's document is out of date if the node is still reachable. */
  static final long STALE_MILLIS = 1_900_000;

  private static final long SECOND_MILLIS = 1_000;

  private final SortedMap<NodeId, Place> places = new TreeMap<>();

  private static final class Place {
    Optional<Standing> standing = Optional.empty();
    long waitMono = NEVER;
  }

  /**
   * A gateway's document.
   *
   * @param report the report in it, if this node wrote it
   */
  private record Standing(
      long second, boolean offline, long seenMono, boolean mine, Optional<HealthReport> report) {}

  /**
   * Takes a gateway's document. {@code mine}: this node wrote it, perhaps in an earlier session.
   */
  void seen(NodeId node, long wallMillis, boolean offline, boolean mine, long nowMono) {
    Place place = place(node);
    if (mine && place.standing.filter(Standing::mine).isPresent()) {
      return; // a broker of MQTT 3.1.1 returns what this node wrote just now
    }
    Standing standing =
        new Standing(wallMillis / SECOND_MILLIS, offline, nowMono, mine, Optional.empty());
    place.standing = Optional.of(standing);
  }

  /** Remembers a document that this node wrote. */
  void wrote(RelayedNode shown, long nowMono) {
    Place place = place(shown.node());
    long second = shown.wallMillis() / SECOND_MILLIS;
    boolean offline = shown.report().isEmpty();
    place.standing = Optional.of(new Standing(second, offline, nowMono, true, shown.report()));
    place.waitMono = NEVER;
  }

  /** Forgets the documents about a node that is reachable on this link itself. */
  void speaksItself(NodeId node) {
    places.remove(node);
  }

  /** Forgets the documents about all other nodes, and that they were due. */
  void keepOnly(Set<NodeId> nodes) {
    places.keySet().retainAll(nodes);
  }

  /**
   * Whether the document of a node beyond the radio is missing or out of date.
   *
   * @param heardMono when the node was last reachable
   */
  boolean lacks(NodeId node, HealthReport report, long heardMono, long nowMono) {
    Optional<Standing> standing = place(node).standing;
    if (standing.isEmpty()) {
      return true;
    }
    Standing there = standing.get();
    if (there.mine()) {
      return !there.report().equals(Optional.of(report));
    }
    // If the node's clock was set back, its newest report looks old for ever.
    boolean stale = heardMono > there.seenMono() && nowMono - there.seenMono() > STALE_MILLIS;
    return stale || report.time().wallMillis() / SECOND_MILLIS > there.second();
  }

  /** Whether a gateway's document shows this node as running. */
  boolean showsPresent(NodeId node) {
    return place(node).standing.filter(there -> !there.offline()).isPresent();
  }

  /** Returns the time of the published report; 0 if there is none. */
  long wallMillis(NodeId node) {
    return place(node).standing.map(there -> there.second() * SECOND_MILLIS).orElse(0L);
  }

  /**
   * Whether this node may write now; if not, it may after {@code waitMillis} from the first time.
   */
  boolean mayWrite(NodeId node, long waitMillis, long nowMono) {
    Place place = place(node);
    if (place.waitMono == NEVER) {
      boolean mine = place.standing.filter(Standing::mine).isPresent();
      place.waitMono = mine ? nowMono : nowMono + waitMillis;
    }
    return place.waitMono <= nowMono;
  }

  /** Call when there is nothing to write. */
  void settled(NodeId node) {
    place(node).waitMono = NEVER;
  }

  /** Returns when a waiting document may be written. */
  long dueMono() {
    return places.values().stream().mapToLong(place -> place.waitMono).min().orElse(NEVER);
  }

  private Place place(NodeId node) {
    return places.computeIfAbsent(node, any -> new Place());
  }
}
