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
 * Decides to which discovered brokers the node connects. All nodes prefer the same ones, so that
 * they meet.
 *
 * <p>Callers pass the time and carry out the steps. Not thread-safe.
 */
public final class BrokerSelection {
  /** Number of links to keep to discovered brokers: one to meet the other nodes, and one spare. */
  static final int LINKS_MAX = 2;

  /** A link that is down for this time is removed. */
  static final long AWAY_MILLIS = 30_000;

  /**
   * Initial backoff before probing a broker again that did not answer or belongs to another swarm.
   */
  static final long REST_MILLIS = 15_000;

  /** Maximum backoff for a broker of this swarm. The backoff doubles after each failure. */
  static final long REST_MILLIS_MAX = 60_000;

  /** Maximum backoff for a third-party broker. */
  static final long STRANGER_REST_MILLIS_MAX = 1_800_000;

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
   * A broker to which the node may connect if it proves to be what it claims.
   *
   * @param id the broker's ID, which is the same on all nodes; the lowest is preferred
   * @param owner the display name of the broker's machine
   * @param stranger whether it still has to prove that it belongs to the swarm
   * @param pin the pin of the broker's key; empty if it has none
   * @param form the link's URL, with {@code %s} in place of the address
   * @param places its addresses, at least one
   */
  public record Candidate(
      String id, NodeId owner, boolean stranger, Bytes pin, String form, List<HostPort> places)
      implements Comparable<Candidate> {
    public Candidate {
      places = List.copyOf(places);
    }

    /** Returns the link to one of its addresses. */
    public String link(HostPort place) {
      return form.formatted(place.text());
    }

    /** Orders brokers of the swarm before others. */
    @Override
    public int compareTo(Candidate other) {
      return stranger == other.stranger
          ? id.compareTo(other.id)
          : Boolean.compare(stranger, other.stranger);
    }
  }

  /** A link to create. */
  public record Wanted(LinkName name, String link) {}

  /**
   * The probe and the link changes that the caller must carry out.
   *
   * @param examine a broker to probe; report the result to {@link #examined}
   */
  public record Step(Optional<Candidate> examine, List<Wanted> begin, List<LinkName> end) {}

  /** What is known about a broker. */
  private static final class Known {
    private Candidate candidate;

    /** The address at which the broker answered; empty until a probe succeeds. */
    private Optional<HostPort> good = Optional.empty();

    private Optional<LinkName> link = Optional.empty();
    private long upMillis;
    private int rests;
    private long dueMillis = Long.MIN_VALUE;

    Known(Candidate candidate) {
      this.candidate = candidate;
    }

    /** Updates the announcement. A change, such as a new address, cancels the backoff. */
    void seen(Candidate now) {
      if (!now.equals(candidate)) {
        candidate = now;
        dueMillis = Long.MIN_VALUE;
        if (link.isEmpty()) {
          good = Optional.empty();
        }
      }
    }

    boolean hasMoved() {
      return good.filter(candidate.places()::contains).isEmpty();
    }

    void rest(long nowMillis) {
      long max = candidate.stranger() ? STRANGER_REST_MILLIS_MAX : REST_MILLIS_MAX;
      rests++;
      dueMillis = nowMillis + Backoff.delayMillis(rests, REST_MILLIS, max);
    }
  }

  // In-memory state, collected since the node started.
  private final SortedMap<LinkName, String> names = new TreeMap<>();
  private final SortedMap<String, Known> known = new TreeMap<>();
  private Optional<String> examining = Optional.empty();

  /** Creates a selection that avoids the given link names. */
  public BrokerSelection(Collection<LinkName> taken) {
    taken.forEach(name -> names.put(name, ""));
  }

  /**
   * Decides what to probe, open and close, given the current brokers and links.
   *
   * @param seen all brokers to which a link is possible
   * @param covered the IDs of the brokers that another link already connects to
   * @param up the links to discovered brokers that are up
   */
  public Step look(
      Collection<Candidate> seen,
      Collection<String> covered,
      Collection<LinkName> up,
      long nowMillis) {
    SortedMap<String, Candidate> here = new TreeMap<>();
    seen.stream()
        .filter(one -> !covered.contains(one.id()))
        .filter(this::remember)
        .forEach(one -> here.put(one.id(), one));
    here.keySet().retainAll(known.keySet());
    List<LinkName> end = new ArrayList<>();
    for (Map.Entry<String, Known> entry : known.entrySet()) {
      Known broker = entry.getValue();
      if (broker.link.isPresent()
          && isOver(broker, covered.contains(entry.getKey()), up, nowMillis)) {
        end.add(broker.link.get());
        broker.link = Optional.empty();
        broker.good = Optional.empty();
      } else if (broker.link.isPresent()) {
        // Keep a linked broker even if it is no longer announced.
        here.put(entry.getKey(), broker.candidate);
      }
    }
    return choose(here.values().stream().sorted().toList(), up, nowMillis, end);
  }

  private static boolean isOver(
      Known broker, boolean isCovered, Collection<LinkName> up, long nowMillis) {
    if (broker.link.filter(up::contains).isPresent()) {
      broker.upMillis = nowMillis;
      broker.rests = 0;
      return isCovered;
    }
    return isCovered || broker.hasMoved() || nowMillis - broker.upMillis >= AWAY_MILLIS;
  }

  /** Selects brokers from the candidates, which must be sorted with the preferred ones first. */
  private Step choose(
      List<Candidate> here, Collection<LinkName> up, long nowMillis, List<LinkName> end) {
    List<Wanted> begin = new ArrayList<>();
    Optional<Candidate> examine = Optional.empty();
    int good = 0;
    boolean allUp = true;
    for (Candidate candidate : here) {
      Known broker = known.get(candidate.id());
      if (good == LINKS_MAX) {
        if (broker.link.isPresent() && allUp) {
          end.add(broker.link.get());
          broker.link = Optional.empty();
        }
      } else if (broker.good.isPresent()) {
        good++;
        if (broker.link.isEmpty()) {
          LinkName name = nameOf(candidate);
          broker.link = Optional.of(name);
          broker.upMillis = nowMillis;
          begin.add(new Wanted(name, candidate.link(broker.good.get())));
        }
        allUp &= broker.link.filter(up::contains).isPresent();
      } else if (examining.isEmpty() && nowMillis >= broker.dueMillis) {
        examine = Optional.of(candidate);
        examining = Optional.of(candidate.id());
      }
    }
    return new Step(examine, begin, end);
  }

  /**
   * Records the result of the probe that {@link #look} requested.
   *
   * @param place an address where it answered correctly; empty if there is none
   */
  public void examined(Candidate candidate, Optional<HostPort> place, long nowMillis) {
    examining = Optional.empty();
    Known broker = known.get(candidate.id());
    if (broker != null) {
      broker.good = place.filter(broker.candidate.places()::contains);
      if (broker.good.isEmpty()) {
        broker.rest(nowMillis);
      }
    }
  }

  /**
   * Returns whether a broker has not passed a probe. For a broker of this swarm, a probe must also
   * have failed.
   */
  public boolean isUnproven(Candidate candidate) {
    Known broker = known.get(candidate.id());
    return broker != null && broker.good.isEmpty() && (candidate.stranger() || broker.rests > 0);
  }

  /**
   * Adds or updates a broker, and returns false if there is no room. A broker of this swarm evicts
   * a third-party one.
   */
  private boolean remember(Candidate candidate) {
    Known broker = known.get(candidate.id());
    if (broker != null) {
      broker.seen(candidate);
      return true;
    }
    if (names.size() >= NAMES_MAX) {
      return false;
    }
    if (known.size() >= BROKERS_MAX) {
      Optional<String> spare =
          known.entrySet().stream()
              .filter(entry -> entry.getValue().link.isEmpty())
              .filter(entry -> entry.getValue().candidate.stranger())
              .map(Map.Entry::getKey)
              .findFirst();
      if (candidate.stranger() || spare.isEmpty()) {
        return false;
      }
      known.remove(spare.get());
    }
    known.put(candidate.id(), new Known(candidate));
    return true;
  }

  /** Returns the name for a broker's link: always the same one, and unique. */
  private LinkName nameOf(Candidate candidate) {
    String wanted = PREFIX + candidate.owner().text();
    LinkName name =
        LinkName.unused(
            wanted.substring(0, Math.min(NodeId.CHARACTERS_MAX, wanted.length())),
            each -> !names.getOrDefault(each, candidate.id()).equals(candidate.id()));
    names.put(name, candidate.id());
    return name;
  }
}
