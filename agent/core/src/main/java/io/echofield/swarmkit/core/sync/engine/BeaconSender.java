package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.ScheduleReading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits.Medium;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.Trait;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.pace.LineLoad;
import io.echofield.swarmkit.core.sync.pace.Trickle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Sends beacons: by radio as often as Trickle allows, elsewhere after pauses that {@link
 * BeaconTimes} decides, and soon after a change.
 *
 * <p>In larger groups, redundant beacons are suppressed. After a change that arrived on this link,
 * a node waits, and drops its beacon once {@value #SAME_MAX} members have sent one with equal
 * digests.
 *
 * <p>Most beacons contain only digests. A full beacon is sent when its content changes, and every
 * few minutes.
 */
final class BeaconSender implements MessageSender {
  /** Number of equal beacons from other members that suppress this node's early beacon. */
  static final int SAME_MAX = 2;

  /** Shortest Trickle interval by radio. */
  static final long TRICKLE_MIN_MILLIS = 60_000;

  /** Number of times that the Trickle interval doubles, up to 64 minutes. */
  static final int TRICKLE_DOUBLINGS = 6;

  /** Equal digests of other members that replace this node's own in an interval (Trickle's k). */
  static final int TRICKLE_REDUNDANCY = 2;

  /**
   * Smallest frame that has room for all leases and readings; a smaller one gets the most urgent.
   */
  static final int WHOLE_BYTES = 4_096;

  /**
   * A periodic beacon is sent early by up to the interval divided by this value, so that nodes do
   * not send together.
   */
  private static final int JITTER_PARTS = 10;

  /** Maximum number of peers up to which every node announces every change. */
  private static final int FEW_PEERS = 3;

  private static final long SMALL_GROUP_MILLIS = 500;

  /**
   * In a large group, the backoff of a suppressible beacon as a multiple of an answer's backoff.
   */
  private static final int LARGE_GROUP_WAITS = 4;

  /**
   * Number of beacon intervals for which full beacons include the profile after a peer may have
   * missed it.
   */
  static final int PROFILE_INTERVALS = 4;

  /** The profile is normally included in one of this many full beacons. */
  static final int PROFILE_EVERY = 20;

  /** Minimum number of beacons within the time after which peers consider a node silent. */
  private static final int SIGNS_A_MAX_AGE = 3;

  /** Maximum number of urgent beacons per {@link BeaconTimes#newsMillis}. */
  private static final int NEWS_MAX = 10;

  /** Number of shortened intervals that follow an early beacon. */
  private static final int QUICK = 2;

  /** Delay before a state change is announced, because several nodes often change together. */
  private static final long STATE_GATHER_MILLIS = 2_000;

  private static final long SECOND_MILLIS = 1_000;

  private final LinkSession link;
  private final BeaconTimes times;
  // State of the current connection.
  private Optional<Trickle> trickle = Optional.empty();
  private long periodicMono = NEVER;
  private int quick;
  private final Deque<Long> newsMono = new ArrayDeque<>();
  private long repairMono = NEVER;
  private int vain;
  private long soonMono = NEVER;
  private long stateDueMono = NEVER;
  private long stateSentMono = -NEVER / 2;
  private boolean spareable;
  private int same;
  private long lastMono = -NEVER / 2;
  private Message.Stamp stamp = new Message.Stamp(0, 0);
  private long profileUntilMono;
  private int withoutProfile;

  /** The newest complete beacon, if every peer received it. */
  private Optional<Message.Beacon> complete = Optional.empty();

  private long completeMono = -NEVER / 2;

  BeaconSender(LinkSession link) {
    this.link = link;
    this.times = link.times;
  }

  @Override
  public void linkUp(long nowMono) {
    // By radio a status follows immediately, and it has the digests too.
    soonMono = link.limits.radio() ? NEVER : nowMono;
    spareable = false;
    periodicMono = NEVER;
    repairMono = NEVER;
    stateDueMono = NEVER;
    stamp = new Message.Stamp(link.context.sessions().session(), 0);
    complete = Optional.empty();
    completeMono = -NEVER / 2;
    introduce(nowMono);
    trickle =
        link.limits.radio()
            ? Optional.of(
                new Trickle(
                    link.context.random(),
                    TRICKLE_MIN_MILLIS,
                    TRICKLE_DOUBLINGS,
                    TRICKLE_REDUNDANCY,
                    nowMono))
            : Optional.empty();
  }

  /** Returns the stamp of the beacon that the transport retains. */
  Message.Stamp stamp() {
    return stamp;
  }

  /** Sends a complete beacon now. */
  void now(long nowMono) {
    soonMono = Math.min(soonMono, nowMono);
    spareable = false;
    complete = Optional.empty();
  }

  /**
   * Schedules a full beacon immediately, subject to a rate limit on metered links in case the state
   * keeps changing.
   */
  void news(long nowMono) {
    if (complete.isEmpty() && soonMono != NEVER) {
      return; // A full beacon is already scheduled.
    }
    long first = newsMono.size() < NEWS_MAX ? -NEVER / 2 : newsMono.getFirst();
    long at = Math.max(nowMono, first + times.newsMillis());
    newsMono.addLast(at);
    if (newsMono.size() > NEWS_MAX) {
      newsMono.removeFirst();
    }
    now(at);
  }

  /**
   * Schedules a beacon on a metered link because a node became degraded or recovered. This has its
   * own rate limit, so that it never delays {@link #news}.
   */
  void stateChanged(long nowMono) {
    long allowed = stateSentMono + times.stateMillis();
    stateDueMono = Math.min(stateDueMono, Math.max(nowMono + STATE_GATHER_MILLIS, allowed));
  }

  /** Adds the profile to the next complete beacons: a peer may not have it. */
  void introduce(long nowMono) {
    profileUntilMono = nowMono + PROFILE_INTERVALS * link.context.settings().beaconMillis();
  }

  /**
   * Sends new readings immediately only if the last beacon is so old that peers might consider this
   * node silent. Otherwise the next regular beacon carries them.
   */
  void newHealth(long nowMono) {
    if (!link.limits.metered()
        && nowMono - lastMono >= link.context.settings().healthMaxAgeMillis() / SIGNS_A_MAX_AGE) {
      now(nowMono);
    }
  }

  /** Sends a complete beacon soon: a new peer may have missed the last one. */
  void peerJoined(long nowMono) {
    introduce(nowMono);
    complete = Optional.empty();
    changed(true, nowMono);
  }

  /**
   * Schedules a beacon because the digests changed. {@code learnedHere} says whether the change
   * arrived on this link.
   */
  void changed(boolean learnedHere, long nowMono) {
    if (trickle.isPresent()) {
      trickle.get().inconsistent(nowMono);
    } else if (!learnedHere || link.small()) {
      soon(nowMono + times.gatherMillis(), false);
    } else if (!link.keepsWait(soonMono, nowMono + LARGE_GROUP_WAITS * link.backoffMaxMillis())) {
      soon(nowMono + spreadMillis(), true);
    }
  }

  /**
   * Schedules a beacon after entries arrived on this link. Equal beacons from other members may
   * suppress it.
   */
  void received(long fromMono) {
    // Nodes of earlier releases soon report a peer as different that has not shown its new hash.
    if (link.small() && link.peers.count() > FEW_PEERS && !link.peers.anyEarlier()) {
      soon(fromMono + link.context.random().nextLong(SMALL_GROUP_MILLIS), true);
    } else {
      changed(true, fromMono);
    }
  }

  private void soon(long fromMono, boolean othersSuffice) {
    long at = Math.max(fromMono, lastMono + times.changeMillis());
    spareable = othersSuffice && (spareable || soonMono == NEVER);
    if (at < soonMono) {
      soonMono = at;
      same = 0;
    }
  }

  /**
   * Adjusts the schedule after another member's beacon, depending on whether its digests are equal.
   */
  void heard(boolean equal, long nowMono) {
    if (trickle.isPresent() && equal) {
      trickle.get().consistent();
    } else if (trickle.isPresent()) {
      trickle.get().inconsistent(nowMono);
    } else if (equal) {
      repairMono = NEVER;
      vain = 0;
      if (spareable && ++same >= SAME_MAX) {
        soonMono = NEVER;
        spareable = false;
      }
    } else {
      long at = Math.max(nowMono, lastMono + times.repairMillis(vain));
      // In a large group, every differing beacon postpones this node's, since any of them starts a
      // reconciliation.
      repairMono = link.small() ? Math.min(repairMono, at) : at + spreadMillis();
    }
  }

  /**
   * Shortens a long interval after a full beacon from a peer that is sending more often. That peer
   * has reconnected or is unhealthy, and needs to know which nodes are present.
   */
  void expected(Message.Beacon peers, long nowMono) {
    long soon = Math.max(times.quickMillis(), peers.manner().nextSeconds() * SECOND_MILLIS);
    if (link.limits.medium() == Medium.LAN && periodicMono > nowMono + soon) {
      periodicMono = nowMono + link.context.random().nextLong(times.quickMillis());
    }
  }

  private long spreadMillis() {
    return link.spreadMillis(LARGE_GROUP_WAITS * link.backoffMaxMillis());
  }

  @Override
  public long dueMono() {
    if (trickle.isPresent()) {
      return Math.min(trickle.get().dueMono(), soonMono);
    }
    boolean renews = link.context.host().holdsLeases() || link.backlog.needsBeacons();
    long renewal = link.up && renews ? lastMono + times.leaseMillis() : NEVER;
    long extra = Math.min(repairMono, earlyMono());
    if (complete.isPresent()) { // Only beacons without new content wait for a busy line.
      extra = Math.max(extra, link.load.pauseEndMono(lastMono + LineLoad.REPORT_MILLIS));
    }
    return Math.min(Math.min(periodicMono, renewal), extra);
  }

  private long earlyMono() {
    return Math.min(soonMono, stateDueMono);
  }

  @Override
  public void perform(long nowMono) {
    if ((link.isBusy(nowMono) || link.isBehind()) && putOff(nowMono)) {
      return;
    }
    boolean radio = trickle.isPresent();
    boolean trickled =
        trickle.filter(t -> t.dueMono() <= nowMono).filter(t -> t.fire(nowMono)).isPresent()
            && !link.live.talking(nowMono)
            && !link.heads.talking(nowMono);
    // Earlier releases expect the next message within six typical intervals, estimated from the
    // last three.
    quick = earlyMono() <= nowMono || isRestless() ? QUICK : Math.max(0, quick - 1);
    stateSentMono = stateDueMono == NEVER ? stateSentMono : nowMono;
    stateDueMono = NEVER;
    long pause = quick > 0 ? times.quickMillis() : times.pauseMillis();
    if (!radio || soonMono <= nowMono || trickled) {
      say(form(nowMono), pause, nowMono);
    }
    soonMono = soonMono <= nowMono ? NEVER : soonMono;
    spareable = spareable && soonMono != NEVER;
    vain = repairMono == NEVER ? 0 : vain + 1;
    repairMono =
        repairMono == NEVER
            ? NEVER
            : nowMono + times.repairMillis(vain) + LARGE_GROUP_WAITS * link.staggerMillis();
    long jitter = link.context.random().nextLong(Math.max(1, pause / JITTER_PARTS));
    periodicMono = radio ? NEVER : nowMono + pause - jitter;
  }

  /**
   * Whether short intervals are needed on a LAN: a peer's digests differ, or this node relays
   * reports or sends the feed.
   */
  private boolean isRestless() {
    boolean reports = complete.filter(last -> !last.far().isEmpty()).isPresent();
    return link.limits.medium() == Medium.LAN
        && (repairMono != NEVER || reports || link.feeder.feed().isPresent());
  }

  /**
   * Postpones by a random time the beacons that only compare digests. Returns whether no beacon
   * remains due.
   */
  private boolean putOff(long nowMono) {
    long later = nowMono + times.changeMillis() + spreadMillis();
    soonMono = spareable && soonMono <= nowMono ? later : soonMono;
    repairMono = repairMono <= nowMono ? later : repairMono;
    return dueMono() > nowMono;
  }

  /** Sends the final beacon of a feed. Its readers then learn about this node from another feed. */
  void last(long nowMono) {
    Message.Stamp next = link.context.sessions().next();
    Message.Beacon digests = link.beacon(next, SyncHost.BeaconForm.DIGEST);
    link.send(Channel.PULSE, 0, digests, nowMono);
  }

  private SyncHost.BeaconForm form(long nowMono) {
    if (trickle.isPresent()) {
      return SyncHost.BeaconForm.DIGEST;
    } else if (link.limits.frameBytesMax() < WHOLE_BYTES) {
      return SyncHost.BeaconForm.STATUS;
    }
    boolean again = withoutProfile >= PROFILE_EVERY - 1 && !link.limits.metered();
    // A folder may be read so seldom that the beacons with the profile are replaced by then.
    return nowMono < profileUntilMono || again || link.limits.medium() == Medium.FOLDER
        ? SyncHost.BeaconForm.WITH_PROFILE
        : SyncHost.BeaconForm.WHOLE;
  }

  private void say(SyncHost.BeaconForm form, long pauseMillis, long nowMono) {
    link.signatures.flush(nowMono);
    Message.Stamp next = link.context.sessions().next();
    Message.Beacon.Manner manner =
        link.limits.radio()
            ? Message.Beacon.Manner.NONE
            : new Message.Beacon.Manner(
                (int) ((pauseMillis + SECOND_MILLIS - 1) / SECOND_MILLIS),
                link.feeding(),
                traits(nowMono));
    Message.Beacon beacon = link.beacon(next, form).with(manner);
    link.began(next);
    lastMono = nowMono;
    if (isKnown(beacon, nowMono)) {
      Message.Beacon digests = link.beacon(next, SyncHost.BeaconForm.DIGEST).with(manner);
      link.send(Channel.PULSE, 0, digests, nowMono);
      return;
    }
    stamp = next;
    complete = Optional.of(beacon);
    completeMono = nowMono;
    withoutProfile = form == SyncHost.BeaconForm.WITH_PROFILE ? 0 : withoutProfile + 1;
    link.sendBeacon(beacon, signed(form, beacon), nowMono);
  }

  private List<Trait> traits(long nowMono) {
    List<Trait> traits = new ArrayList<>(link.context.host().traits(link.name));
    if (link.backlog.announce(nowMono) && !traits.contains(Trait.FORWARDS_BACKLOG)) {
      traits.add(Trait.FORWARDS_BACKLOG);
    }
    return traits;
  }

  /**
   * Whether a beacon must be signed. On a metered link it is signed only if it has parts whose
   * signature readers verify.
   */
  private boolean signed(SyncHost.BeaconForm form, Message.Beacon beacon) {
    boolean needed =
        beacon.goodbye()
            || !beacon.leases().isEmpty()
            || beacon.profile().isPresent()
            || beacon.far().stream().anyMatch(Message.Beacon.Far::goodbye);
    return needed || (form != SyncHost.BeaconForm.DIGEST && !link.limits.metered());
  }

  /** Returns whether every peer already has an equivalent full beacon. */
  private boolean isKnown(Message.Beacon beacon, long nowMono) {
    boolean kept =
        link.limits.metered() || (link.limits.medium() == Medium.LAN && link.limits.retained());
    return kept
        && beacon.leases().isEmpty()
        && beacon.far().isEmpty()
        && !beacon.goodbye()
        && nowMono - completeMono < times.completeMillis()
        && complete.filter(last -> saysAsMuch(last, beacon)).isPresent();
  }

  private boolean saysAsMuch(Message.Beacon last, Message.Beacon beacon) {
    // A metered link cannot tell whether any peer runs an earlier release, so assume that one does.
    boolean earlier = link.peers.anyEarlier() || (link.limits.metered() && !link.isFeed());
    return Gist.of(last, earlier).equals(Gist.of(beacon, earlier))
        && (link.limits.metered() || runs(last).equals(runs(beacon)))
        && (beacon.profile().isEmpty() || beacon.profile().equals(last.profile()));
  }

  private static List<Reading> runs(Message.Beacon beacon) {
    return beacon.health().stream()
        .flatMap(report -> report.readings().stream())
        .filter(ScheduleReading::isTime)
        .toList();
  }

  /**
   * The part of a beacon whose changes are sent immediately.
   *
   * @param ledger the ledger hash prefix, for earlier releases, which compare it and do not infer
   *     it from equal digests
   */
  private record Gist(
      long rosterVersion,
      long pauseVersion,
      boolean liveOnly,
      Optional<HealthState> state,
      String name,
      Bytes publicKey,
      String version,
      long ledger) {
    static Gist of(Message.Beacon beacon, boolean withLedger) {
      return new Gist(
          beacon.rosterVersion(),
          beacon.pauseVersion(),
          beacon.liveOnly(),
          beacon.health().map(HealthReport::state),
          beacon.name(),
          beacon.publicKey(),
          beacon.version(),
          withLedger ? beacon.health().map(HealthReport::ledgerPrefix).orElse(0L) : 0);
    }
  }
}
