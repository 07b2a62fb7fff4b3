package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.time.Backoff;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Selects the discovered brokers to connect to. All nodes use the same ranking, so that they end up
 * on the same brokers.
 *
 * <p>The caller supplies the current time and executes the returned steps. Not thread-safe.
 */
public final class BrokerSelection {
  /** Number of links to keep to discovered brokers: one to meet the other nodes, and one spare. */
  static final int LINKS_MAX = 2;

  /** A link that is down for this time is removed. */
  static final long DOWN_MILLIS_MAX = 30_000;

  /**
   * Initial backoff before probing a broker again that did not answer or belongs to another swarm.
   */
  static final long BACKOFF_MILLIS = 15_000;

  /** Maximum backoff for a broker of this swarm. The backoff doubles after each failure. */
  static final long BACKOFF_MILLIS_MAX = 60_000;

  /** Maximum backoff for a third-party broker. */
  static final long THIRD_PARTY_BACKOFF_MILLIS_MAX = 1_800_000;

  /** Maximum number of remembered brokers. The swarm's brokers evict third-party ones. */
  static final int BROKERS_MAX = 64;

  /**
   * Maximum number of link names used since the node started, because the store remembers every
   * name.
   */
  static final int NAMES_MAX = 256;

  /** Prefix of the names of links to discovered brokers. */
  public static final String PREFIX = "near-";

  /**
   * A discovered broker that the node may connect to once it is verified.
   *
   * @param id the broker's ID, which is the same on all nodes; the lowest is preferred
   * @param owner the display name of the broker's machine
   * @param thirdParty whether the broker still has to prove that it belongs to the swarm
   * @param pin the pin of the broker's key; empty if it has none
   * @param urlFormat the link's URL, with {@code %s} in place of the address
   * @param addresses the broker's addresses; never empty
   */
  public record Candidate(
      String id,
      NodeId owner,
      boolean thirdParty,
      Bytes pin,
      String urlFormat,
      List<HostPort> addresses)
      implements Comparable<Candidate> {
    public Candidate {
      addresses = List.copyOf(addresses);
    }

    /** Returns the link URL for one of the broker's addresses. */
    public String link(HostPort address) {
      return urlFormat.formatted(address.text());
    }

    /** Orders brokers of the swarm before others. */
    @Override
    public int compareTo(Candidate other) {
      return thirdParty == other.thirdParty
          ? id.compareTo(other.id)
          : Boolean.compare(thirdParty, other.thirdParty);
    }
  }

  /** A link to create. */
  public record NewLink(LinkName name, String link) {}

  /**
   * The probe and the link changes that the caller must carry out.
   *
   * @param brokerToProbe a broker to probe; report the result to {@link #onProbeResult}
   */
  public record Step(
      Optional<Candidate> brokerToProbe, List<NewLink> linksToOpen, List<LinkName> linksToClose) {}

  /** The tracked state of a discovered broker. */
  private static final class TrackedBroker {
    private Candidate candidate;

    /** The address at which the broker answered; empty until a probe succeeds. */
    private Optional<HostPort> verifiedAddress = Optional.empty();

    private Optional<LinkName> link = Optional.empty();
    private long upMillis;
    private int failures;
    private long nextProbeMillis = Long.MIN_VALUE;

    TrackedBroker(Candidate candidate) {
      this.candidate = candidate;
    }

    /** Updates the announcement. A change, such as a new address, cancels the backoff. */
    void update(Candidate now) {
      if (!now.equals(candidate)) {
        candidate = now;
        nextProbeMillis = Long.MIN_VALUE;
        if (link.isEmpty()) {
          verifiedAddress = Optional.empty();
        }
      }
    }

    boolean hasMoved() {
      return verifiedAddress.filter(candidate.addresses()::contains).isEmpty();
    }

    void backOff(long nowMillis) {
      long max = candidate.thirdParty() ? THIRD_PARTY_BACKOFF_MILLIS_MAX : BACKOFF_MILLIS_MAX;
      failures++;
      nextProbeMillis = nowMillis + Backoff.delayMillis(failures, BACKOFF_MILLIS, max);
    }
  }

  // In-memory state, collected since the node started.
  private final SortedMap<LinkName, String> brokerIdByLinkName = new TreeMap<>();
  private final SortedMap<String, TrackedBroker> brokerById = new TreeMap<>();
  private Optional<String> probingId = Optional.empty();

  /** Creates a selection that avoids the given link names. */
  public BrokerSelection(Collection<LinkName> taken) {
    taken.forEach(name -> brokerIdByLinkName.put(name, ""));
  }

  /**
   * Decides what to probe, open and close, given the current brokers and links.
   *
   * @param seen all brokers to which a link is possible
   * @param covered the IDs of the brokers that another link already connects to
   * @param up the links to discovered brokers that are up
   */
  public Step poll(
      Collection<Candidate> seen,
      Collection<String> covered,
      Collection<LinkName> up,
      long nowMillis) {
    SortedMap<String, Candidate> candidates = new TreeMap<>();
    seen.stream()
        .filter(one -> !covered.contains(one.id()))
        .filter(this::remember)
        .forEach(one -> candidates.put(one.id(), one));
    candidates.keySet().retainAll(brokerById.keySet());
    List<LinkName> linksToClose = new ArrayList<>();
    for (Map.Entry<String, TrackedBroker> entry : brokerById.entrySet()) {
      TrackedBroker broker = entry.getValue();
      if (broker.link.isPresent()
          && shouldClose(broker, covered.contains(entry.getKey()), up, nowMillis)) {
        linksToClose.add(broker.link.get());
        broker.link = Optional.empty();
        broker.verifiedAddress = Optional.empty();
      } else if (broker.link.isPresent()) {
        // Keep a linked broker even if it is no longer announced.
        candidates.put(entry.getKey(), broker.candidate);
      }
    }
    return choose(candidates.values().stream().sorted().toList(), up, nowMillis, linksToClose);
  }

  private static boolean shouldClose(
      TrackedBroker broker, boolean isCovered, Collection<LinkName> up, long nowMillis) {
    if (broker.link.filter(up::contains).isPresent()) {
      broker.upMillis = nowMillis;
      broker.failures = 0;
      return isCovered;
    }
    return isCovered || broker.hasMoved() || nowMillis - broker.upMillis >= DOWN_MILLIS_MAX;
  }

  /** Selects brokers from the candidates, which must be sorted with the preferred ones first. */
  private Step choose(
      List<Candidate> candidates,
      Collection<LinkName> up,
      long nowMillis,
      List<LinkName> linksToClose) {
    List<NewLink> linksToOpen = new ArrayList<>();
    Optional<Candidate> brokerToProbe = Optional.empty();
    int selected = 0;
    boolean allUp = true;
    for (Candidate candidate : candidates) {
      TrackedBroker broker = brokerById.get(candidate.id());
      if (selected == LINKS_MAX) {
        if (broker.link.isPresent() && allUp) {
          linksToClose.add(broker.link.get());
          broker.link = Optional.empty();
        }
      } else if (broker.verifiedAddress.isPresent()) {
        selected++;
        if (broker.link.isEmpty()) {
          LinkName name = nameOf(candidate);
          broker.link = Optional.of(name);
          broker.upMillis = nowMillis;
          linksToOpen.add(new NewLink(name, candidate.link(broker.verifiedAddress.get())));
        }
        allUp &= broker.link.filter(up::contains).isPresent();
      } else if (probingId.isEmpty() && nowMillis >= broker.nextProbeMillis) {
        brokerToProbe = Optional.of(candidate);
        probingId = Optional.of(candidate.id());
      }
    }
    return new Step(brokerToProbe, linksToOpen, linksToClose);
  }

  /**
   * Records the result of the probe that {@link #poll} requested.
   *
   * @param address an address at which the broker passed the probe; empty if there is none
   */
  public void onProbeResult(Candidate candidate, Optional<HostPort> address, long nowMillis) {
    probingId = Optional.empty();
    TrackedBroker broker = brokerById.get(candidate.id());
    if (broker != null) {
      broker.verifiedAddress = address.filter(broker.candidate.addresses()::contains);
      if (broker.verifiedAddress.isEmpty()) {
        broker.backOff(nowMillis);
      }
    }
  }

  /**
   * Returns whether a broker has not passed a probe. For a broker of this swarm, a probe must also
   * have failed.
   */
  public boolean isUnverified(Candidate candidate) {
    TrackedBroker broker = brokerById.get(candidate.id());
    return broker != null
        && broker.verifiedAddress.isEmpty()
        && (candidate.thirdParty() || broker.failures > 0);
  }

  /**
   * Adds or updates a broker, and returns false if there is no room. A broker of this swarm evicts
   * a third-party one.
   */
  private boolean remember(Candidate candidate) {
    TrackedBroker broker = brokerById.get(candidate.id());
    if (broker != null) {
      broker.update(candidate);
      return true;
    }
    if (brokerIdByLinkName.size() >= NAMES_MAX) {
      return false;
    }
    if (brokerById.size() >= BROKERS_MAX) {
      Optional<String> spare =
          brokerById.entrySet().stream()
              .filter(entry -> entry.getValue().link.isEmpty())
              .filter(entry -> entry.getValue().candidate.thirdParty())
              .map(Map.Entry::getKey)
              .findFirst();
      if (candidate.thirdParty() || spare.isEmpty()) {
        return false;
      }
      brokerById.remove(spare.get());
    }
    brokerById.put(candidate.id(), new TrackedBroker(candidate));
    return true;
  }

  /** Returns a stable, unique name for the link to a broker. */
  private LinkName nameOf(Candidate candidate) {
    String wanted = PREFIX + candidate.owner().text();
    LinkName name =
        LinkName.unused(
            wanted.substring(0, Math.min(NodeId.CHARACTERS_MAX, wanted.length())),
            each -> !brokerIdByLinkName.getOrDefault(each, candidate.id()).equals(candidate.id()));
    brokerIdByLinkName.put(name, candidate.id());
    return name;
  }
}
