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
 * <p>Among more than a few nodes not every member repeats what all know. After a change that came
 * over this link, a node waits for others and drops its beacon when {@value #SAME_MAX} of them have
 * sent an equal one.
 *
 * <p>Most beacons have only digests. The rest is sent when it has news, and every few minutes.
 */
final class BeaconSender implements MessageSender {
  /** Equal beacons of other members after which this node's early one is dropped. */
  static final int SAME_MAX = 2;

  /** Shortest Trickle interval by radio. */
  static final long TRICKLE_MIN_MILLIS = 60_000;

  /** Doublings of that interval: up to 64 minutes. */
  static final int TRICKLE_DOUBLINGS = 6;

  /** Equal digests of other members that replace this node's own in an interval (Trickle's k). */
  static final int TRICKLE_REDUNDANCY = 2;

  /**
   * Smallest frame that has room for all leases and readings; a smaller one gets the most urgent.
   */
  static final int WHOLE_BYTES = 4_096;

  /**
   * A periodic beacon comes up to this part of the pause early, so that nodes do not send together.
   */
  private static final int JITTER_PARTS = 10;

  /** With at most this many peers, each of them reports every change. */
  private static final int FEW_PEERS = 3;

  private static final long SMALL_GROUP_MILLIS = 500;

  /**
   * In a large group a beacon that others may replace waits this many times as long as an answer.
   */
  private static final int LARGE_GROUP_WAITS = 4;

  /** Usual intervals in which complete beacons have the profile after a peer may have missed it. */
  static final int PROFILE_INTERVALS = 4;

  /** Otherwise one complete beacon in this many has it. */
  static final int PROFILE_EVERY = 20;

  /** Beacons within the age at which peers take a node for silent. */
  private static final int SIGNS_A_MAX_AGE = 3;

  /** Beacons with news in {@link BeaconTimes#newsMillis}. */
  private static final int NEWS_MAX = 10;

  /** Periodic beacons with shorter pauses after an early one. */
  private static final int QUICK = 2;

  /** Several nodes often change together. */
  private static final long STATE_GATHER_MILLIS = 2_000;

  private static final long SECOND_MILLIS = 1_000;

  private final LinkSession link;
  private final BeaconTimes times;
  // while the link is up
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
   * Sends a complete beacon: now, or where a node whose state keeps changing would spend too much,
   * later.
   */
  void news(long nowMono) {
    if (complete.isEmpty() && soonMono != NEVER) {
      return; // one is planned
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
   * Sends a beacon soon where each costs money: a node became degraded or recovered. This has its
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
   * Sends changed readings early only if the next beacon is so far that peers would take this node
   * for silent. Otherwise that beacon has them.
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
   * Sends a beacon soon: the digests changed. {@code learnedHere}: by entries that came over this
   * link.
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

  /** Sends a beacon after a time, unless others do: entries came over this link. */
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

  /** Notes the beacon of another member. */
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
      // In a large group each such beacon puts this one off: any of them starts a reconciliation.
      repairMono = link.small() ? Math.min(repairMono, at) : at + spreadMillis();
    }
  }

  /**
   * Ends a long pause after the complete beacon of a peer that is not calm: it has reconnected or
   * is in trouble, and must know who is there.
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
    if (complete.isPresent()) { // otherwise it has news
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
    // Nodes of earlier releases expect the next message after six usual pauses, of which they know
    // the last three.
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

  /** Whether a peer differs, or others depend on this node for far nodes or the feed. */
  private boolean isRestless() {
    boolean reports = complete.filter(last -> !last.far().isEmpty()).isPresent();
    return link.limits.medium() == Medium.LAN
        && (repairMono != NEVER || reports || link.feeder.feed().isPresent());
  }

  /** Draws new waits for beacons that only compare digests; returns whether none is due then. */
  private boolean putOff(long nowMono) {
    long later = nowMono + times.changeMillis() + spreadMillis();
    soonMono = spareable && soonMono <= nowMono ? later : soonMono;
    repairMono = repairMono <= nowMono ? later : repairMono;
    return dueMono() > nowMono;
  }

  /** Sends the last beacon of a feed: its readers hear of this node through another one now. */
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

  /** A reader checks the signature only for parts that a frame on an expensive link may lack. */
  private boolean signed(SyncHost.BeaconForm form, Message.Beacon beacon) {
    boolean needed =
        beacon.goodbye()
            || !beacon.leases().isEmpty()
            || beacon.profile().isPresent()
            || beacon.far().stream().anyMatch(Message.Beacon.Far::goodbye);
    return needed || (form != SyncHost.BeaconForm.DIGEST && !link.limits.metered());
  }

  /** Returns whether every peer has a complete beacon without any difference that matters. */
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
    // A metered link does not show whether there are any.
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
   * @param ledger for nodes of earlier releases, which compare it: they take equal digests for
   *     nothing else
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
