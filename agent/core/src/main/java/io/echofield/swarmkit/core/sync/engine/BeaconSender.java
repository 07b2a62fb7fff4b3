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
 * Sends beacons periodically and soon after a change. Trickle sets the interval on radio links, and
 * {@link BeaconTimes} on all other links.
 *
 * <p>In larger groups, redundant beacons are suppressed. After a change that arrived on this link,
 * a node waits, and drops its beacon once {@value #SUPPRESSION_THRESHOLD} members have sent one
 * with equal digests.
 *
 * <p>Most beacons contain only digests. A full beacon is sent when its content changes, and every
 * few minutes.
 */
final class BeaconSender implements MessageSender {
  /** Number of equal beacons from other members that suppress this node's early beacon. */
  static final int SUPPRESSION_THRESHOLD = 2;

  /** Shortest Trickle interval by radio. */
  static final long TRICKLE_MIN_MILLIS = 60_000;

  /** Number of times that the Trickle interval doubles, up to 64 minutes. */
  static final int TRICKLE_DOUBLINGS = 6;

  /**
   * Number of matching digests from peers that suppress this node's digest in an interval
   * (Trickle's k).
   */
  static final int TRICKLE_REDUNDANCY = 2;

  /**
   * Minimum frame size for all leases and readings. Smaller frames carry only the most urgent of
   * them.
   */
  static final int FULL_BEACON_BYTES = 4_096;

  /**
   * A periodic beacon is sent early by up to the interval divided by this value, so that nodes do
   * not send together.
   */
  private static final int JITTER_DIVISOR = 10;

  /** Maximum number of peers up to which every node announces every change. */
  private static final int FEW_PEERS = 3;

  private static final long SMALL_GROUP_MILLIS = 500;

  /**
   * In a large group, the backoff of a suppressible beacon as a multiple of an answer's backoff.
   */
  private static final int LARGE_GROUP_BACKOFF_FACTOR = 4;

  /**
   * Number of beacon intervals for which full beacons include the profile after a peer may have
   * missed it.
   */
  static final int PROFILE_INTERVALS = 4;

  /** The profile is normally included in one of this many full beacons. */
  static final int BEACONS_PER_PROFILE = 20;

  /** Minimum number of beacons within the time after which peers consider a node silent. */
  private static final int BEACONS_PER_MAX_AGE = 3;

  /** Maximum number of urgent beacons per {@link BeaconTimes#urgentWindowMillis}. */
  private static final int URGENT_BEACONS_MAX = 10;

  /** Number of shortened intervals that follow an early beacon. */
  private static final int SHORT_INTERVALS = 2;

  /** Delay before a state change is announced, because several nodes often change together. */
  private static final long STATE_BATCH_MILLIS = 2_000;

  private static final long SECOND_MILLIS = 1_000;

  private final LinkSession link;
  private final BeaconTimes times;
  // State of the current connection.
  private Optional<Trickle> trickle = Optional.empty();
  private long periodicMono = NEVER;
  private int shortIntervalsLeft;
  private final Deque<Long> urgentBeaconsMono = new ArrayDeque<>();
  private long repairMono = NEVER;
  private int repairAttempts;
  private long extraBeaconMono = NEVER;
  private long stateDueMono = NEVER;
  private long stateSentMono = -NEVER / 2;
  private boolean suppressible;
  private int equalBeaconCount;
  private long lastSentMono = -NEVER / 2;
  private Message.Stamp stamp = new Message.Stamp(0, 0);
  private long profileUntilMono;
  private int beaconsSinceProfile;

  /** The newest complete beacon, if every peer received it. */
  private Optional<Message.Beacon> lastFullBeacon = Optional.empty();

  private long lastFullBeaconMono = -NEVER / 2;

  BeaconSender(LinkSession link) {
    this.link = link;
    this.times = link.times;
  }

  @Override
  public void linkUp(long nowMono) {
    // A radio link needs no initial beacon, because the status message that follows includes the
    // digests.
    extraBeaconMono = link.limits.radio() ? NEVER : nowMono;
    suppressible = false;
    periodicMono = NEVER;
    repairMono = NEVER;
    stateDueMono = NEVER;
    stamp = new Message.Stamp(link.context.sessions().session(), 0);
    lastFullBeacon = Optional.empty();
    lastFullBeaconMono = -NEVER / 2;
    includeProfile(nowMono);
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
  void scheduleNow(long nowMono) {
    extraBeaconMono = Math.min(extraBeaconMono, nowMono);
    suppressible = false;
    lastFullBeacon = Optional.empty();
  }

  /**
   * Schedules a full beacon immediately, subject to a rate limit on metered links in case the state
   * keeps changing.
   */
  void scheduleUrgent(long nowMono) {
    long first =
        urgentBeaconsMono.size() < URGENT_BEACONS_MAX ? -NEVER / 2 : urgentBeaconsMono.getFirst();
    long at = Math.max(nowMono, first + times.urgentWindowMillis());
    if (lastFullBeacon.isEmpty() && extraBeaconMono <= at && !suppressible) {
      return; // A full beacon is already scheduled, and soon enough.
    }
    urgentBeaconsMono.addLast(at);
    if (urgentBeaconsMono.size() > URGENT_BEACONS_MAX) {
      urgentBeaconsMono.removeFirst();
    }
    scheduleNow(at);
  }

  /**
   * Schedules a beacon on a metered link because a node became degraded or recovered. This has its
   * own rate limit, so that it never delays {@link #scheduleUrgent}.
   */
  void onStateChanged(long nowMono) {
    long allowed = stateSentMono + times.stateChangeMillis();
    stateDueMono = Math.min(stateDueMono, Math.max(nowMono + STATE_BATCH_MILLIS, allowed));
  }

  /** Adds the profile to the next complete beacons: a peer may not have it. */
  void includeProfile(long nowMono) {
    profileUntilMono = nowMono + PROFILE_INTERVALS * link.context.settings().beaconMillis();
  }

  /**
   * Sends new readings immediately only if the last beacon is so old that peers might consider this
   * node silent. Otherwise the next regular beacon carries them.
   */
  void onNewReadings(long nowMono) {
    if (!link.limits.metered()
        && nowMono - lastSentMono
            >= link.context.settings().healthMaxAgeMillis() / BEACONS_PER_MAX_AGE) {
      scheduleNow(nowMono);
    }
  }

  /** Sends a complete beacon soon: a new peer may have missed the last one. */
  void onPeerJoined(long nowMono) {
    includeProfile(nowMono);
    lastFullBeacon = Optional.empty();
    onDigestsChanged(true, nowMono);
  }

  /**
   * Schedules a beacon because the digests changed. {@code fromThisLink} says whether the change
   * arrived on this link.
   */
  void onDigestsChanged(boolean fromThisLink, long nowMono) {
    if (trickle.isPresent()) {
      trickle.get().onInconsistent(nowMono);
    } else if (!fromThisLink || link.isSmallGroup()) {
      scheduleExtra(nowMono + times.batchMillis(), false);
    } else if (!link.keepsSchedule(
        extraBeaconMono, nowMono + LARGE_GROUP_BACKOFF_FACTOR * link.backoffMaxMillis())) {
      scheduleExtra(nowMono + spreadMillis(), true);
    }
  }

  /**
   * Schedules a beacon after entries arrived on this link. Equal beacons from other members may
   * suppress it.
   */
  void onEntriesReceived(long fromMono) {
    if (trickle.isEmpty() && link.isSmallGroup() && link.peers.count() > FEW_PEERS) {
      scheduleExtra(fromMono + link.context.random().nextLong(SMALL_GROUP_MILLIS), true);
    } else {
      onDigestsChanged(true, fromMono);
    }
  }

  private void scheduleExtra(long fromMono, boolean maySuppress) {
    long at = Math.max(fromMono, lastSentMono + times.changeMillis());
    suppressible = maySuppress && (suppressible || extraBeaconMono == NEVER);
    if (at < extraBeaconMono) {
      extraBeaconMono = at;
      equalBeaconCount = 0;
    }
  }

  /**
   * Adjusts the schedule after another member's beacon, depending on whether its digests are equal.
   */
  void onPeerBeacon(boolean equal, long nowMono) {
    if (trickle.isPresent() && equal) {
      trickle.get().onConsistent();
    } else if (trickle.isPresent()) {
      trickle.get().onInconsistent(nowMono);
    } else if (equal) {
      repairMono = NEVER;
      repairAttempts = 0;
      if (suppressible && ++equalBeaconCount >= SUPPRESSION_THRESHOLD) {
        extraBeaconMono = NEVER;
        suppressible = false;
      }
    } else {
      long at = Math.max(nowMono, lastSentMono + times.repairMillis(repairAttempts));
      // In a large group, every differing beacon postpones this node's, since any of them starts a
      // reconciliation.
      repairMono = link.isSmallGroup() ? Math.min(repairMono, at) : at + spreadMillis();
    }
  }

  /**
   * Shortens a long interval after a full beacon from a peer that is sending more often. That peer
   * has reconnected or is unhealthy, and needs to know which nodes are present.
   */
  void onFullPeerBeacon(Message.Beacon peerBeacon, long nowMono) {
    long soon =
        Math.max(
            times.shortIntervalMillis(),
            peerBeacon.linkUsage().nextBeaconSeconds() * SECOND_MILLIS);
    if (link.limits.medium() == Medium.LAN && periodicMono > nowMono + soon) {
      periodicMono = nowMono + link.context.random().nextLong(times.shortIntervalMillis());
    }
  }

  private long spreadMillis() {
    return link.largeGroupBackoffMillis(LARGE_GROUP_BACKOFF_FACTOR * link.backoffMaxMillis());
  }

  @Override
  public long dueMono() {
    if (trickle.isPresent()) {
      return Math.min(trickle.get().dueMono(), extraBeaconMono);
    }
    boolean renews = link.context.host().holdsLeases() || link.backlog.needsBeacons();
    long renewal = link.up && renews ? lastSentMono + times.leaseRenewalMillis() : NEVER;
    long extra = Math.min(repairMono, earlyMono());
    if (lastFullBeacon.isPresent()) { // Only beacons without new content wait for a busy line.
      extra = Math.max(extra, link.load.batchEndMono(lastSentMono + LineLoad.REPORT_MILLIS));
    }
    return Math.min(Math.min(periodicMono, renewal), extra);
  }

  private long earlyMono() {
    return Math.min(extraBeaconMono, stateDueMono);
  }

  @Override
  public void sendDue(long nowMono) {
    if ((link.isBusy(nowMono) || link.hasInboxBacklog()) && postpone(nowMono)) {
      return;
    }
    boolean radio = trickle.isPresent();
    boolean trickled =
        trickle.filter(t -> t.dueMono() <= nowMono).filter(t -> t.fire(nowMono)).isPresent()
            && !link.liveReconciler.isActiveOnRadio(nowMono)
            && !link.headsReconciler.isActiveOnRadio(nowMono);
    // A node is calm only after some beacons without news.
    shortIntervalsLeft =
        earlyMono() <= nowMono || needsShortIntervals()
            ? SHORT_INTERVALS
            : Math.max(0, shortIntervalsLeft - 1);
    stateSentMono = stateDueMono == NEVER ? stateSentMono : nowMono;
    stateDueMono = NEVER;
    long pause = shortIntervalsLeft > 0 ? times.shortIntervalMillis() : times.intervalMillis();
    if (!radio || extraBeaconMono <= nowMono || trickled) {
      sendBeacon(form(nowMono), pause, nowMono);
    }
    extraBeaconMono = extraBeaconMono <= nowMono ? NEVER : extraBeaconMono;
    suppressible = suppressible && extraBeaconMono != NEVER;
    repairAttempts = repairMono == NEVER ? 0 : repairAttempts + 1;
    repairMono =
        repairMono == NEVER
            ? NEVER
            : nowMono
                + times.repairMillis(repairAttempts)
                + LARGE_GROUP_BACKOFF_FACTOR * link.staggerMillis();
    long jitter = link.context.random().nextLong(Math.max(1, pause / JITTER_DIVISOR));
    periodicMono = radio ? NEVER : nowMono + pause - jitter;
  }

  /**
   * Whether short intervals are needed on a LAN: a peer's digests differ, or this node relays
   * reports or sends the feed.
   */
  private boolean needsShortIntervals() {
    boolean reports = lastFullBeacon.filter(last -> !last.relayedReports().isEmpty()).isPresent();
    return link.limits.medium() == Medium.LAN
        && (repairMono != NEVER || reports || link.feedSender.feed().isPresent());
  }

  /**
   * Postpones by a random time the beacons that only compare digests. Returns whether no beacon
   * remains due.
   */
  private boolean postpone(long nowMono) {
    long later = nowMono + times.changeMillis() + spreadMillis();
    extraBeaconMono = suppressible && extraBeaconMono <= nowMono ? later : extraBeaconMono;
    repairMono = repairMono <= nowMono ? later : repairMono;
    return dueMono() > nowMono;
  }

  /** Sends the final beacon of a feed. Its readers then learn about this node from another feed. */
  void sendFinalBeacon(long nowMono) {
    Message.Stamp next = link.context.sessions().nextStamp();
    Message.Beacon digests = link.buildBeacon(next, SyncHost.BeaconForm.DIGEST);
    link.send(Channel.PULSE, 0, digests, nowMono);
  }

  private SyncHost.BeaconForm form(long nowMono) {
    if (trickle.isPresent()) {
      return SyncHost.BeaconForm.DIGEST;
    } else if (link.limits.frameBytesMax() < FULL_BEACON_BYTES) {
      return SyncHost.BeaconForm.STATUS;
    }
    boolean again = beaconsSinceProfile >= BEACONS_PER_PROFILE - 1 && !link.limits.metered();
    // Always include the profile on a folder link, where beacons may be overwritten before a peer
    // reads them.
    return nowMono < profileUntilMono || again || link.limits.medium() == Medium.FOLDER
        ? SyncHost.BeaconForm.WITH_PROFILE
        : SyncHost.BeaconForm.FULL;
  }

  private void sendBeacon(SyncHost.BeaconForm form, long pauseMillis, long nowMono) {
    link.signatures.flush(nowMono);
    Message.Stamp next = link.context.sessions().nextStamp();
    Message.Beacon.LinkUsage linkUsage =
        link.limits.radio()
            ? Message.Beacon.LinkUsage.NONE
            : new Message.Beacon.LinkUsage(
                (int) ((pauseMillis + SECOND_MILLIS - 1) / SECOND_MILLIS),
                link.feedRole(),
                traits(nowMono));
    Message.Beacon beacon = link.buildBeacon(next, form).with(linkUsage);
    link.onOwnBeacon(next);
    lastSentMono = nowMono;
    if (isRedundant(beacon, nowMono)) {
      Message.Beacon digests = link.buildBeacon(next, SyncHost.BeaconForm.DIGEST).with(linkUsage);
      link.send(Channel.PULSE, 0, digests, nowMono);
      return;
    }
    stamp = next;
    lastFullBeacon = Optional.of(beacon);
    lastFullBeaconMono = nowMono;
    beaconsSinceProfile = form == SyncHost.BeaconForm.WITH_PROFILE ? 0 : beaconsSinceProfile + 1;
    link.sendBeacon(beacon, needsSignature(form, beacon), nowMono);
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
  private boolean needsSignature(SyncHost.BeaconForm form, Message.Beacon beacon) {
    boolean needed =
        beacon.goodbye()
            || !beacon.leases().isEmpty()
            || beacon.profile().isPresent()
            || beacon.relayedReports().stream().anyMatch(Message.Beacon.RelayedReport::goodbye);
    return needed || (form != SyncHost.BeaconForm.DIGEST && !link.limits.metered());
  }

  /** Returns whether every peer already has an equivalent full beacon. */
  private boolean isRedundant(Message.Beacon beacon, long nowMono) {
    boolean kept =
        link.limits.metered() || (link.limits.medium() == Medium.LAN && link.limits.retained());
    return kept
        && beacon.leases().isEmpty()
        && beacon.relayedReports().isEmpty()
        && !beacon.goodbye()
        && nowMono - lastFullBeaconMono < times.fullBeaconMillis()
        && lastFullBeacon.filter(last -> isEquivalent(last, beacon)).isPresent();
  }

  private boolean isEquivalent(Message.Beacon last, Message.Beacon beacon) {
    return SignificantFields.of(last).equals(SignificantFields.of(beacon))
        && (link.limits.metered() || promptReadings(last).equals(promptReadings(beacon)))
        && (beacon.profile().isEmpty() || beacon.profile().equals(last.profile()));
  }

  /** Returns the readings whose new values make the next beacon on an unmetered link a full one. */
  private List<Reading> promptReadings(Message.Beacon beacon) {
    List<String> named =
        link.context.settings().publishEveryCheck()
            ? beacon.health().map(HealthReport::named).orElse(List.of())
            : List.of();
    return beacon.health().stream()
        .flatMap(report -> report.readings().stream())
        .filter(reading -> ScheduleReading.isTime(reading) || named.contains(reading.name()))
        .toList();
  }

  /** The part of a beacon whose changes are sent immediately. */
  private record SignificantFields(
      long rosterVersion,
      long pauseVersion,
      boolean liveOnly,
      Optional<HealthState> state,
      String name,
      Bytes publicKey,
      String version) {
    static SignificantFields of(Message.Beacon beacon) {
      return new SignificantFields(
          beacon.rosterVersion(),
          beacon.pauseVersion(),
          beacon.liveOnly(),
          beacon.health().map(HealthReport::state),
          beacon.name(),
          beacon.publicKey(),
          beacon.version());
    }
  }
}
