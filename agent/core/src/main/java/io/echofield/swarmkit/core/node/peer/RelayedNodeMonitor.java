package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.Distance;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Relays to each link the reports of nodes that are reachable only on other links, omitting
 * those that another member has already relayed there. A node with a single link relays only the
 * members set by {@link #carry} (N-12). Not thread-safe.
 */
public final class RelayedNodeMonitor {
  /**
   * How often an unchanged report is repeated within the maximum report age. Each hop can add one
   * such interval to a report's age.
   */
  private static final int AGAIN_PARTS = 5;

  // Set at construction.
  private final NodeSettings settings;
  private final HealthBoard board;
  private final SyncEngine engine;
  private final FeedSummary feeds;
  private final Predicate<Author> onAir;

  // The links that have been up since the process started.
  private final SortedSet<LinkName> links = new TreeSet<>();

  // The members whose reports are always relayed; empty until they are first set.
  private Optional<SortedSet<Author>> carried = Optional.empty();

  // State of each link that is up.
  private final SortedMap<LinkName, Audience> audiences = new TreeMap<>();

  /**
   * The members on a link.
   *
   * @param max the maximum number of relayed reports per beacon
   * @param members the session of each member that has sent a beacon on the link
   * @param reports the last report about each node on the link
   */
  private record Audience(
      int max, SortedMap<Author, Long> members, SortedMap<Author, LastReport> reports) {}

  /** The last report on a node on a link: by itself, by this node, or by another member. */
  private record LastReport(Knowledge knowledge, News news, Reporter reporter, long atMono) {}

  /** How new a report is. A node that missed a beacon has an older report under the same stamp. */
  private record Knowledge(Message.Stamp stamp, long reportMillis)
      implements Comparable<Knowledge> {
    static Knowledge of(Peer peer) {
      return of(new Message.Stamp(peer.session(), peer.counter()), peer.report());
    }

    static Knowledge of(Message.Stamp stamp, Optional<HealthReport> report) {
      return new Knowledge(stamp, report.map(last -> last.time().wallMillis()).orElse(0L));
    }

    @Override
    public int compareTo(Knowledge other) {
      int byStamp = stamp.compareTo(other.stamp);
      return byStamp != 0 ? byStamp : Long.compare(reportMillis, other.reportMillis);
    }
  }

  private enum Reporter {
    ITSELF,
    THIS_NODE,
    OTHERS
  }

  /** The part of a report whose changes are sent immediately. */
  private record News(
      String name,
      Optional<HealthState> state,
      List<String> critical,
      boolean goodbye,
      boolean suspect) {
    static News of(Peer peer, boolean suspect) {
      return of(peer.name(), peer.report(), peer.goodbye(), suspect);
    }

    static News of(String name, Optional<HealthReport> report, boolean goodbye, boolean suspect) {
      return new News(
          name,
          report.map(HealthReport::state),
          report.map(HealthReport::brief).map(HealthReport::critical).orElse(List.of()),
          goodbye,
          suspect);
    }
  }

  /**
   * Creates a monitor. {@code onAir} tests whether a silent node behind a radio may still be
   * running.
   */
  public RelayedNodeMonitor(
      NodeSettings settings,
      HealthBoard board,
      SyncEngine engine,
      FeedSummary feeds,
      Predicate<Author> onAir) {
    this.settings = settings;
    this.board = board;
    this.engine = engine;
    this.feeds = feeds;
    this.onAir = onAir;
  }

  public void linkUp(LinkName link, LinkLimits limits) {
    links.add(link);
    if (limits.farNodes() > 0) {
      audiences.put(link, new Audience(limits.farNodes(), new TreeMap<>(), new TreeMap<>()));
    }
  }

  public void linkDown(LinkName link) {
    audiences.remove(link);
  }

  /**
   * Forgets a removed link, so that a temporary link to nearby nodes does not make this node a
   * permanent gateway.
   */
  public void linkRemoved(LinkName link) {
    if (carried.isPresent()) {
      linkDown(link);
      links.remove(link);
    }
  }

  /** Sets the members whose last reports are passed on, however old they are. */
  public void carry(List<Author> members, Now now) {
    List<Author> added = members.stream().filter(member -> !carries(member)).toList();
    carried = Optional.of(new TreeSet<>(members));
    added.forEach(member -> changed(member, now));
  }

  public boolean carries(Author member) {
    return carried.filter(members -> members.contains(member)).isPresent();
  }

  /**
   * Handles a member's beacon; call after updating the health board. If the member is new on the
   * link, all reports are sent again.
   */
  public void spoke(LinkName link, Author sender, Message.Beacon beacon, Now now) {
    Audience audience = audiences.get(link);
    if (audience != null) {
      Long session = audience.members().put(sender, beacon.stamp().session());
      if (session == null || session != beacon.stamp().session()) {
        audience.reports().values().removeIf(last -> last.reporter() == Reporter.THIS_NODE);
      }
      board
          .peer(sender)
          .ifPresent(
              peer ->
                  heard(
                      audience,
                      sender,
                      new LastReport(
                          Knowledge.of(beacon.stamp(), peer.report()),
                          News.of(peer, false),
                          Reporter.ITSELF,
                          now.monoMillis())));
    }
    changed(sender, now);
  }

  /** Records that another member has relayed a report on a link. */
  public void reportedBy(LinkName link, Message.Beacon.Far far, Now now) {
    Audience audience = audiences.get(link);
    if (audience != null) {
      News news = News.of(far.name(), far.health(), far.goodbye(), far.suspect());
      heard(
          audience,
          far.author(),
          new LastReport(
              Knowledge.of(far.stamp(), far.health()), news, Reporter.OTHERS, now.monoMillis()));
    }
    changed(far.author(), now);
  }

  private static void heard(Audience audience, Author of, LastReport last) {
    LastReport before = audience.reports().get(of);
    if (before == null || before.knowledge().compareTo(last.knowledge()) <= 0) {
      audience.reports().put(of, last);
    }
  }

  /** Checks all peers for changes that must be relayed. */
  public void changed(Now now) {
    board.peers().forEach(peer -> changed(peer.author(), now));
  }

  private void changed(Author author, Now now) {
    feeds.changed(author, now);
    if (links.size() < 2 && !carries(author)) {
      return;
    }
    Optional<Peer> peer = board.peer(author);
    for (Map.Entry<LinkName, Audience> link : audiences.entrySet()) {
      if (peer.filter(p -> isNews(link.getKey(), link.getValue(), p, now)).isPresent()) {
        engine.announce().beaconSoon(link.getKey(), now.monoMillis());
      }
    }
  }

  private boolean isNews(LinkName link, Audience audience, Peer peer, Now now) {
    LastReport last = audience.reports().get(peer.author());
    return isLacking(link, last, peer, now)
        && (last == null
            || last.reporter() == Reporter.ITSELF // Its peers on that link consider it lost.
            || !last.news().equals(News.of(peer, board.isLost(peer, now.wallMillis()))));
  }

  /** Returns the reports for a beacon that is sent on this link now. */
  public List<Message.Beacon.Far> reports(LinkName link, Now now) {
    Audience audience = audiences.get(link);
    if (audience == null || (links.size() < 2 && carried.isEmpty())) {
      return List.of();
    }
    long againMillis = settings.healthMaxAgeMillis() / AGAIN_PARTS;
    List<Peer> due = new ArrayList<>();
    for (Peer peer : board.peers()) {
      LastReport last = audience.reports().get(peer.author());
      boolean again = last != null && now.monoMillis() - last.atMono() >= againMillis;
      if (again ? isLacking(link, last, peer, now) : isNews(link, audience, peer, now)) {
        due.add(peer);
      }
    }
    due.sort(Comparator.comparing(peer -> lastReportMono(audience, peer)));
    List<Message.Beacon.Far> far = new ArrayList<>();
    for (Peer peer : due.subList(0, Math.min(audience.max(), due.size()))) {
      boolean suspect = board.isLost(peer, now.wallMillis());
      News news = News.of(peer, suspect);
      audience
          .reports()
          .put(
              peer.author(),
              new LastReport(Knowledge.of(peer), news, Reporter.THIS_NODE, now.monoMillis()));
      far.add(far(peer, suspect, now));
    }
    return far;
  }

  /**
   * Whether a node is not reachable on a link, and this node has a newer report than the last one.
   */
  private boolean isLacking(LinkName link, LastReport last, Peer peer, Now now) {
    long age = now.wallMillis() - peer.heardWallMillis();
    // A new peer must learn of a site even if its last status beacon was lost, so that the peer's
    // claims wait for that site (C-17).
    boolean introduces = last == null && onAir.test(peer.author());
    boolean due =
        links.size() > 1 && (Math.abs(age) <= settings.healthMaxAgeMillis() || introduces);
    if (!(due || carries(peer.author()))
        || engine.reach().hears(link, peer.author(), now.monoMillis())) {
      return false;
    }
    if (last != null && last.reporter() == Reporter.OTHERS && engine.reach().isFed(link)) {
      return false; // The feed's sender already hears the peer on that link.
    }
    int newer = last == null ? 1 : Knowledge.of(peer).compareTo(last.knowledge());
    return newer > 0
        || (newer == 0
            && last.reporter() != Reporter.ITSELF
            && !last.news().suspect()
            && board.isLost(peer, now.wallMillis()));
  }

  private static long lastReportMono(Audience audience, Peer peer) {
    LastReport last = audience.reports().get(peer.author());
    return last == null ? Long.MIN_VALUE : last.atMono();
  }

  static Message.Beacon.Far far(Peer peer, boolean suspect, Now now) {
    return new Message.Beacon.Far(
        peer.author(),
        new Message.Stamp(peer.session(), peer.counter()),
        Math.max(0, now.wallMillis() - peer.heardWallMillis()) / 1_000,
        peer.name(),
        peer.report().map(HealthReport::brief),
        peer.version(),
        peer.goodbye(),
        suspect,
        Distance.UNKNOWN);
  }
}
