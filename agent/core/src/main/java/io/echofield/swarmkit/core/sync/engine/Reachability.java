package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.core.sync.LinkLimits.Medium;
import io.echofield.swarmkit.core.sync.SyncSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reports which members are reachable on which link, and the timeouts of each link. Not
 * thread-safe.
 */
public final class Reachability {
  private final SessionTable links;
  private final SyncSettings settings;

  public Reachability(SessionTable links, SyncSettings settings) {
    this.links = links;
    this.settings = settings;
  }

  public boolean isAnyLinkUp() {
    return links.activeSessions().findAny().isPresent();
  }

  /** Returns whether this node sends the feed of a link. */
  public boolean publishesFeed(LinkName name) {
    return links.getIfUp(name).flatMap(link -> link.feedSender.feed()).isPresent();
  }

  /** Returns the members that are reachable on a link, ordered by key ID. */
  public List<Author> reachablePeers(LinkName name, long nowMono) {
    LinkSession link = links.get(name);
    return link == null
        ? List.of()
        : link.peers.authors().stream()
            .filter(author -> link.isReachable(author, nowMono))
            .toList();
  }

  /** Returns whether a member is reachable on any link that is up. */
  public boolean isReachable(Author member, long nowMono) {
    return links.activeSessions().anyMatch(link -> link.isReachable(member, nowMono));
  }

  /** Returns whether a member is reachable on a link. */
  public boolean isReachable(LinkName name, Author member, long nowMono) {
    LinkSession link = links.get(name);
    return link != null && link.isReachable(member, nowMono);
  }

  /** Returns the cheapest hop to a member that is reachable on a link; empty if there is none. */
  public Optional<Hop> hopTo(Author member, Predicate<LinkName> usable, long nowMono) {
    return links
        .activeSessions()
        .filter(link -> link.isReachable(member, nowMono))
        .map(link -> link.hopTo(member, nowMono))
        .filter(hop -> usable.test(hop.link()))
        .min(Comparator.comparing(Hop::cost));
  }

  /** Returns a hop over a link that has just returned, and reached the member before its break. */
  public Optional<Hop> formerHopTo(Author member, Predicate<LinkName> usable, long nowMono) {
    return links
        .activeSessions()
        .filter(link -> link.isProbablyBack(member, nowMono) && usable.test(link.name))
        .map(link -> link.hopTo(member, nowMono))
        .findFirst();
  }

  /** Returns the hop to a member on one link, reachable or not; empty if the link is not up. */
  public Optional<Hop> hopTo(LinkName name, Author member, long nowMono) {
    return links.getIfUp(name).map(link -> link.hopTo(member, nowMono));
  }

  /** Returns whether each byte on a link costs money. */
  public boolean isMetered(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.limits.metered();
  }

  /** Returns whether a link is a broker or hub on which all peers are heard as they send. */
  public boolean isLan(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.limits.medium() == Medium.LAN;
  }

  /** Returns whether this node reads only the feed of a link. */
  public boolean readsFeed(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.limits.metered() && link.listening.readsFeed();
  }

  /** Returns whether a metered link has no feed, so that health arrives only every few minutes. */
  public boolean hasMeteredLinkWithoutFeed() {
    return links.activeSessions().anyMatch(link -> link.listening.hasNoFeed());
  }

  /**
   * Returns whether a feed may have ended unnoticed: it has sent no beacon since the given time.
   */
  public boolean mayHaveMissedEntries(long mono, long nowMono) {
    return links.activeSessions().anyMatch(link -> link.mayHaveMissedEntries(mono, nowMono));
  }

  /** Returns whether this node reads only the feed of any link. */
  public boolean readsAnyFeed() {
    return links.values().stream().anyMatch(link -> readsFeed(link.name));
  }

  /**
   * Returns how long a peer's messages may normally be absent on a link, because this node is not
   * subscribed or peers report rarely.
   */
  public long expectedSilenceMillis(LinkName name) {
    LinkSession link = links.get(name);
    if (link != null && link.limits.onAir()) {
      return StatusSender.STATUS_MILLIS;
    }
    return link == null || !link.limits.metered() ? 0 : link.listening.pollIntervalMillis();
  }

  /**
   * Returns the shortest time between two health documents on a link.
   *
   * @param changed whether the newest document has a significant change
   */
  public long documentMillis(LinkName name, boolean changed) {
    LinkSession link = links.get(name);
    return link == null ? 0 : link.times.documentMillis(changed);
  }

  /**
   * Returns whether a link's health document is republished when only the ledger hash has changed.
   */
  public boolean documentsFollowLedger(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.times.documentsFollowLedger();
  }

  /** Returns the longest pause between two beacons of a reachable peer. */
  public long beaconIntervalMillisMax() {
    return links
        .activeSessions()
        .filter(link -> !link.limits.radio())
        .mapToLong(link -> link.times.intervalMillis())
        .max()
        .orElse(settings.beaconMillis());
  }

  /** Returns the silence timeout after which a member on an active link counts as unreachable. */
  public long silenceMillisMax(LinkName name) {
    return links.get(name).silenceMillisMax();
  }
}
