package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.RelayedNode;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Publishes on LAN links the health of nodes that are reachable only by radio.
 *
 * <p>Gateways do not coordinate: each writes what is newer than the published document, see {@link
 * PublishedNodes}. A node without a radio does nothing here. One thread.
 */
public final class RadioGateway {
  /** Most nodes published; of more, those that were reachable first. */
  static final int NODES_MAX = 1_024;

  /** How long a gateway waits for the one that wrote the published document. */
  static final long WAIT_MILLIS = 5_000;

  /**
   * Added up to 15 times, by the digits of the key id, so that two gateways seldom write together.
   */
  static final long SPREAD_MILLIS = 1_000;

  /** How often to check whether a node fell silent. */
  private static final long LOOK_MILLIS = 60_000;

  private static final int HEX = 16;

  // fixed
  private final NodeContext node;
  private final Function<Author, String> names;

  // while the process runs
  private final SortedMap<NodeId, Far> nodes = new TreeMap<>();
  private int waits;

  // while the links are up
  private final SortedMap<LinkName, PublishedNodes> places = new TreeMap<>();
  private final SortedSet<LinkName> radios = new TreeSet<>();
  private long radioSinceMono;
  private long dueMono = PublishedNodes.NEVER;

  /**
   * A node beyond the radio.
   *
   * @param author empty while only other gateways have reported it
   * @param heardMono when it last sent something by radio, or when it was first reported
   * @param newsMono the same, or when another gateway last published something new
   */
  private record Far(Optional<Author> author, long heardMono, long newsMono) {}

  public RadioGateway(NodeContext node, Function<Author, String> names) {
    this.node = node;
    this.names = names;
  }

  public void linkUp(LinkName link, LinkLimits limits, long nowMono) {
    if (limits.radio()) {
      radioSinceMono = radios.isEmpty() ? nowMono : radioSinceMono;
      radios.add(link);
    } else if (limits.retained()) {
      places.put(link, new PublishedNodes());
    }
    soon(nowMono);
  }

  public void linkDown(LinkName link) {
    radios.remove(link);
    places.remove(link);
  }

  public boolean isRadio(LinkName link) {
    return radios.contains(link);
  }

  /** Takes note of a live beacon of another node. */
  public void heard(LinkName link, Author sender, long nowMono) {
    if (radios.contains(link)) {
      name(sender)
          .ifPresent(name -> put(name, new Far(Optional.of(sender), nowMono, nowMono), nowMono));
    }
  }

  /** Takes a gateway's document, perhaps one that this node wrote earlier. */
  public void seen(Event.NodeShown shown) {
    long nowMono = shown.now().monoMillis();
    PublishedNodes place = places.get(shown.link());
    if (radios.isEmpty() || place == null || shown.node().equals(node.settings.node())) {
      return;
    }
    boolean mine = shown.via().equals(node.settings.node());
    place.seen(shown.node(), shown.wallMillis(), shown.offline(), mine, nowMono);
    Far known = nodes.get(shown.node());
    if (known == null) {
      put(shown.node(), new Far(Optional.empty(), nowMono, nowMono), nowMono);
    } else if (!mine && !shown.retained() && !shown.offline()) {
      put(shown.node(), new Far(known.author(), known.heardMono(), nowMono), nowMono);
    }
  }

  private void put(NodeId name, Far far, long nowMono) {
    if (nodes.containsKey(name) || nodes.size() < NODES_MAX) {
      nodes.put(name, far);
      soon(nowMono);
    }
  }

  private void soon(long nowMono) {
    dueMono = nodes.isEmpty() ? PublishedNodes.NEVER : nowMono;
  }

  /** Returns when {@link #pump} has something to do. */
  public long dueMono() {
    return radios.isEmpty() || places.isEmpty() ? PublishedNodes.NEVER : dueMono;
  }

  /** Writes the documents that are due. */
  public void pump(long nowMono) {
    if (nowMono < dueMono()) {
      return;
    }
    nodes
        .values()
        .removeIf(far -> far.author().filter(a -> node.board.peer(a).isEmpty()).isPresent());
    dueMono = nodes.isEmpty() ? PublishedNodes.NEVER : nowMono + LOOK_MILLIS;
    for (Map.Entry<LinkName, PublishedNodes> place : places.entrySet()) {
      place.getValue().keepOnly(nodes.keySet());
      SortedSet<String> speakers = speakers(place.getKey(), nowMono);
      for (Map.Entry<NodeId, Far> far : nodes.entrySet()) {
        if (speakers.contains(far.getKey().text())) {
          place.getValue().speaksItself(far.getKey());
        } else {
          show(place.getKey(), place.getValue(), far.getKey(), far.getValue(), nowMono);
        }
      }
      dueMono = Math.min(dueMono, place.getValue().dueMono());
    }
  }

  private SortedSet<String> speakers(LinkName link, long nowMono) {
    SortedSet<String> speakers = new TreeSet<>();
    node.engine.reach().heard(link, nowMono).forEach(author -> speakers.add(names.apply(author)));
    return speakers;
  }

  private void show(LinkName link, PublishedNodes place, NodeId name, Far far, long nowMono) {
    Optional<RelayedNode> news = news(place, name, far, nowMono);
    if (news.isEmpty()) {
      place.settled(name);
    } else if (place.mayWrite(name, waitMillis(), nowMono)) {
      place.wrote(news.get(), nowMono);
      node.out.send(new Send.OfFarNode(link, news.get()));
    }
  }

  /** Returns the document that is missing on a link; empty if none is. */
  private Optional<RelayedNode> news(PublishedNodes place, NodeId name, Far far, long nowMono) {
    Optional<Peer> peer = far.author().flatMap(node.board::peer);
    boolean left = peer.filter(Peer::hasLeft).isPresent();
    long newsMono = Math.max(far.newsMono(), radioSinceMono);
    boolean silent = nowMono - newsMono > node.engine.reach().silenceMillisMax(radios.first());
    if (left || silent) {
      long wallMillis =
          peer.flatMap(Peer::report)
              .map(report -> report.time().wallMillis())
              .orElseGet(() -> place.wallMillis(name));
      return place.showsPresent(name)
          ? Optional.of(new RelayedNode(name, wallMillis, 0, Optional.empty(), ""))
          : Optional.empty();
    }
    Optional<HealthReport> report = peer.flatMap(Peer::report);
    return report
        .filter(last -> place.lacks(name, last, far.heardMono(), nowMono))
        .map(last -> farNode(name, peer.orElseThrow(), last));
  }

  private static RelayedNode farNode(NodeId name, Peer peer, HealthReport report) {
    return new RelayedNode(
        name, report.time().wallMillis(), peer.session(), Optional.of(report), peer.version());
  }

  private long waitMillis() {
    String digits = node.self.toString();
    int digit = Character.digit(digits.charAt(waits++ % digits.length()), HEX);
    return WAIT_MILLIS + digit * SPREAD_MILLIS;
  }

  /** Returns a node's name; empty if none is known, because it then has no topic. */
  private Optional<NodeId> name(Author author) {
    String name = names.apply(author);
    return NodeId.isLegal(name) && !name.equals(author.toString())
        ? Optional.of(new NodeId(name))
        : Optional.empty();
  }
}
