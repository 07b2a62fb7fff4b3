package io.echofield.swarmkit.app.nearby;

import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.time.Backoff;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Decides when a node opens its hub, which announced hubs it connects to, and whose health reports
 * it forwards (N-7 to N-12). All nodes prefer the same hubs, so they meet without an election.
 *
 * <p>The caller supplies the time in monotonic milliseconds and executes the returned steps.
 * Confined to the driver thread.
 */
public final class Neighbours {
  /** Interval between calls of {@link #poll}. */
  public static final long POLL_MILLIS = 2_000;

  /** Interval at which an unchanged announcement is repeated. */
  public static final long ANNOUNCE_INTERVAL_MILLIS = 4_000;

  /** Maximum number of simultaneous outgoing connections, across all networks. */
  public static final int CONNECTIONS_MAX = 6;

  /** Number of preferred hubs per network: one as the meeting point, and one spare. */
  private static final int PREFERRED_HUBS_PER_NETWORK = 2;

  /**
   * Time without an announcement after which a hub is forgotten. It is long because Wi-Fi loses
   * many broadcasts.
   */
  private static final long HUB_EXPIRY_MILLIS = 21_000;

  /**
   * Maximum time that a connection may be down, or that a hub may be unreachable through the
   * preferred hubs.
   */
  private static final long CONNECT_TIMEOUT_MILLIS = 12_000;

  private static final long BACKOFF_MILLIS = 2_000;
  private static final long BACKOFF_MILLIS_MAX = 30_000;

  /**
   * How long a connection failure is reported. It exceeds a backoff plus the next attempt, so an
   * older failure means that the hub is no longer needed.
   */
  private static final long FAILURE_SHOWN_MILLIS =
      2 * (BACKOFF_MILLIS_MAX + CONNECT_TIMEOUT_MILLIS);

  /**
   * Maximum delay before a metered node connects, so that usually only one such node pays for a
   * neighbour's traffic.
   */
  private static final long METERED_WAIT_MILLIS = 20_000;

  /** Maximum number of addresses per hub. Further ones are ignored. */
  private static final int ADDRESSES_MAX = 8;

  /** Maximum number of members whose health reports are relayed. Further ones are ignored. */
  static final int CARRIED_MEMBERS_MAX = 256;

  /** The source of a hub's announcement: the local interface's name and the hub's address. */
  public record HubAddress(String network, String host) {}

  /** A link to a member's hub, or to its broker. */
  public record Connection(LinkName link, HubAnnouncement hub, String host, boolean broker) {}

  /**
   * The changes to the hub and the links that the caller must apply after a poll.
   *
   * @param hubOpen whether the node's own hub runs and is announced
   * @param linked the value to announce as {@link HubAnnouncement#linked}
   * @param reachesOperator the value to announce as {@link HubAnnouncement#reachesOperator}
   * @param reintroduce whether to introduce the node again on all links
   * @param carriedMembers the members whose last reports the node passes on
   */
  public record Step(
      boolean hubOpen,
      boolean linked,
      boolean reachesOperator,
      boolean reintroduce,
      List<LinkName> linksToClose,
      List<Connection> linksToOpen,
      List<Author> carriedMembers) {}

  private static final class Hub {
    /** The time of the last announcement from each address, IPv4 addresses first. */
    final SortedMap<HubAddress, Long> lastSeenByAddress =
        new TreeMap<>(
            Comparator.comparing((HubAddress place) -> place.host().contains(":"))
                .thenComparing(HubAddress::host));

    HubAnnouncement announcement;
    Optional<Connection> connection = Optional.empty();
    long lastUpMillis;
    long lastReachedMillis;
    long lastReachedOperatorMillis;
    long retryAtMillis = Long.MIN_VALUE;
    int failures;

    /**
     * When a connection to the hub (not its broker) last failed; empty once any connection is up.
     */
    OptionalLong lastFailureMillis = OptionalLong.empty();

    Author member() {
      return announcement.member();
    }
  }

  private static final Comparator<Hub> BROKERS_THEN_LOWEST_KEY =
      Comparator.comparing((Hub hub) -> hub.announcement.brokerPort() == 0)
          .thenComparing(Hub::member);

  // Set at construction.
  private final Contact contact;
  private final boolean metered;
  private final BiFunction<Author, Set<LinkName>, LinkName> linkNamer;

  // In-memory state. Both maps contain only members.
  private final SortedMap<Author, Hub> hubs = new TreeMap<>();
  private final SortedMap<Author, Long> lastMetMillisByMember = new TreeMap<>();
  private long linksUp;
  private long watchedEventMono;

  /**
   * Creates the state for a node that has just started.
   *
   * @param metered whether any of the node's configured links is metered
   * @param carriedMembers the members whose reports the node carried before it was restarted
   * @param linkNamer returns a name for a link to a member that is not among the given names
   */
  public Neighbours(
      Contact contact,
      boolean metered,
      List<Author> carriedMembers,
      BiFunction<Author, Set<LinkName>, LinkName> linkNamer,
      long nowMillis) {
    this.contact = contact;
    this.metered = metered;
    this.linkNamer = linkNamer;
    carriedMembers.forEach(member -> lastMetMillisByMember.put(member, nowMillis));
  }

  /** Returns whether there is nothing to do until a hub is announced or contact is lost. */
  public boolean isIdle(long nowMillis) {
    return contact.isSteady(nowMillis)
        && hubs.isEmpty()
        && lastMetMillisByMember.isEmpty()
        && linksUp == 0;
  }

  /** Records when an idle node loses contact between its infrequent polls. */
  public void trackContact(SwarmNode node, long nowMillis) {
    if (isIdle(nowMillis) && node.now().monoMillis() != watchedEventMono) {
      watchedEventMono = node.now().monoMillis();
      contact.update(node, nowMillis);
    }
  }

  /** Records another member's verified announcement, and returns whether its hub is new. */
  public boolean onAnnouncement(HubAnnouncement announcement, HubAddress place, long nowMillis) {
    Hub hub = hubs.computeIfAbsent(announcement.member(), any -> new Hub());
    boolean isNew = hub.announcement == null;
    if (isNew) {
      hub.lastReachedMillis = nowMillis;
      hub.lastReachedOperatorMillis = nowMillis;
    }
    hub.announcement = announcement;
    if (hub.lastSeenByAddress.size() < ADDRESSES_MAX || hub.lastSeenByAddress.containsKey(place)) {
      hub.lastSeenByAddress.put(place, nowMillis);
    }
    return isNew;
  }

  /** Returns the members whose hubs are announced. */
  public List<Author> announcedMembers() {
    return List.copyOf(hubs.keySet());
  }

  /** Returns the hubs whose announcements arrive, but to which connections fail. */
  List<NearbyFields.Unreachable> unreachable(SwarmNode node, long nowMillis) {
    return hubs.values().stream()
        .filter(hub -> hub.lastFailureMillis.isPresent())
        .filter(hub -> nowMillis - hub.lastFailureMillis.getAsLong() < FAILURE_SHOWN_MILLIS)
        .map(hub ->
            new NearbyFields.Unreachable(
                node.nameOf(hub.member()),
                hub.lastSeenByAddress.firstKey().host(),
                hub.announcement.port()))
        .toList();
  }

  /**
   * Decides which links to open and close. {@code ownBroker} is whether this node would announce a
   * broker.
   */
  public Step poll(SwarmNode node, boolean ownBroker, long nowMillis) {
    contact.update(node, nowMillis);
    List<LinkName> linksToClose = new ArrayList<>();
    hubs.values().forEach(hub -> updateHub(hub, node, nowMillis).ifPresent(linksToClose::add));
    hubs.values().removeIf(hub -> hub.lastSeenByAddress.isEmpty());
    List<Hub> wanted = selectHubs(node, ownBroker, nowMillis);
    Set<LinkName> names = new TreeSet<>();
    for (Hub hub : hubs.values()) {
      if (!wanted.contains(hub)) {
        disconnect(hub).ifPresent(linksToClose::add);
      }
      hub.connection.ifPresent(connection -> names.add(connection.link()));
    }
    List<Connection> linksToOpen = new ArrayList<>();
    for (Hub hub : wanted) {
      if (hub.connection.isEmpty()) {
        Connection connection = connect(hub, linkNamer.apply(hub.member(), names), node, nowMillis);
        names.add(connection.link());
        linksToOpen.add(connection);
      }
    }
    // Reintroduce a metered node when a fallback link closes: neighbours' reports have replaced the
    // feed's, which the feed would not resend.
    long before = linksUp;
    linksUp = contact.countFallbackLinks(node);
    boolean reintroduce = metered && linksUp < before && contact.isLinked(node);
    boolean hubOpen = contact.isCutOff();
    boolean reachesOperator =
        hubOpen
            && !node.ledger().isOperator(node.self())
            && Contact.contactTargets(node)
                .anyMatch(one -> Contact.viewIfReachable(node, one).isPresent());
    return new Step(
        hubOpen,
        hubOpen && contact.isLinked(node),
        reachesOperator,
        reintroduce,
        linksToClose,
        linksToOpen,
        updateCarriedMembers(node, nowMillis));
  }

  /**
   * Updates a hub's state. Returns the link to close if the connection has timed out or the hub has
   * no address left.
   */
  private Optional<LinkName> updateHub(Hub hub, SwarmNode node, long now) {
    Optional<Connection> up =
        hub.connection.filter(connection ->
            node.links().stream()
                .anyMatch(link -> link.up() && link.name().equals(connection.link())));
    if (up.isPresent()) {
      hub.lastUpMillis = now;
      hub.failures = 0;
      hub.lastFailureMillis = OptionalLong.empty();
    }
    // Keep the addresses of a connected broker: it stops announcing itself once its clients have
    // restored its contact.
    if (up.filter(Connection::broker).isEmpty() || !contact.isCutOff()) {
      hub.lastSeenByAddress.values().removeIf(lastSeen -> now - lastSeen > HUB_EXPIRY_MILLIS);
    }
    if (node.roster().member(hub.member()).isEmpty()
        || node.roster().member(node.self()).isEmpty()) {
      hub.lastSeenByAddress.clear();
    }
    Optional<PeerView> present = Contact.viewIfReachable(node, hub.member());
    hub.lastReachedMillis = present.isPresent() ? now : hub.lastReachedMillis;
    hub.lastReachedOperatorMillis =
        hub.announcement.reachesOperator() ? now : hub.lastReachedOperatorMillis;
    if (present.isPresent()
        && !hub.announcement.linked()
        && (lastMetMillisByMember.size() < CARRIED_MEMBERS_MAX
            || lastMetMillisByMember.containsKey(hub.member()))) {
      lastMetMillisByMember.put(hub.member(), now);
    }
    if (hub.connection.isPresent() && now - hub.lastUpMillis >= CONNECT_TIMEOUT_MILLIS) {
      // Report a failure only if announcements continued after the link went down; otherwise the
      // neighbour has simply left.
      boolean stillHeard =
          hub.lastSeenByAddress.values().stream()
              .anyMatch(lastSeen -> lastSeen - hub.lastUpMillis > ANNOUNCE_INTERVAL_MILLIS);
      if (stillHeard && !hub.connection.get().broker()) {
        hub.lastFailureMillis = OptionalLong.of(now);
      }
      hub.retryAtMillis =
          now + Backoff.delayMillis(++hub.failures, BACKOFF_MILLIS, BACKOFF_MILLIS_MAX);
      return disconnect(hub);
    }
    return hub.lastSeenByAddress.isEmpty() ? disconnect(hub) : Optional.empty();
  }

  private static Optional<LinkName> disconnect(Hub hub) {
    Optional<LinkName> link = hub.connection.map(Connection::link);
    hub.connection = Optional.empty();
    return link;
  }

  private List<Hub> selectHubs(SwarmNode node, boolean ownBroker, long now) {
    List<Hub> ranked =
        hubs.values().stream()
            .filter(hub -> now >= hub.retryAtMillis)
            .sorted(BROKERS_THEN_LOWEST_KEY)
            .toList();
    Map<String, Integer> hubCountByNetwork = new TreeMap<>();
    List<Hub> wanted = new ArrayList<>();
    List<Hub> others = new ArrayList<>();
    for (Hub hub : ranked) {
      boolean preferred = false;
      for (String network :
          hub.lastSeenByAddress.keySet().stream().map(HubAddress::network).distinct().toList()) {
        preferred |=
            hubCountByNetwork.merge(network, 1, Integer::sum) <= PREFERRED_HUBS_PER_NETWORK;
      }
      boolean broker = hub.announcement.brokerPort() != 0;
      // If both nodes run a hub, only one of them connects to the other. A node with an older
      // roster may not know this one, and then ignores its announcements.
      boolean callsHere =
          contact.isCutOff()
              && hub.announcement.rosterVersion() >= node.roster().version()
              && (broker == ownBroker ? node.self().compareTo(hub.member()) < 0 : ownBroker);
      if (shouldConnect(hub, node, now)) {
        (preferred && !callsHere ? wanted : others).add(hub);
      }
    }
    // Also connect to one hub that is otherwise unreachable, for example because its old roster
    // lacks the preferred hubs.
    others.stream()
        .filter(hub -> lacksOtherRoute(hub, node, now))
        .min(Comparator.comparing(hub -> hub.connection.isEmpty()))
        .ifPresent(wanted::add);
    return wanted.subList(0, Math.min(CONNECTIONS_MAX, wanted.size()));
  }

  /**
   * Returns whether connecting to a hub would add reachability beyond the regular links, and is
   * worth any metered traffic.
   */
  private boolean shouldConnect(Hub hub, SwarmNode node, long now) {
    Author member = hub.member();
    if (hub.connection.isPresent()) {
      return !(hub.announcement.linked() && contact.reachesDirectly(node, member));
    }
    // Every node that connects uploads what it receives from the hub.
    boolean pays = metered && !contact.isCutOff() && !node.ledger().isOperator(member);
    long waitMillis =
        Long.remainderUnsigned(node.rank(member.bytes(), node.self()), METERED_WAIT_MILLIS);
    return !(hub.announcement.linked() && contact.reaches(node, member))
        && !(pays && now - hub.lastReachedOperatorMillis <= waitMillis);
  }

  private static boolean lacksOtherRoute(Hub hub, SwarmNode node, long now) {
    return hub.connection
        .map(connection ->
            node.hopTo(hub.member(), link -> !link.equals(connection.link()) && !node.isRadio(link))
                .isEmpty())
        .orElse(now - hub.lastReachedMillis >= CONNECT_TIMEOUT_MILLIS);
  }

  /**
   * Plans a connection to a hub. After a failure, it uses the next address, and the hub instead of
   * the broker.
   */
  private static Connection connect(Hub hub, LinkName link, SwarmNode node, long now) {
    List<HubAddress> places = List.copyOf(hub.lastSeenByAddress.keySet());
    String host = places.get(hub.failures % places.size()).host();
    // A broker admits only the members of its own roster, and MQTT links do not support IPv6 zone
    // IDs.
    boolean broker =
        !host.contains("%")
            && hub.announcement.brokerPort() != 0
            && hub.announcement.rosterVersion() >= node.roster().version()
            && hub.failures == 0;
    Connection connection = new Connection(link, hub.announcement, host, broker);
    hub.connection = Optional.of(connection);
    hub.lastUpMillis = now;
    return connection;
  }

  /**
   * Returns the members whose reports are still carried. A report counts as delivered once the node
   * has had steady contact after receiving it.
   */
  private List<Author> updateCarriedMembers(SwarmNode node, long now) {
    lastMetMillisByMember.keySet().removeIf(member -> node.roster().member(member).isEmpty());
    lastMetMillisByMember
        .values()
        .removeIf(met -> contact.isSteady(now) && now - met >= Contact.RECOVERED_AFTER_MILLIS);
    return List.copyOf(lastMetMillisByMember.keySet());
  }
}
