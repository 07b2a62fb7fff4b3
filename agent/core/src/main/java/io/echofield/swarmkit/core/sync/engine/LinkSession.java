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
   * Largest group in which every member answers and announces immediately. In a larger one a member
   * waits, because another may do it first.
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
  private static final long CROWDING_WAITS = 4;

  /**
   * Number of new entries that make a group busy: as many as the first frame of a large order
   * contains.
   */
  private static final int BUSY_ENTRIES = 16;

  /** Window for detecting a busy group, as a multiple of the maximum backoff. */
  private static final long BUSY_WAITS = 2;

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

  /** Longest wait for the head signature that follows a new entry, so that one report has both. */
  private static final long SIGNATURE_MILLIS = 500;

  /** Wait before a report, so that it arrives after the entries and signatures that it counts. */
  private static final long REPORT_MILLIS = 50;

  // The longest delays that claims allow for (C-16).
  private static final long LAN_DELAY_MILLIS = 2_000;
  private static final long FOLDER_DELAY_MILLIS = 10_000;
  private static final long FEED_DELAY_MILLIS = 5_000;

  // Set at construction.
  final LinkName name;
  public final SyncContext context;
  private final boolean ofFeed;
  final BeaconSender beacon;
  final StatusSender status;
  final HeadSender head;
  final SignatureSender signatures;
  public final WantPlan wants;
  final Reconciler live;
  final Reconciler heads;
  final ReportSender reports;
  public final AnswerPlan answers;
  public final Outbox outbox;
  final TailSender tail;
  final TailFetcher tailFetcher;
  final FeedSender feeder;
  final ListeningSender listening;
  final BeaconTimes times = new BeaconTimes(this);
  final CatchUp catchUp = new CatchUp(this);
  final LineBacklog backlog = new LineBacklog(this);
  final ClaimLink forClaims = new ClaimLink(this);
  final LinkReceiver receiver;
  private final List<MessageSender> senders;

  // On a radio link, the index of the sender whose turn is next.
  private int turn;

  // Arrival numbers of the entries received on this link. Survives a reconnect.
  SeqRanges learnedHere = SeqRanges.NONE;

  // Multiplier for the intervals of periodic messages on a metered link.
  int slower = 1;

  // Number of received frames, on all links, that the node has not processed yet.
  int unreadFrames;

  // State of the current connection.
  boolean up;
  LinkLimits limits = new LinkLimits(FrameCodec.FRAME_BYTES_MAX, false, FrameCodec.FRAME_BYTES_MAX);
  Packer packer;
  LinkShare share = new LinkShare(limits, 0);
  public Fragments fragments = new Fragments(FRAGMENT_MILLIS);
  public final ReachablePeers peers = new ReachablePeers();
  final BurstDetector crowding = new BurstDetector(CROWDING_MESSAGES);
  private final BurstDetector newEntries = new BurstDetector(BUSY_ENTRIES);
  final LineLoad load = new LineLoad();
  long lastEntryMono = -MessageSender.NEVER / 2;
  private long claimMono = -MessageSender.NEVER / 2;

  public LinkSession(LinkName name, long cursor, SyncContext context) {
    this(name, cursor, context, false);
  }

  private LinkSession(LinkName name, long cursor, SyncContext context, boolean ofFeed) {
    this.name = name;
    this.context = context;
    this.ofFeed = ofFeed;
    this.packer = new Packer(context.codec(), limits.frameBytesMax());
    this.beacon = new BeaconSender(this);
    this.status = new StatusSender(this);
    this.head = new HeadSender(this);
    this.signatures = new SignatureSender(this);
    this.wants = new WantPlan(this);
    this.live = new Reconciler(this, Message.Ranges.Space.LIVE);
    this.heads = new Reconciler(this, Message.Ranges.Space.HEADS);
    this.reports = new ReportSender(this);
    this.answers = new AnswerPlan(this);
    this.outbox = new Outbox(this, cursor);
    this.tail = new TailSender(this);
    this.tailFetcher = new TailFetcher(this);
    this.feeder = new FeedSender(this);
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
            live,
            heads,
            wants,
            outbox,
            tail,
            tailFetcher,
            feeder,
            listening);
  }

  /** Returns a new session with those members of this link that read the feed. */
  LinkSession asFeed() {
    return new LinkSession(
        name, context.ledger().arrivals(), context.with(new FeedHost(context.host())), true);
  }

  /** Whether this is the session of a feed, which is one part of a link. */
  boolean isFeed() {
    return ofFeed;
  }

  /** Whether this node can send the feed here. */
  boolean feeds() {
    return !ofFeed && limits.feeds() && !context.settings().liveOnly();
  }

  /** Returns the feed role that this node announces in its beacons. */
  Message.Beacon.Feeding feeding() {
    if (limits.metered() && !ofFeed) {
      return listening.begins() ? Message.Beacon.Feeding.BEGINS : Message.Beacon.Feeding.NEEDS;
    }
    if (ofFeed || feeder.feed().isPresent()) {
      return Message.Beacon.Feeding.SENDS;
    }
    return feeds() ? Message.Beacon.Feeding.CAN : Message.Beacon.Feeding.NONE;
  }

  /**
   * Whether the transport keeps messages for later readers and this node uses that. On a metered
   * link it does so only where no node sends a feed.
   */
  boolean retains() {
    return limits.retained() && (!limits.metered() || listening.unfed());
  }

  boolean onSlowLine() {
    return limits.slowLine().isPresent();
  }

  /** Whether the frames of this session cross a slow line: its own, or that of a feed's reader. */
  boolean servesSlowLine() {
    return onSlowLine() || (ofFeed && peers.anyOnSlowLine());
  }

  /** Whether the node saves traffic here only because the line is slow. */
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
    if (limits.onAir() && newLimits.onAir()) {
      // Keep the airtime budget, so that a flapping connection does not get a new burst each time.
      share.follow(newLimits, nowMono);
    } else {
      share = new LinkShare(newLimits, nowMono);
    }
    limits = newLimits;
    // Add jitter, because all nodes may start together after a power cut.
    share.spread(context.random(), SMALL_GROUP, nowMono);
    packer = new Packer(context.codec(), limits.frameBytesMax());

    fragments = new Fragments(Math.max(FRAGMENT_MILLIS, backoffMaxMillis()));
    peers.clear();
    catchUp.linkUp(nowMono);
    backlog.linkUp();
    senders.forEach(sender -> sender.linkUp(nowMono));
  }

  /** Applies new limits after the channel share or the congestion of a slow line has changed. */
  void paced(LinkLimits paced, long nowMono) {
    limits = paced;
    share.follow(paced, nowMono);
  }

  /** Notes a frame of the swarm that came over this link. */
  void heard(int bytes, long nowMono) {
    share.heard(bytes, nowMono);
    share.spread(context.random(), peers.count(), nowMono);
  }

  /** Notes an entry that came over this link. */
  void learned(long arrival, long nowMono) {
    newEntries.heard(nowMono);
    learnedHere = learnedHere.plus(arrival);
    tail.heard(arrival);
  }

  /** Notes a new claim: its author waits for reports, so they are not delayed for a while. */
  void claimed(long nowMono) {
    claimMono = nowMono;
    head.claimed();
  }

  /**
   * Plans the beacon, the HEAD and the tail after a change of the digests.
   *
   * @param overLink whether the change arrived on this link, so that its peers have received it too
   * @param signed false if a head signature is likely to follow
   */
  void changed(boolean overLink, boolean signed, long nowMono) {
    if (limits.radio() || limits.metered() || nowMono < claimMono + LAN_DELAY_MILLIS) {
      beacon.changed(overLink, nowMono);
      head.changed(overLink, nowMono);
    } else if (!overLink && isBusy(nowMono)) {
      beacon.received(nowMono);
      head.later(nowMono);
    } else {
      long fromMono = nowMono + (signed ? REPORT_MILLIS : SIGNATURE_MILLIS);
      if (overLink) {
        // Members of a large group wait longer in any case.
        beacon.received(small() ? fromMono : nowMono);
        head.received(small() ? fromMono : nowMono);
      } else {
        beacon.changed(false, fromMono);
        head.changed(false, fromMono);
      }
    }
    tail.changed(overLink || isBusy(nowMono), nowMono);
  }

  /** Records a beacon sent by this node, so that range summaries that answer it are recognised. */
  void began(Message.Stamp stamp) {
    live.began(stamp.counter());
    heads.began(stamp.counter());
  }

  /** Notes a beacon of another member. */
  void otherBegan(Message.Stamp stamp) {
    live.otherBegan(stamp.counter());
    heads.otherBegan(stamp.counter());
  }

  /** Notes a message that belongs to a reconciliation. */
  void talks(long nowMono) {
    live.talks(nowMono);
    heads.talks(nowMono);
  }

  void linkDown() {
    up = false;
    peers.clear();
    tailFetcher.stop();
  }

  /**
   * Sends what is due, the most urgent first. If the share of a channel is too small for all, the
   * senders take turns, one frame each: otherwise one that is always due would hold the others
   * back.
   *
   * @param storing whether answers could be stored; if not, nothing is requested
   */
  void pump(long nowMono, boolean storing) {
    peers.forget(silenceMillisMax(), nowMono);
    if (limits.radio()) {
      takeTurns(nowMono, storing);
    } else {
      for (MessageSender sender : senders) {
        while (isDue(sender, nowMono, storing) && maySpeak(nowMono)) {
          sender.perform(nowMono);
        }
      }
    }
    feeder.feed().ifPresent(feed -> feed.pump(nowMono, storing));
  }

  private void takeTurns(long nowMono, boolean storing) {
    if (limits.onAir() && status.dueMono() <= nowMono && maySpeak(nowMono)) {
      // Send the status first, because a full round of turns may exceed the peers' timeout.
      status.perform(nowMono);
    }
    int idle = 0;
    while (idle < senders.size() && maySpeak(nowMono)) {
      MessageSender sender = senders.get(turn);
      turn = (turn + 1) % senders.size();
      if (isDue(sender, nowMono, storing)) {
        sender.perform(nowMono);
        idle = 0;
      } else {
        idle++;
      }
    }
    // Nothing left to send: restart the rotation at the most urgent sender.
    turn = idle == senders.size() ? 0 : turn;
  }

  private boolean isDue(MessageSender sender, long nowMono, boolean storing) {
    return dueMono(sender) <= nowMono && (storing || !fetches(sender));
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
    boolean waits = isBehind() && repairs(sender);
    return waits && due != MessageSender.NEVER ? due + UNREAD_DELAY_MILLIS : due;
  }

  boolean isCongested() {
    return onSlowLine() && limits.slowLine().orElseThrow().congested();
  }

  /** Returns whether this member of a large group has many frames left to read. */
  boolean isBehind() {
    return unreadFrames >= UNREAD_FRAMES && !small() && !limits.radio();
  }

  private boolean repairs(MessageSender sender) {
    return fetches(sender)
        || sender == answers
        || sender == reports
        || sender == live
        || sender == heads;
  }

  private boolean fetches(MessageSender sender) {
    return sender == wants || sender == tailFetcher;
  }

  /** Returns when {@link #pump} has something to do. */
  long wakeMono(long nowMono, boolean storing) {
    long due = MessageSender.NEVER;
    for (MessageSender sender : senders) {
      due = storing || !fetches(sender) ? Math.min(due, dueMono(sender)) : due;
    }
    long own = due == MessageSender.NEVER ? due : Math.max(due, share.whenAllowed(nowMono));
    return Math.min(
        own,
        feeder.feed().map(feed -> feed.wakeMono(nowMono, storing)).orElse(MessageSender.NEVER));
  }

  private boolean maySpeak(long nowMono) {
    return share.whenAllowed(nowMono) <= nowMono;
  }

  void send(Channel channel, int slot, Message message, long nowMono) {
    send(channel, slot, message, false, nowMono);
  }

  void send(Channel channel, int slot, Message message, boolean signed, long nowMono) {
    int bytes = context.host().send(name, channel, slot, message, signed);
    share.take(bytes, nowMono);
    if (servesSlowLine()) {
      load.sent(bytes, nowMono);
    }
    share.spread(context.random(), peers.count(), nowMono);
  }

  /** Returns a beacon with as many leases as fit this link. */
  Message.Beacon beacon(Message.Stamp stamp, SyncHost.BeaconForm form) {
    Digests digests = context.digests(stamp.counter());
    int leasesMax = BeaconFit.leases(limits.frameBytesMax());
    return context.host().beacon(name, stamp, digests, form, leasesMax);
  }

  /**
   * Sends a beacon, without the parts that do not fit a frame. In a folder the next one may replace
   * it before anybody has read it, so one with relayed reports is sent like new entries too.
   */
  void sendBeacon(Message.Beacon beacon, boolean signed, long nowMono) {
    int bytesMax = limits.frameBytesMax();
    Message.Beacon fitting = BeaconFit.fit(beacon, signed, context.codec(), bytesMax);
    send(Channel.BEACON, 0, fitting, signed, nowMono);
    if (limits.medium() == LinkLimits.Medium.FOLDER && !fitting.far().isEmpty()) {
      send(Channel.PULSE, 0, fitting, signed, nowMono);
    }
  }

  /** Returns whether the group is so small that all members may send immediately. */
  boolean small() {
    return groupSize() <= SMALL_GROUP;
  }

  /**
   * Returns the number of peers assumed for backoffs. When a server fails, many members
   * reconnect together, and none of them has heard the others yet.
   */
  int groupSize() {
    boolean wasLarge = peers.recalled() > SMALL_GROUP && limits.medium() == LinkLimits.Medium.LAN;
    return wasLarge ? Math.max(peers.count(), peers.recalled()) : peers.count();
  }

  /**
   * Returns whether a large group is in a burst of entries. All members then differ, so no
   * report would be suppressed, and missing entries are still in flight.
   */
  boolean isBusy(long nowMono) {
    return !small()
        && limits.medium() == LinkLimits.Medium.LAN
        && newEntries.isBurst(BUSY_WAITS * backoffMaxMillis(), nowMono);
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
    return small()
        ? context.random().nextLong(backoffMaxMillis())
        : spreadMillis(backoffMaxMillis());
  }

  /**
   * Returns a random backoff for a large group, distributed so that few members draw a short one.
   * Source: RFC 5401 section 5.2.
   */
  long spreadMillis(long maxMillis) {
    return RepairBackoff.millis(context.random(), maxMillis, RepairBackoff.group(groupSize()));
  }

  /**
   * Returns the jitter to add to a timer that expires on all members of a large group together
   * (X-57).
   */
  long staggerMillis() {
    return small() || limits.radio() ? 0 : backoffMillis();
  }

  /**
   * Returns whether a scheduled message keeps its time when it is triggered again. Taking
   * the minimum of many backoffs would make every member send early, so none would be suppressed.
   *
   * @param latestMono the latest time that a new backoff could yield
   */
  boolean keepsWait(long plannedMono, long latestMono) {
    return !small() && !limits.radio() && plannedMono <= latestMono;
  }

  /** Returns the silence after which a member counts as new when it is heard again. */
  public long silenceMillisMax() {
    long settings = context.settings().healthMaxAgeMillis();
    return limits.radio()
        ? Math.max(settings, STATUSES_MISSED * StatusSender.STATUS_MILLIS)
        : settings;
  }

  /** Returns whether a member has been silent no longer than is normal on this link. */
  boolean hears(Author member, long nowMono) {
    boolean rarely = limits.radio() || limits.metered();
    return rarely
        ? peers.heardSince(member, nowMono - silenceMillisMax())
        : peers.hears(member, context.settings().beaconMillis(), nowMono);
  }

  /** Returns how a frame reaches a member here. */
  Hop hopTo(Author member, long nowMono) {
    boolean fed = peers.needsFeed(member);
    Hop.Cost cost = costTo(member);
    if (fed && feeds()) {
      return new Hop(name, Channel.FEED, member, limits.frameBytesMax(), cost);
    }
    if (!fed) {
      return new Hop(name, Channel.DELTA, member, limits.frameBytesMax(), cost);
    }
    Author next =
        peers.feeders(context.settings().beaconMillis(), nowMono).entrySet().stream()
            .filter(Map.Entry::getValue)
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse(member);
    return new Hop(name, Channel.DELTA, next, limits.frameBytesMax(), cost);
  }

  private Hop.Cost costTo(Author member) {
    boolean fed = peers.needsFeed(member);
    if (limits.radio()) {
      return Hop.Cost.AIRTIME;
    } else if (limits.paid() || (fed && !peers.has(member, Message.Beacon.Trait.FREE_LINE))) {
      return Hop.Cost.MONEY;
    }
    return fed || onSlowLine() ? Hop.Cost.TIME : Hop.Cost.NONE;
  }

  /**
   * Returns the longest time that an entry is expected to need to or from a peer here. By radio
   * this includes the first digest after a lost frame.
   */
  long delayMillis() {
    if (onSlowLine()) {
      return SlowLine.DELAY_MILLIS;
    }
    return switch (limits.medium()) {
      case LAN -> LAN_DELAY_MILLIS;
      case FOLDER -> Math.max(FOLDER_DELAY_MILLIS, context.settings().beaconMillis());
      case METERED -> listening.isFed() ? FEED_DELAY_MILLIS : ClaimLink.METERED_DELAY_MILLIS;
      case RADIO -> BeaconSender.TRICKLE_MIN_MILLIS + 2 * backoffMaxMillis();
    };
  }

  long backoffMaxMillis() {
    if (limits.radio()) {
      return Math.max(
          1, share.millisFor(limits.onAir() ? AIR_BACKOFF_FRAMES : RADIO_BACKOFF_FRAMES));
    }
    return small() ? SMALL_BACKOFF_MILLIS : RepairBackoff.longestMillis(groupSize());
  }

  /**
   * Returns whether to leave reconciliation to the others for now; the next beacons start it again.
   * Many members reconcile together when messages take longer than the random waits allow for. Each
   * further answer would then cause several more, and prolong the delay.
   */
  boolean isCrowded(long nowMono) {
    return !small()
        && !limits.radio()
        && crowding.isBurst(CROWDING_WAITS * backoffMaxMillis(), nowMono);
  }

  /** Whether a metered link may have missed entries that peers wrote before the given time. */
  boolean mayBeDeaf(long mono, long nowMono) {
    return limits.metered() && !listening.heardUpTo(mono, nowMono);
  }
}
