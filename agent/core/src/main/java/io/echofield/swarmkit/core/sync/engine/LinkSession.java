package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SlowLine;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.frames.BeaconFit;
import io.echofield.swarmkit.core.sync.frames.Fragments;
import io.echofield.swarmkit.core.sync.frames.Packer;
import io.echofield.swarmkit.core.sync.pace.BurstDetector;
import io.echofield.swarmkit.core.sync.pace.LineLoad;
import io.echofield.swarmkit.core.sync.pace.LinkShare;
import io.echofield.swarmkit.core.sync.pace.RepairBackoff;
import io.echofield.swarmkit.core.sync.peers.ReachablePeers;
import java.util.List;
import java.util.Map;

/**
 * State of one link, and its message senders in order of priority. Not thread-safe; times are
 * monotonic milliseconds.
 */
public final class LinkSession {
  /**
   * Largest group in which every member answers and announces immediately. In larger groups,
   * members back off in case a peer responds first.
   */
  static final int SMALL_GROUP = 10;

  private static final long SMALL_BACKOFF_MILLIS = 250;

  /**
   * Number of unread frames at which reconciliation is delayed, because they may contain what this
   * node would request or answer.
   */
  private static final int UNREAD_FRAMES = 16;

  /** Maximum delay of reconciliation on a node that never empties its queue of unread frames. */
  private static final long UNREAD_DELAY_MILLIS = 60_000;

  /**
   * Number of RANGES and HEADS messages that indicate a crowded link: twice the longest single
   * answer.
   */
  private static final int CROWDING_MESSAGES = 24;

  /** Window for detecting a crowded link, as a multiple of the maximum backoff. */
  private static final long CROWDING_WINDOW_BACKOFFS = 4;

  /**
   * Number of new entries that make a group busy: as many as the first frame of a large order
   * contains.
   */
  private static final int BUSY_ENTRIES = 16;

  /** Window for detecting a busy group, as a multiple of the maximum backoff. */
  private static final long BUSY_WINDOW_BACKOFFS = 2;

  /**
   * Maximum radio backoff, in frames at the node's rate. At the planned 15 % share, this is 20
   * times a frame's airtime.
   */
  private static final long RADIO_BACKOFF_FRAMES = 3;

  /**
   * Maximum backoff in frames on a radio that reports airtime. It leaves room for one status
   * between two frames of an answer.
   */
  private static final long AIR_BACKOFF_FRAMES = 2;

  /** Number of status intervals without a message after which a radio peer is unreachable. */
  private static final long STATUSES_MISSED = 4;

  /** Shortest time until the missing fragments of an entry are requested. */
  private static final long FRAGMENT_MILLIS = 5_000;

  /** Maximum wait for a new entry's head signature, so that a single report covers both. */
  private static final long SIGNATURE_MILLIS = 500;

  /**
   * Delay before sending a report, so that it arrives after the entries and signatures that it
   * covers.
   */
  private static final long REPORT_MILLIS = 50;

  // Maximum delivery delays assumed by the claim protocol (C-16).
  private static final long LAN_DELAY_MILLIS = 2_000;
  private static final long FOLDER_DELAY_MILLIS = 10_000;
  private static final long FEED_DELAY_MILLIS = 5_000;

  // Set at construction.
  final LinkName name;
  public final SyncContext context;
  private final boolean isFeed;
  final BeaconSender beacon;
  final StatusSender status;
  final HeadSender head;
  final SignatureSender signatures;
  public final WantPlan wants;
  final Reconciler liveReconciler;
  final Reconciler headsReconciler;
  final ReportSender reports;
  public final AnswerPlan answers;
  public final Outbox outbox;
  final TailSender tail;
  final TailFetcher tailFetcher;
  final FeedSender feedSender;
  final ListeningSender listening;
  final BeaconTimes times = new BeaconTimes(this);
  final CatchUp catchUp = new CatchUp(this);
  final LineBacklog backlog = new LineBacklog(this);
  final ClaimLink claimLink = new ClaimLink(this);
  final LinkReceiver receiver;
  private final List<MessageSender> senders;

  // On a radio link, the index of the sender whose turn is next.
  private int nextSenderIndex;

  // Arrival numbers of the entries received on this link. Survives a reconnect.
  SeqRanges receivedArrivals = SeqRanges.NONE;

  // Multiplier for the intervals of periodic messages on a metered link.
  int intervalFactor = 1;

  // Number of received frames, on all links, that the node has not processed yet.
  int unreadFrames;

  // State of the current connection.
  boolean up;
  private long upMono;
  LinkLimits limits = new LinkLimits(FrameCodec.FRAME_BYTES_MAX, false, FrameCodec.FRAME_BYTES_MAX);
  Packer packer;
  LinkShare share = new LinkShare(limits, 0);
  public Fragments fragments = new Fragments(FRAGMENT_MILLIS);
  public final ReachablePeers peers = new ReachablePeers();
  final BurstDetector crowdingDetector = new BurstDetector(CROWDING_MESSAGES);
  private final BurstDetector entryBurstDetector = new BurstDetector(BUSY_ENTRIES);
  final LineLoad load = new LineLoad();
  long lastEntryMono = -MessageSender.NEVER / 2;
  private long claimMono = -MessageSender.NEVER / 2;

  public LinkSession(LinkName name, long cursor, SyncContext context) {
    this(name, cursor, context, false);
  }

  private LinkSession(LinkName name, long cursor, SyncContext context, boolean isFeed) {
    this.name = name;
    this.context = context;
    this.isFeed = isFeed;
    this.packer = new Packer(context.codec(), limits.frameBytesMax());
    this.beacon = new BeaconSender(this);
    this.status = new StatusSender(this);
    this.head = new HeadSender(this);
    this.signatures = new SignatureSender(this);
    this.wants = new WantPlan(this);
    this.liveReconciler = new Reconciler(this, Message.Ranges.Space.LIVE);
    this.headsReconciler = new Reconciler(this, Message.Ranges.Space.HEADS);
    this.reports = new ReportSender(this);
    this.answers = new AnswerPlan(this);
    this.outbox = new Outbox(this, cursor);
    this.tail = new TailSender(this);
    this.tailFetcher = new TailFetcher(this);
    this.feedSender = new FeedSender(this);
    this.listening = new ListeningSender(this);
    this.receiver = new LinkReceiver(this);
    this.senders =
        List.of(
            status,
            beacon,
            head,
            signatures,
            answers,
            reports,
            liveReconciler,
            headsReconciler,
            wants,
            outbox,
            tail,
            tailFetcher,
            feedSender,
            listening);
  }

  /** Returns a new session with those members of this link that read the feed. */
  LinkSession newFeedSession() {
    return new LinkSession(
        name, context.ledger().arrivals(), context.withHost(new FeedHost(context.host())), true);
  }

  /** Whether this session serves a link's feed rather than the link itself. */
  boolean isFeed() {
    return isFeed;
  }

  /** Whether this node can send the feed on this link. */
  boolean canSendFeed() {
    return !isFeed && limits.feeds() && !context.settings().liveOnly();
  }

  /** Returns the feed role that this node announces in its beacons. */
  Message.Beacon.FeedRole feedRole() {
    if (limits.metered() && !isFeed) {
      return listening.awaitsFirstFeedMessage()
          ? Message.Beacon.FeedRole.BEGINS
          : Message.Beacon.FeedRole.NEEDS;
    }
    if (isFeed || feedSender.feed().isPresent()) {
      return Message.Beacon.FeedRole.SENDS;
    }
    return canSendFeed() ? Message.Beacon.FeedRole.CAN : Message.Beacon.FeedRole.NONE;
  }

  /**
   * Whether this node uses the transport's retained messages. On a metered link, it does so only if
   * there is no feed.
   */
  boolean usesRetention() {
    return limits.retained() && (!limits.metered() || listening.hasNoFeed());
  }

  boolean onSlowLine() {
    return limits.slowLine().isPresent();
  }

  /**
   * Whether this session's frames cross a slow line, either at this node or at a reader of its
   * feed.
   */
  boolean servesSlowLine() {
    return onSlowLine() || (isFeed && peers.anyOnSlowLine());
  }

  /** Whether this link is slow but its traffic is not billed. */
  boolean onFreeSlowLine() {
    return onSlowLine() && !limits.paid();
  }

  /** Returns how much longer than usual a message may take here. */
  long lagMillis() {
    return onSlowLine() ? SlowLine.DELAY_MILLIS : 0;
  }

  /** Returns the extra time that a request and its answer may take on this link. */
  long roundTripLagMillis() {
    return 2 * lagMillis();
  }

  public void linkUp(LinkLimits newLimits, long nowMono) {
    up = true;
    upMono = nowMono;
    if (limits.onAir() && newLimits.onAir()) {
      // Keep the airtime budget, so that a flapping connection does not get a new burst each time.
      share.updateLimits(newLimits, nowMono);
    } else {
      share = new LinkShare(newLimits, nowMono);
    }
    limits = newLimits;
    // Add jitter, because all nodes may start together after a power cut.
    share.addJitter(context.random(), SMALL_GROUP, nowMono);
    packer = new Packer(context.codec(), limits.frameBytesMax());

    fragments = new Fragments(Math.max(FRAGMENT_MILLIS, backoffMaxMillis()));
    peers.clear();
    catchUp.linkUp(nowMono);
    backlog.linkUp();
    senders.forEach(sender -> sender.linkUp(nowMono));
  }

  /** Applies new limits after the channel share or the congestion of a slow line has changed. */
  void updateLimits(LinkLimits newLimits, long nowMono) {
    limits = newLimits;
    share.updateLimits(newLimits, nowMono);
  }

  /** Records a frame of the swarm that came over this link. */
  void onFrame(int bytes, long nowMono) {
    share.onPeerFrame(bytes, nowMono);
    share.addJitter(context.random(), peers.count(), nowMono);
  }

  /** Records an entry that came over this link. */
  void onEntryReceived(long arrival, long nowMono) {
    entryBurstDetector.recordArrival(nowMono);
    receivedArrivals = receivedArrivals.plus(arrival);
    tail.onEntryReceived(arrival);
  }

  /**
   * Records a new claim. Reports are temporarily sent without delay, because the claimant is
   * waiting for them.
   */
  void onClaim(long nowMono) {
    claimMono = nowMono;
    head.onClaim();
  }

  /**
   * Schedules the beacon, the HEAD and the tail after a change of the digests.
   *
   * @param fromThisLink whether the change arrived on this link, so that its peers have received it
   *     too
   * @param signed false if a head signature is likely to follow
   */
  void onDigestsChanged(boolean fromThisLink, boolean signed, long nowMono) {
    if (limits.radio() || limits.metered() || nowMono < claimMono + LAN_DELAY_MILLIS) {
      beacon.onDigestsChanged(fromThisLink, nowMono);
      head.onLogsChanged(fromThisLink, nowMono);
    } else if (!fromThisLink && isBusy(nowMono)) {
      beacon.onEntriesReceived(nowMono);
      head.scheduleAfterBurst(nowMono);
    } else {
      long fromMono = nowMono + (signed ? REPORT_MILLIS : SIGNATURE_MILLIS);
      if (fromThisLink) {
        // Add no extra delay in a large group, where members already back off.
        beacon.onEntriesReceived(isSmallGroup() ? fromMono : nowMono);
        head.onEntriesReceived(isSmallGroup() ? fromMono : nowMono);
      } else {
        beacon.onDigestsChanged(false, fromMono);
        head.onLogsChanged(false, fromMono);
      }
    }
    tail.onChanged(fromThisLink || isBusy(nowMono), nowMono);
  }

  /** Records a beacon sent by this node, so that range summaries that answer it are recognised. */
  void onOwnBeacon(Message.Stamp stamp) {
    liveReconciler.onOwnBeacon(stamp.counter());
    headsReconciler.onOwnBeacon(stamp.counter());
  }

  /** Records a beacon of another member. */
  void onPeerBeacon(Message.Stamp stamp) {
    liveReconciler.onPeerBeacon(stamp.counter());
    headsReconciler.onPeerBeacon(stamp.counter());
  }

  /** Records a message that belongs to a reconciliation. */
  void recordSyncActivity(long nowMono) {
    liveReconciler.recordActivity(nowMono);
    headsReconciler.recordActivity(nowMono);
  }

  void linkDown() {
    up = false;
    peers.clear();
    tailFetcher.stop();
  }

  /**
   * Sends due messages, most urgent first. If bandwidth is short, the senders take turns with one
   * frame each, so that a busy sender cannot starve the others.
   *
   * @param canStore whether answers could be stored; if not, nothing is requested
   */
  void pump(long nowMono, boolean canStore) {
    peers.evictSilent(silenceMillisMax(), nowMono);
    if (limits.radio()) {
      takeTurns(nowMono, canStore);
    } else {
      for (MessageSender sender : senders) {
        while (isDue(sender, nowMono, canStore) && maySend(nowMono)) {
          sender.sendDue(nowMono);
        }
      }
    }
    feedSender.feed().ifPresent(feed -> feed.pump(nowMono, canStore));
  }

  private void takeTurns(long nowMono, boolean canStore) {
    if (limits.onAir() && status.dueMono() <= nowMono && maySend(nowMono)) {
      // Send the status first, because a full round of turns may exceed the peers' timeout.
      status.sendDue(nowMono);
    }
    int idle = 0;
    while (idle < senders.size() && maySend(nowMono)) {
      MessageSender sender = senders.get(nextSenderIndex);
      nextSenderIndex = (nextSenderIndex + 1) % senders.size();
      if (isDue(sender, nowMono, canStore)) {
        sender.sendDue(nowMono);
        idle = 0;
      } else {
        idle++;
      }
    }
    // Nothing left to send: restart the rotation at the most urgent sender.
    nextSenderIndex = idle == senders.size() ? 0 : nextSenderIndex;
  }

  private boolean isDue(MessageSender sender, long nowMono, boolean canStore) {
    return dueMono(sender) <= nowMono && (canStore || !isFetcher(sender));
  }

  /**
   * Returns when a sender is due. In a large group, reconciliation waits until the node has read
   * its queued frames.
   */
  private long dueMono(MessageSender sender) {
    if (isCongested() && sender != beacon && sender != listening) {
      return MessageSender.NEVER;
    }
    long due = sender.dueMono();
    boolean waits = hasInboxBacklog() && isReconciliationSender(sender);
    return waits && due != MessageSender.NEVER ? due + UNREAD_DELAY_MILLIS : due;
  }

  boolean isCongested() {
    return onSlowLine() && limits.slowLine().orElseThrow().congested();
  }

  /** Returns whether this member of a large group has many frames left to read. */
  boolean hasInboxBacklog() {
    return unreadFrames >= UNREAD_FRAMES && !isSmallGroup() && !limits.radio();
  }

  private boolean isReconciliationSender(MessageSender sender) {
    return isFetcher(sender)
        || sender == answers
        || sender == reports
        || sender == liveReconciler
        || sender == headsReconciler;
  }

  private boolean isFetcher(MessageSender sender) {
    return sender == wants || sender == tailFetcher;
  }

  /** Returns when {@link #pump} must run next. */
  long wakeMono(long nowMono, boolean canStore) {
    long due = MessageSender.NEVER;
    for (MessageSender sender : senders) {
      due = canStore || !isFetcher(sender) ? Math.min(due, dueMono(sender)) : due;
    }
    long own = due == MessageSender.NEVER ? due : Math.max(due, share.whenAllowed(nowMono));
    return Math.min(
        own,
        feedSender
            .feed()
            .map(feed -> feed.wakeMono(nowMono, canStore))
            .orElse(MessageSender.NEVER));
  }

  private boolean maySend(long nowMono) {
    return share.whenAllowed(nowMono) <= nowMono;
  }

  void send(Channel channel, int slot, Message message, long nowMono) {
    send(channel, slot, message, false, nowMono);
  }

  void send(Channel channel, int slot, Message message, boolean signed, long nowMono) {
    int bytes = context.host().send(name, channel, slot, message, signed);
    share.consume(bytes, nowMono);
    if (servesSlowLine()) {
      load.onSent(bytes, nowMono);
    }
    share.addJitter(context.random(), peers.count(), nowMono);
  }

  /** Returns a beacon with as many leases as fit this link. */
  Message.Beacon buildBeacon(Message.Stamp stamp, SyncHost.BeaconForm form) {
    Digests digests = context.digests(stamp.counter());
    int leasesMax = BeaconFit.leaseCapacity(limits.frameBytesMax());
    return context.host().beacon(name, stamp, digests, form, leasesMax);
  }

  /**
   * Sends a beacon, trimmed to fit a frame. On a folder link, a beacon may be overwritten before it
   * is read, so a beacon with relayed reports is also sent in the same way as new entries.
   */
  void sendBeacon(Message.Beacon beacon, boolean signed, long nowMono) {
    int bytesMax = limits.frameBytesMax();
    Message.Beacon fitting = BeaconFit.fit(beacon, signed, context.codec(), bytesMax);
    send(Channel.BEACON, 0, fitting, signed, nowMono);
    if (limits.medium() == LinkLimits.Medium.FOLDER && !fitting.relayedReports().isEmpty()) {
      send(Channel.PULSE, 0, fitting, signed, nowMono);
    }
  }

  /** Returns whether the group is so small that all members may send immediately. */
  boolean isSmallGroup() {
    return groupSize() <= SMALL_GROUP;
  }

  /**
   * Returns the number of peers assumed for backoffs. When a server fails, many members
   * reconnect together, and none of them has heard the others yet.
   */
  int groupSize() {
    boolean wasLarge =
        peers.previousCount() > SMALL_GROUP && limits.medium() == LinkLimits.Medium.LAN;
    return wasLarge ? Math.max(peers.count(), peers.previousCount()) : peers.count();
  }

  /**
   * Returns whether a large group is in a burst of entries. All members then differ, so no
   * report would be suppressed, and missing entries are still in flight.
   */
  boolean isBusy(long nowMono) {
    return !isSmallGroup()
        && limits.medium() == LinkLimits.Medium.LAN
        && entryBurstDetector.isBurst(BUSY_WINDOW_BACKOFFS * backoffMaxMillis(), nowMono);
  }

  /**
   * Returns a random wait before a message that any member could send, so that most members hear
   * the first one and drop their own. It is 0 if there is no other member. In a small group any
   * time is equally likely; in a large one few members draw an early time. Source: RFC 5401 section
   * 5.2.
   */
  long backoffMillis() {
    if (groupSize() <= 1) {
      return 0;
    }
    return isSmallGroup()
        ? context.random().nextLong(backoffMaxMillis())
        : largeGroupBackoffMillis(backoffMaxMillis());
  }

  /**
   * Returns a random backoff for a large group, distributed so that few members draw a short one.
   * Source: RFC 5401 section 5.2.
   */
  long largeGroupBackoffMillis(long maxMillis) {
    return RepairBackoff.millis(
        context.random(), maxMillis, RepairBackoff.roundGroupSize(groupSize()));
  }

  /**
   * Returns the jitter to add to a timer that expires on all members of a large group together
   * (X-57).
   */
  long staggerMillis() {
    return isSmallGroup() || limits.radio() ? 0 : backoffMillis();
  }

  /**
   * Returns whether a scheduled message keeps its time when it is triggered again. Taking
   * the minimum of many backoffs would make every member send early, so none would be suppressed.
   *
   * @param latestMono the latest time that a new backoff could yield
   */
  boolean keepsSchedule(long plannedMono, long latestMono) {
    return !isSmallGroup() && !limits.radio() && plannedMono <= latestMono;
  }

  /** Returns how long a member must be silent to be treated as a new peer when it returns. */
  public long silenceMillisMax() {
    long settings = context.settings().healthMaxAgeMillis();
    return limits.radio()
        ? Math.max(settings, STATUSES_MISSED * StatusSender.STATUS_MILLIS)
        : settings;
  }

  /** Returns whether a member has been silent no longer than is normal on this link. */
  boolean isReachable(Author member, long nowMono) {
    boolean rarely = limits.radio() || limits.metered();
    return rarely
        ? peers.wasSeenSince(member, nowMono - silenceMillisMax())
        : peers.isReachable(member, context.settings().beaconMillis(), nowMono);
  }

  /**
   * Whether a member is probably reachable although it has not spoken since this link returned. It
   * may not have noticed the break, and then sends its next beacon only after a usual pause.
   */
  boolean isProbablyBack(Author member, long nowMono) {
    long interval = context.settings().beaconMillis();
    return !limits.radio()
        && !limits.metered()
        && nowMono - upMono <= times.shortIntervalMillis()
        && peers.wasReachable(member, interval, nowMono);
  }

  /** Returns the next hop to a member on this link. */
  Hop hopTo(Author member, long nowMono) {
    boolean readsFeed = peers.needsFeed(member);
    Hop.Cost cost = costTo(member);
    if (readsFeed && canSendFeed()) {
      return new Hop(name, Channel.FEED, member, limits.frameBytesMax(), cost);
    }
    if (!readsFeed) {
      return new Hop(name, Channel.DELTA, member, limits.frameBytesMax(), cost);
    }
    Author next =
        peers.feedCandidates(context.settings().beaconMillis(), nowMono).entrySet().stream()
            .filter(Map.Entry::getValue)
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse(member);
    return new Hop(name, Channel.DELTA, next, limits.frameBytesMax(), cost);
  }

  private Hop.Cost costTo(Author member) {
    boolean readsFeed = peers.needsFeed(member);
    if (limits.radio()) {
      return Hop.Cost.AIRTIME;
    } else if (limits.paid() || (readsFeed && !peers.has(member, Message.Beacon.Trait.FREE_LINE))) {
      return Hop.Cost.MONEY;
    }
    return readsFeed || onSlowLine() ? Hop.Cost.TIME : Hop.Cost.NONE;
  }

  /**
   * Returns the maximum expected one-way delay of an entry on this link. On a radio link, this
   * includes waiting for the next digest after a lost frame.
   */
  long delayMillis() {
    if (onSlowLine()) {
      return SlowLine.DELAY_MILLIS;
    }
    return switch (limits.medium()) {
      case LAN -> LAN_DELAY_MILLIS;
      case FOLDER -> Math.max(FOLDER_DELAY_MILLIS, context.settings().beaconMillis());
      case METERED -> listening.readsFeed() ? FEED_DELAY_MILLIS : ClaimLink.METERED_DELAY_MILLIS;
      case RADIO -> BeaconSender.TRICKLE_MIN_MILLIS + 2 * backoffMaxMillis();
    };
  }

  long backoffMaxMillis() {
    if (limits.radio()) {
      return Math.max(
          1, share.millisFor(limits.onAir() ? AIR_BACKOFF_FRAMES : RADIO_BACKOFF_FRAMES));
    }
    return isSmallGroup() ? SMALL_BACKOFF_MILLIS : RepairBackoff.longestMillis(groupSize());
  }

  /**
   * Returns whether so many members are reconciling that this node should wait for the next
   * beacons. Many members reconcile together when messages take longer than the random waits allow
   * for. Each further answer would then cause several more, and prolong the delay.
   */
  boolean isCrowded(long nowMono) {
    return !isSmallGroup()
        && !limits.radio()
        && crowdingDetector.isBurst(CROWDING_WINDOW_BACKOFFS * backoffMaxMillis(), nowMono);
  }

  /** Whether a metered link may have missed entries that peers wrote before the given time. */
  boolean mayHaveMissedEntries(long mono, long nowMono) {
    return limits.metered() && !listening.hasReceivedUpTo(mono, nowMono);
  }
}
