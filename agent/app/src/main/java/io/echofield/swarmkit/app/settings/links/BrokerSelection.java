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
 * <p>Callers pass the time and carry out the steps. One thread.
 */
public final class BrokerSelection {
  /** One link to meet the other nodes, and a spare one. */
  static final int LINKS_MAX = 2;

  /** A link that is down for this time is removed. */
  static final long AWAY_MILLIS = 30_000;

  /** Pause before a broker that did not answer, or belongs to another swarm, is examined again. */
  static final long REST_MILLIS = 15_000;

  /** Longest such pause for a broker of the swarm; the pause doubles each time. */
  static final long REST_MILLIS_MAX = 60_000;

  /** Longest such pause for a stranger's broker. */
  static final long STRANGER_REST_MILLIS_MAX = 1_800_000;

  /** Brokers that are remembered; those of the swarm displace strangers'. */
  static final int BROKERS_MAX = 64;

  /** Links made since the node started: the store remembers each name. */
  static final int NAMES_MAX = 256;

  /** Prefix of the names of these links. */
  public static final String PREFIX = "near-";

  /**
   * A broker to which the node may connect if it proves to be what it claims.
   *
   * @param id the same on all nodes, which prefer the lowest
   * @param owner a name for people
   * @param stranger whether it still has to prove that it belongs to the swarm
   * @param pin of its key; empty if it has none
   * @param form a link as it would be typed, with {@code %s} for the address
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
   * The next things to do.
   *
   * @param examine a broker to examine; report the result to {@link #examined}
   */
  public record Step(Optional<Candidate> examine, List<Wanted> begin, List<LinkName> end) {}

  /** What is known about a broker. */
  private static final class Known {
    private Candidate candidate;

    /** The address where it answered; empty until it has been examined. */
    private Optional<HostPort> good = Optional.empty();

    private Optional<LinkName> link = Optional.empty();
    private long upMillis;
    private int rests;
    private long dueMillis = Long.MIN_VALUE;

    Known(Candidate candidate) {
      this.candidate = candidate;
    }

    /** A new address is a reason to try immediately. */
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

  // since the node started
  private final SortedMap<LinkName, String> names = new TreeMap<>();
  private final SortedMap<String, Known> known = new TreeMap<>();
  private Optional<String> examining = Optional.empty();

  /** {@code taken}: names of other links. */
  public BrokerSelection(Collection<LinkName> taken) {
    taken.forEach(name -> names.put(name, ""));
  }

  /**
   * Takes the brokers and links that exist now, and returns what to do.
   *
   * @param seen all brokers to which a link is possible
   * @param covered IDs of those to which another link leads
   * @param up links made here that are up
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
        here.put(entry.getKey(), broker.candidate); // also if it is no longer announced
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

  /** {@code here}: the preferred ones first. */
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
   * Takes the result of examining the broker that {@link #look} named.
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

  /** Whether a broker has not passed an examination; one of the swarm must have failed one. */
  public boolean isUnproven(Candidate candidate) {
    Known broker = known.get(candidate.id());
    return broker != null && broker.good.isEmpty() && (candidate.stranger() || broker.rests > 0);
  }

  /** Returns whether there is room for a broker; one of the swarm displaces a stranger's. */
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
