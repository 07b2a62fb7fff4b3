package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.Hop;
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
    return links.up().findAny().isPresent();
  }

  /** Returns whether this node sends the feed of a link. */
  public boolean feeds(LinkName name) {
    return links.ifUp(name).flatMap(link -> link.feeder.feed()).isPresent();
  }

  /** Returns the members that are reachable on a link, in the order of key IDs. */
  public List<Author> heard(LinkName name, long nowMono) {
    LinkSession link = links.get(name);
    return link == null
        ? List.of()
        : link.peers.authors().stream().filter(author -> link.hears(author, nowMono)).toList();
  }

  /** Returns whether a member is reachable on any link that is up. */
  public boolean hears(Author member, long nowMono) {
    return links.up().anyMatch(link -> link.hears(member, nowMono));
  }

  /** Returns whether a member is reachable on a link. */
  public boolean hears(LinkName name, Author member, long nowMono) {
    LinkSession link = links.get(name);
    return link != null && link.hears(member, nowMono);
  }

  /** Returns the cheapest hop to a member that is reachable on a link; empty if there is none. */
  public Optional<Hop> hopTo(Author member, Predicate<LinkName> usable, long nowMono) {
    return links
        .up()
        .filter(link -> link.hears(member, nowMono))
        .map(link -> link.hopTo(member, nowMono))
        .filter(hop -> usable.test(hop.link()))
        .min(Comparator.comparing(Hop::cost));
  }

  /** Returns the hop to a member on one link, reachable or not; empty if the link is not up. */
  public Optional<Hop> hopTo(LinkName name, Author member, long nowMono) {
    return links.ifUp(name).map(link -> link.hopTo(member, nowMono));
  }

  /** Returns whether each byte on a link costs money. */
  public boolean isMetered(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.limits.metered();
  }

  /** Returns whether this node reads only the feed of a link. */
  public boolean isFed(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.limits.metered() && link.listening.isFed();
  }

  /** Returns whether a metered link has no feed, so that health arrives only every few minutes. */
  public boolean hearsSeldom() {
    return links.up().anyMatch(link -> link.listening.unfed());
  }

  /** Returns whether a feed may have ended unnoticed: it has sent no beacon since a time. */
  public boolean mayBeDeaf(long mono, long nowMono) {
    return links.up().anyMatch(link -> link.mayBeDeaf(mono, nowMono));
  }

  /** Returns whether this node reads only the feed of any link. */
  public boolean anyFed() {
    return links.values().stream().anyMatch(link -> isFed(link.name));
  }

  /**
   * Returns how long a peer's messages may normally be absent on a link, because this node is not
   * subscribed or peers report rarely.
   */
  public long deafMillis(LinkName name) {
    LinkSession link = links.get(name);
    if (link != null && link.limits.onAir()) {
      return StatusSender.STATUS_MILLIS;
    }
    return link == null || !link.limits.metered() ? 0 : link.listening.pauseMillis();
  }

  /**
   * Returns the shortest time between two health documents on a link.
   *
   * @param news whether the newest document has a significant change
   */
  public long documentMillis(LinkName name, boolean news) {
    LinkSession link = links.get(name);
    return link == null ? 0 : link.times.documentMillis(news);
  }

  /** Returns whether a new ledger hash alone renews the health document on a link. */
  public boolean documentsFollowLedger(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.times.documentsFollowLedger();
  }

  /** Returns the longest pause between two beacons of a reachable peer. */
  public long pauseMillisMax() {
    return links
        .up()
        .filter(link -> !link.limits.radio())
        .mapToLong(link -> link.times.pauseMillis())
        .max()
        .orElse(settings.beaconMillis());
  }

  /**
   * Returns how long a member of a link that is up may be silent until it counts as unreachable.
   */
  public long silenceMillisMax(LinkName name) {
    return links.get(name).silenceMillisMax();
  }
}
