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
 * <p>Callers pass the time in monotonic milliseconds, and carry out the steps. Confined to the
 * driver thread.
 */
public final class Neighbours {
  /** Interval between calls of {@link #look}. */
  public static final long LOOK_MILLIS = 2_000;

  /** Interval at which an unchanged announcement is repeated. */
  public static final long NOTICE_MILLIS = 4_000;

  /** Maximum number of simultaneous outgoing connections, across all networks. */
  public static final int CALLS_MAX = 6;

  /** Number of preferred hubs per network: one as the meeting point, and one spare. */
  private static final int PREFERRED = 2;

  /**
   * Time without an announcement after which a hub is forgotten. It is long because Wi-Fi loses
   * many broadcasts.
   */
  private static final long GONE_MILLIS = 21_000;

  /**
   * Maximum time that a connection may be down, or that a hub may be unreachable through the
   * preferred hubs.
   */
  private static final long PATIENCE_MILLIS = 12_000;

  private static final long REST_MILLIS = 2_000;
  private static final long REST_MILLIS_MAX = 30_000;

  /**
   * How long a connection failure is reported. It exceeds a backoff plus the next attempt, so an
   * older failure means that the hub is no longer needed.
   */
  private static final long FAILURE_SHOWN_MILLIS = 2 * (REST_MILLIS_MAX + PATIENCE_MILLIS);

  /**
   * Maximum delay before a metered node connects, so that usually only one such node pays for a
   * neighbour's traffic.
   */
  private static final long METERED_WAIT_MILLIS = 20_000;

  /** Maximum number of addresses per hub. Further ones are ignored. */
  private static final int PLACES_MAX = 8;

  /** Maximum number of members whose health reports are carried. Further ones are ignored. */
  static final int CARRIED_MAX = 256;

  /** The source of a hub's announcement: the local interface's name and the hub's address. */
  public record Place(String network, String host) {}

  /** A link to a member's hub, or to its broker. */
  public record Call(LinkName link, HubAnnouncement hub, String host, boolean broker) {}

  /**
   * The changes to the hub and the links that the caller must apply after a poll.
   *
   * @param open whether the node's own hub runs and is announced
   * @param linked the value to announce as {@link HubAnnouncement#linked}
   * @param served the value to announce as {@link HubAnnouncement#served}
   * @param again whether to introduce the node again on all links
   * @param carried the members whose last reports the node passes on
   */
  public record Step(
      boolean open,
      boolean linked,
      boolean served,
      boolean again,
      List<LinkName> end,
      List<Call> begin,
      List<Author> carried) {}

  private static final class Hub {
    /** The time of the last announcement from each address, IPv4 addresses first. */
    final SortedMap<Place, Long> places =
        new TreeMap<>(
            Comparator.comparing((Place place) -> place.host().contains(":"))
                .thenComparing(Place::host));

    HubAnnouncement notice;
    Optional<Call> call = Optional.empty();
    long upMillis;
    long reachedMillis;
    long servedMillis;
    long restUntilMillis = Long.MIN_VALUE;
    int failures;

    /**
     * When a connection to the hub (not its broker) last failed; empty once any connection is up.
     */
    OptionalLong failedMillis = OptionalLong.empty();

    Author member() {
      return notice.member();
    }
  }

  private static final Comparator<Hub> BROKERS_THEN_LOWEST_KEY =
      Comparator.comparing((Hub hub) -> hub.notice.brokerPort() == 0).thenComparing(Hub::member);

  // Set at construction.
  private final Contact contact;
  private final boolean metered;
  private final BiFunction<Author, Set<LinkName>, LinkName> naming;

  // In-memory state. Both maps contain only members.
  private final SortedMap<Author, Hub> hubs = new TreeMap<>();
  private final SortedMap<Author, Long> metMillis = new TreeMap<>();
  private long linksUp;
  private long watchedEventMono;

  /**
   * Creates the state for a node that has just started.
   *
   * @param metered whether any of the node's configured links is metered
   * @param carried the members whose reports the node carried before it was restarted
   * @param naming returns a name for a link to a member that is not among the given names
   */
  public Neighbours(
      Contact contact,
      boolean metered,
      List<Author> carried,
      BiFunction<Author, Set<LinkName>, LinkName> naming,
      long nowMillis) {
    this.contact = contact;
    this.metered = metered;
    this.naming = naming;
    carried.forEach(member -> metMillis.put(member, nowMillis));
  }

  /** Returns whether there is nothing to do until a hub is announced or contact is lost. */
  public boolean isQuiet(long nowMillis) {
    return contact.isSteady(nowMillis) && hubs.isEmpty() && metMillis.isEmpty() && linksUp == 0;
  }

  /** Records when an idle node loses contact between its infrequent polls. */
  public void watch(SwarmNode node, long nowMillis) {
    if (isQuiet(nowMillis) && node.now().monoMillis() != watchedEventMono) {
      watchedEventMono = node.now().monoMillis();
      contact.update(node, nowMillis);
    }
  }

  /** Records another member's verified announcement, and returns whether its hub is new. */
  public boolean heard(HubAnnouncement notice, Place place, long nowMillis) {
    Hub hub = hubs.computeIfAbsent(notice.member(), any -> new Hub());
    boolean isNew = hub.notice == null;
    if (isNew) {
      hub.reachedMillis = nowMillis;
      hub.servedMillis = nowMillis;
    }
    hub.notice = notice;
    if (hub.places.size() < PLACES_MAX || hub.places.containsKey(place)) {
      hub.places.put(place, nowMillis);
    }
    return isNew;
  }

  /** Returns the members whose hubs are announced. */
  public List<Author> announced() {
    return List.copyOf(hubs.keySet());
  }

  /** Returns the hubs whose announcements arrive, but to which connections fail. */
  List<NearbyFields.Unreachable> unreachable(SwarmNode node, long nowMillis) {
    return hubs.values().stream()
        .filter(hub -> hub.failedMillis.isPresent())
        .filter(hub -> nowMillis - hub.failedMillis.getAsLong() < FAILURE_SHOWN_MILLIS)
        .map(
            hub ->
                new NearbyFields.Unreachable(
                    node.nameOf(hub.member()), hub.places.firstKey().host(), hub.notice.port()))
        .toList();
  }

  /**
   * Decides which links to open and close. {@code ownBroker} is whether this node would announce a
   * broker.
   */
  public Step look(SwarmNode node, boolean ownBroker, long nowMillis) {
    contact.update(node, nowMillis);
    List<LinkName> end = new ArrayList<>();
    hubs.values().forEach(hub -> follow(hub, node, nowMillis).ifPresent(end::add));
    hubs.values().removeIf(hub -> hub.places.isEmpty());
    List<Hub> wanted = wanted(node, ownBroker, nowMillis);
    Set<LinkName> names = new TreeSet<>();
    for (Hub hub : hubs.values()) {
      if (!wanted.contains(hub)) {
        hangUp(hub).ifPresent(end::add);
      }
      hub.call.ifPresent(call -> names.add(call.link()));
    }
    List<Call> begin = new ArrayList<>();
    for (Hub hub : wanted) {
      if (hub.call.isEmpty()) {
        Call call = call(hub, naming.apply(hub.member(), names), node, nowMillis);
        names.add(call.link());
        begin.add(call);
      }
    }
    // Reintroduce a metered node when a fallback link closes: neighbours' reports have replaced the
    // feed's, which the feed would not resend.
    long before = linksUp;
    linksUp = contact.otherLinks(node);
    boolean again = metered && linksUp < before && contact.isLinked(node);
    boolean open = contact.isCutOff();
    boolean served =
        open
            && !node.ledger().operator(node.self())
            && Contact.wanted(node).anyMatch(one -> Contact.present(node, one).isPresent());
    return new Step(
        open, open && contact.isLinked(node), served, again, end, begin, carried(node, nowMillis));
  }

  /**
   * Updates a hub's state. Returns the link to close if the connection has timed out or the hub has
   * no address left.
   */
  private Optional<LinkName> follow(Hub hub, SwarmNode node, long now) {
    Optional<Call> up =
        hub.call.filter(
            call ->
                node.links().stream()
                    .anyMatch(link -> link.up() && link.name().equals(call.link())));
    if (up.isPresent()) {
      hub.upMillis = now;
      hub.failures = 0;
      hub.failedMillis = OptionalLong.empty();
    }
    // Keep the addresses of a connected broker: it stops announcing itself once its clients have
    // restored its contact.
    if (up.filter(Call::broker).isEmpty() || !contact.isCutOff()) {
      hub.places.values().removeIf(heard -> now - heard > GONE_MILLIS);
    }
    if (node.roster().member(hub.member()).isEmpty()
        || node.roster().member(node.self()).isEmpty()) {
      hub.places.clear();
    }
    Optional<PeerView> present = Contact.present(node, hub.member());
    hub.reachedMillis = present.isPresent() ? now : hub.reachedMillis;
    hub.servedMillis = hub.notice.served() ? now : hub.servedMillis;
    if (present.isPresent()
        && !hub.notice.linked()
        && (metMillis.size() < CARRIED_MAX || metMillis.containsKey(hub.member()))) {
      metMillis.put(hub.member(), now);
    }
    if (hub.call.isPresent() && now - hub.upMillis >= PATIENCE_MILLIS) {
      // Report a failure only if announcements continued after the link went down; otherwise the
      // neighbour has simply left.
      boolean stillHeard =
          hub.places.values().stream().anyMatch(heard -> heard - hub.upMillis > NOTICE_MILLIS);
      if (stillHeard && !hub.call.get().broker()) {
        hub.failedMillis = OptionalLong.of(now);
      }
      hub.restUntilMillis = now + Backoff.delayMillis(++hub.failures, REST_MILLIS, REST_MILLIS_MAX);
      return hangUp(hub);
    }
    return hub.places.isEmpty() ? hangUp(hub) : Optional.empty();
  }

  private static Optional<LinkName> hangUp(Hub hub) {
    Optional<LinkName> link = hub.call.map(Call::link);
    hub.call = Optional.empty();
    return link;
  }

  private List<Hub> wanted(SwarmNode node, boolean ownBroker, long now) {
    List<Hub> ranked =
        hubs.values().stream()
            .filter(hub -> now >= hub.restUntilMillis)
            .sorted(BROKERS_THEN_LOWEST_KEY)
            .toList();
    Map<String, Integer> before = new TreeMap<>();
    List<Hub> wanted = new ArrayList<>();
    List<Hub> others = new ArrayList<>();
    for (Hub hub : ranked) {
      boolean preferred = false;
      for (String network : hub.places.keySet().stream().map(Place::network).distinct().toList()) {
        preferred |= before.merge(network, 1, Integer::sum) <= PREFERRED;
      }
      boolean broker = hub.notice.brokerPort() != 0;
      // If both nodes run a hub, only one of them connects to the other.
      boolean callsHere =
          contact.isCutOff()
              && (broker == ownBroker ? node.self().compareTo(hub.member()) < 0 : ownBroker);
      if (needs(hub, node, now)) {
        (preferred && !callsHere ? wanted : others).add(hub);
      }
    }
    // Also connect to one hub that is otherwise unreachable, for example because its old roster
    // lacks the preferred hubs.
    others.stream()
        .filter(hub -> isLeftOut(hub, node, now))
        .min(Comparator.comparing(hub -> hub.call.isEmpty()))
        .ifPresent(wanted::add);
    return wanted.subList(0, Math.min(CALLS_MAX, wanted.size()));
  }

  /**
   * Returns whether connecting to a hub would add reachability beyond the regular links, and is
   * worth any metered traffic.
   */
  private boolean needs(Hub hub, SwarmNode node, long now) {
    Author member = hub.member();
    if (hub.call.isPresent()) {
      return !(hub.notice.linked() && contact.hears(node, member));
    }
    // Every node that connects uploads what it receives from the hub.
    boolean pays = metered && !contact.isCutOff() && !node.ledger().operator(member);
    long waitMillis =
        Long.remainderUnsigned(node.rank(member.bytes(), node.self()), METERED_WAIT_MILLIS);
    return !(hub.notice.linked() && contact.reaches(node, member))
        && !(pays && now - hub.servedMillis <= waitMillis);
  }

  private static boolean isLeftOut(Hub hub, SwarmNode node, long now) {
    return hub.call
        .map(
            call ->
                node.hopTo(hub.member(), link -> !link.equals(call.link()) && !node.isRadio(link))
                    .isEmpty())
        .orElse(now - hub.reachedMillis >= PATIENCE_MILLIS);
  }

  /**
   * Plans a connection to a hub. After a failure, it uses the next address, and the hub instead of
   * the broker.
   */
  private static Call call(Hub hub, LinkName link, SwarmNode node, long now) {
    List<Place> places = List.copyOf(hub.places.keySet());
    String host = places.get(hub.failures % places.size()).host();
    // A broker admits only the members of its own roster, and MQTT links do not support IPv6 zone
    // IDs.
    boolean broker =
        !host.contains("%")
            && hub.notice.brokerPort() != 0
            && hub.notice.rosterVersion() >= node.roster().version()
            && hub.failures == 0;
    Call call = new Call(link, hub.notice, host, broker);
    hub.call = Optional.of(call);
    hub.upMillis = now;
    return call;
  }

  /**
   * Returns the members whose reports are still carried. A report counts as delivered once the node
   * has had steady contact after receiving it.
   */
  private List<Author> carried(SwarmNode node, long now) {
    metMillis.keySet().removeIf(member -> node.roster().member(member).isEmpty());
    metMillis
        .values()
        .removeIf(met -> contact.isSteady(now) && now - met >= Contact.REGAINED_MILLIS);
    return List.copyOf(metMillis.keySet());
  }
}
