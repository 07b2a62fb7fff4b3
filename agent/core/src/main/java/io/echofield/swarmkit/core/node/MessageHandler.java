package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.peer.FeedSummary;
import io.echofield.swarmkit.core.node.peer.HealthGateway;
import io.echofield.swarmkit.core.node.peer.PeerTracker;
import io.echofield.swarmkit.core.node.peer.RelayedNodeMonitor;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.Feeding;
import io.echofield.swarmkit.core.sync.engine.ClaimLink;
import io.echofield.swarmkit.core.sync.engine.LinkReceiver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Handles the messages of other nodes, and this node's own retained ones that a transport returns.
 *
 * <p>While the store is read-only, entries and head signatures are only counted as deferred, since
 * peers resend them.
 */
final class MessageHandler {

  /**
   * Maximum number of entries merged per event, which takes a few milliseconds. A frame may contain
   * thousands.
   */
  static final int SLICE_ENTRIES = 64;

  // Set at construction.
  private final NodeContext node;
  private final LedgerWriter writer;
  private final PeerTracker peers;
  private final HealthReporter reporter;
  private final HealthGateway gateway;
  private final RelayedNodeMonitor far;
  private final FeedSummary feeds;

  /** The unprocessed slices of the latest frame. If the process exits, peers resend them. */
  private final Deque<Runnable> left = new ArrayDeque<>();

  MessageHandler(
      NodeContext node,
      LedgerWriter writer,
      PeerTracker peers,
      HealthReporter reporter,
      HealthGateway gateway,
      RelayedNodeMonitor far,
      FeedSummary feeds) {
    this.node = node;
    this.writer = writer;
    this.peers = peers;
    this.reporter = reporter;
    this.gateway = gateway;
    this.far = far;
    this.feeds = feeds;
  }

  boolean hasMore() {
    return !left.isEmpty();
  }

  /** Processes the next slice of the latest frame. Returns whether there was one. */
  boolean takeMore() {
    boolean any = hasMore();
    if (any) {
      left.removeFirst().run();
    }
    return any;
  }

  void take(Event.FrameReceived received, Frame frame) {
    while (takeMore()) {
      // Finish the previous frame first, to keep frames in order.
    }
    if (received.channel() == Channel.FEED) {
      long pauseMillis =
          frame.message() instanceof Message.Beacon beacon
              ? beacon.manner().nextSeconds() * 1_000L
              : 0;
      node.engine
          .on(received.link())
          .fed(pauseMillis, node.now.monoMillis())
          .forEach(peers::followed);
      peers.confirmed();
    }
    frame.message().accept(new Incoming(received, frame));
  }

  /** Handles the message of one received frame. */
  private final class Incoming implements Message.Visitor<Void> {
    private final Event.FrameReceived received;
    private final Frame frame;
    private final LinkReceiver link;
    private final boolean live;
    private final boolean mine;

    Incoming(Event.FrameReceived received, Frame frame) {
      this.received = received;
      this.frame = frame;
      this.link = node.engine.on(received.link());
      this.live = !received.retained();
      this.mine = frame.sender().filter(node.self::equals).isPresent();
    }

    @Override
    public Void beacon(Message.Beacon beacon) {
      if (frame.sender().isEmpty()) {
        node.rejections.count("beacon without sender");
      } else if (mine) {
        ownBeacon(beacon);
      } else {
        writer.keysMayHaveChanged(beacon.publicKey());
        Author sender = frame.sender().get();
        boolean goodbye = beacon.goodbye() && signed(sender);
        boolean returns = beacon.manner().feeding().reads() && isMissing(sender);
        boolean newer =
            peers.heard(
                sender, beacon, goodbye, profile(sender, beacon), () -> signed(sender), received);
        boolean fed = received.channel() == Channel.FEED;
        if (fed
            ? beacon.manner().feeding() == Feeding.NONE
            : node.engine.reach().isFed(received.link())) {
          // This beacon either ends the sender's feed or was sent before the feed started.
          peers.followed(sender);
        }
        if (fed && goodbye) {
          link.unfed(node.now.monoMillis());
        }
        if (newer && live) {
          liveBeacon(sender, beacon);
        } else if (newer && node.engine.reach().isMetered(received.link())) {
          // This node was not subscribed when the beacon was sent.
          beacon.health().ifPresent(report -> reporter.heard(sender, report, 0));
        }
        if (!live) {
          writer.runner().claims().distances().retained(claimLink(), sender, beacon);
        }
        // A feed reader that was cut off has missed reports, even if its own link stayed up.
        if ((beacon.manner().feeding() == Feeding.BEGINS || (returns && newer)) && live) {
          feeds.introduced(received.link());
        }
        if (newer && live) {
          feeds.heard(received.link(), sender, beacon.manner().feeding());
        }
        if (!gateway.isRadio(received.link())) {
          reporter.beacon(sender, beacon.health(), live);
        }
        gateway.heard(received.link(), sender);
        far.spoke(received.link(), sender, beacon, node.now);
        beacon.far().forEach(other -> far(sender, beacon, other));
        boolean equal = link.beacon(sender, beacon, live, node.now.monoMillis());
        received.writer().ifPresent(name -> link.beaconOf(name, beacon, node.now.monoMillis()));
        if (equal) {
          reporter.agreed(sender);
          writer.runner().receiptMayHaveCome();
        }
      }
      return null;
    }

    /**
     * Returns the beacon's profile if it is signed or already known. Operators rely on profiles and
     * open the address in them.
     */
    private Optional<NodeProfile> profile(Author sender, Message.Beacon beacon) {
      return beacon.profile().filter(profile -> peers.knows(sender, profile) || signed(sender));
    }

    /** Handles a member's report on a node that may not be reachable here. */
    private void far(Author member, Message.Beacon beacon, Message.Beacon.Far other) {
      boolean echo =
          received.channel() == Channel.FEED
              && writer.runner().claims().distances().mayBeEcho(received.link(), other);
      if (!other.author().equals(node.self) && !echo) {
        boolean goodbye = other.goodbye() && signed(member);
        // A feed only echoes the reports that this node relays itself, and would keep them fresh
        // for ever.
        boolean fed = received.channel() == Channel.FEED && !far.carries(other.author());
        peers.reportedBy(member, beacon, other, goodbye, received.retained(), fed);
        gateway.reported(other.author());
        far.reportedBy(received.link(), other, node.now);
        writer.runner().claims().distances().reported(claimLink(), member, beacon, other);
        if (fed) {
          other
              .health()
              .ifPresent(report -> reporter.heard(other.author(), report, other.ageSeconds()));
        }
      }
    }

    private boolean isMissing(Author peer) {
      return node.board
          .view(peer, node.now.wallMillis())
          .filter(view -> !view.state().isThere())
          .isPresent();
    }

    /** Handles a live beacon and renews the leases that it lists. */
    private void liveBeacon(Author sender, Message.Beacon beacon) {
      writer.runner().claims().heard(claimLink(), sender, beacon);
      beacon.health().ifPresent(report -> reporter.heard(sender, report, 0));
      if (!beacon.leases().isEmpty() && signed(sender)) {
        writer.runner().claims().renewed(sender, beacon.leases(), node.now);
      }
    }

    private ClaimLink claimLink() {
      return node.engine.claimLink(received.link()).orElseThrow();
    }

    private void ownBeacon(Message.Beacon beacon) {
      Message.Stamp stamp = beacon.stamp();
      boolean wasDuplicate = node.incarnations.elsewhere(node.now);
      boolean otherLife =
          node.incarnations.foreign(stamp, node.engine.stamp(), received.bytes())
              && signed(node.self);
      if (otherLife && beacon.goodbye()) {
        node.incarnations.left(node.now);
        node.engine.otherProcessLeft();
      } else if (otherLife) {
        node.incarnations.beacon(stamp.session() >= node.engine.session(), node.now);
      }
      if (wasDuplicate != node.incarnations.elsewhere(node.now)) {
        reporter.checkSoon(node.now);
      }
      ownHeard(stamp, Channel.BEACON, otherLife);
    }

    private void ownHeard(Message.Stamp stamp, Channel channel, boolean otherLife) {
      node.engine.ownHeard(received.link(), channel, stamp, otherLife, node.now.monoMillis());
    }

    private boolean signed(Author sender) {
      return !frame.signature().isEmpty()
          && node.roster
              .publicKey(sender)
              .filter(
                  key -> node.parts.verifier().verify(key, frame.signedPart(), frame.signature()))
              .isPresent();
    }

    @Override
    public Void heads(Message.Heads heads) {
      if (frame.sender().isEmpty()) {
        node.rejections.count("heads without sender");
      } else if (mine && received.channel() == Channel.HEAD) {
        ownHeard(heads.stamp(), Channel.HEAD, false);
      } else if (mine) {
        return null;
      } else {
        link.heads(frame.sender().get(), heads, live, node.now.monoMillis());
        if (live && received.channel() == Channel.SYNC) {
          link.report(node.now.monoMillis());
        }
      }
      return null;
    }

    @Override
    public Void head(Message.Head head) {
      head.signatures().forEach(this::admit);
      heads(head.heads());
      received.writer().ifPresent(name -> headOf(name, head.heads()));
      if (!mine && frame.sender().isPresent()) {
        link.head(frame.sender().get(), head.heads(), live);
        writer.runner().receiptMayHaveCome();
      }
      return null;
    }

    private void headOf(NodeId name, Message.Heads heads) {
      if (!live && name.equals(node.settings.node())) {
        link.ownHead(name, heads, node.now.monoMillis());
      } else if (!mine && frame.sender().isPresent()) {
        link.headOf(name, frame.sender().get(), heads, live, node.now.monoMillis());
      }
    }

    @Override
    public Void headSig(Message.HeadSigMessage headSig) {
      admit(headSig.headSig());
      return null;
    }

    private void admit(HeadSig sig) {
      if (node.mode.writable()) {
        writer.admit(sig, Optional.of(received.link()));
      } else if (node.ledger.log(sig.log()).surpassedBy(sig)) {
        node.mode.defer();
      }
      link.signature(sig.log(), sig.seq());
    }

    @Override
    public Void delta(Message.Delta delta) {
      return take(delta.entries());
    }

    @Override
    public Void entries(Message.Entries entries) {
      return take(entries.entries());
    }

    private Void take(List<Entry> entries) {
      if (node.mode.writable() && node.limits.full().isEmpty()) {
        node.ledger.expect(entries);
      }
      for (int from = SLICE_ENTRIES; from < entries.size(); from += SLICE_ENTRIES) {
        List<Entry> slice = entries.subList(from, Math.min(entries.size(), from + SLICE_ENTRIES));
        left.addLast(() -> takeSlice(slice));
      }
      takeSlice(entries.subList(0, Math.min(entries.size(), SLICE_ENTRIES)));
      return null;
    }

    private void takeSlice(List<Entry> entries) {
      boolean anyNew = false;
      for (Entry entry : entries) {
        anyNew |= take(entry);
      }
      link.entries(entries, anyNew, live, node.now.monoMillis());
      if (anyNew) {
        // A HEAD message may arrive before the entries that it lists.
        writer.runner().receiptMayHaveCome();
      }
    }

    private boolean take(Entry entry) {
      boolean room = node.mode.writable() && !node.out.full();
      if (!room && !node.ledger.log(entry.log()).held().contains(entry.seq())) {
        node.mode.defer();
      }
      if (!room) {
        return false;
      }
      return mine
          ? writer.mergeKept(entry, received.link())
          : writer.merge(entry, Optional.of(received.link()));
    }

    @Override
    public Void want(Message.Want want) {
      if (frame.sender().isEmpty()) {
        node.rejections.count("want without sender");
      } else if (!mine && news(want.stamp())) {
        link.want(frame.sender().get(), want, live, node.now.monoMillis());
      }
      return null;
    }

    @Override
    public Void ranges(Message.Ranges ranges) {
      if (frame.sender().isEmpty()) {
        node.rejections.count("ranges without sender");
      } else if (!mine && news(ranges.stamp())) {
        link.ranges(frame.sender().get(), ranges, live, node.now.monoMillis());
      }
      return null;
    }

    @Override
    public Void frag(Message.Frag frag) {
      link.fragment(frag, node.now.monoMillis()).ifPresent(whole -> assembled(frag, whole));
      return null;
    }

    /** Whether a request arrived for the first time. */
    private boolean news(Message.Stamp stamp) {
      return link.isNewRequest(frame.sender().orElseThrow(), stamp);
    }

    private void assembled(Message.Frag last, Bytes whole) {
      Decoded<Entry> decoded = node.parts.entryCodec().decode(whole);
      if (decoded instanceof Decoded.Accepted<Entry> entry
          && entry.value().id().bytes().startsWith(last.id())) {
        take(List.of(entry.value()));
      } else {
        node.rejections.count("pieces that make no such entry");
      }
    }
  }
}
