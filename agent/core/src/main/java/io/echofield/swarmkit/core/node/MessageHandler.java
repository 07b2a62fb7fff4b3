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
import io.echofield.swarmkit.core.sync.Message.Beacon.FeedRole;
import io.echofield.swarmkit.core.sync.engine.ClaimLink;
import io.echofield.swarmkit.core.sync.engine.LinkReceiver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Handles messages from peers, and this node's own retained messages when a transport delivers them
 * back.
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
  private final RelayedNodeMonitor relayedNodes;
  private final FeedSummary feeds;

  /** The unprocessed slices of the latest frame. If the process exits, peers resend them. */
  private final Deque<Runnable> remainingSlices = new ArrayDeque<>();

  MessageHandler(
      NodeContext node,
      LedgerWriter writer,
      PeerTracker peers,
      HealthReporter reporter,
      HealthGateway gateway,
      RelayedNodeMonitor relayedNodes,
      FeedSummary feeds) {
    this.node = node;
    this.writer = writer;
    this.peers = peers;
    this.reporter = reporter;
    this.gateway = gateway;
    this.relayedNodes = relayedNodes;
    this.feeds = feeds;
  }

  boolean hasRemainingSlices() {
    return !remainingSlices.isEmpty();
  }

  /** Processes the next slice of the latest frame. Returns whether there was one. */
  boolean processNextSlice() {
    boolean any = hasRemainingSlices();
    if (any) {
      remainingSlices.removeFirst().run();
    }
    return any;
  }

  void process(Event.FrameReceived event, Frame frame) {
    while (processNextSlice()) {
      // Finish the previous frame first, to keep frames in order.
    }
    if (event.channel() == Channel.FEED) {
      long pauseMillis =
          frame.message() instanceof Message.Beacon beacon
              ? beacon.linkUsage().nextBeaconSeconds() * 1_000L
              : 0;
      node.engine
          .receiver(event.link())
          .onFeedMessage(pauseMillis, node.now.monoMillis())
          .forEach(peers::onFeedEnded);
      peers.onFeedMessage();
    }
    new ReceivedFrame(event, frame).handle();
  }

  /** Handles the message of one received frame. */
  private final class ReceivedFrame {
    private final Event.FrameReceived event;
    private final Frame frame;
    private final LinkReceiver link;
    private final boolean live;
    private final boolean isFromSelf;

    ReceivedFrame(Event.FrameReceived event, Frame frame) {
      this.event = event;
      this.frame = frame;
      this.link = node.engine.receiver(event.link());
      this.live = !event.retained();
      this.isFromSelf = frame.sender().filter(node.self::equals).isPresent();
    }

    void handle() {
      switch (frame.message()) {
        case Message.Beacon beacon -> beacon(beacon);
        case Message.Heads heads -> heads(heads);
        case Message.Head head -> head(head);
        case Message.HeadSigMessage(var signature) -> mergeSignature(signature);
        case Message.Delta(var entries) -> process(entries);
        case Message.Entries(var entries) -> process(entries);
        case Message.Want want -> want(want);
        case Message.Ranges ranges -> ranges(ranges);
        case Message.Frag frag -> frag(frag);
      }
    }

    private void beacon(Message.Beacon beacon) {
      if (frame.sender().isEmpty()) {
        node.rejections.count("beacon without sender");
      } else if (isFromSelf) {
        onOwnBeacon(beacon);
      } else {
        writer.learnPublicKey(beacon.publicKey());
        Author sender = frame.sender().get();
        boolean goodbye = beacon.goodbye() && isSignedBy(sender);
        boolean readerReturned = beacon.linkUsage().feedRole().readsFeed() && isMissing(sender);
        boolean newer =
            peers.onBeacon(
                sender,
                beacon,
                goodbye,
                trustedProfile(sender, beacon),
                () -> isSignedBy(sender),
                event);
        boolean viaFeed = event.channel() == Channel.FEED;
        if (viaFeed
            ? beacon.linkUsage().feedRole() == FeedRole.NONE
            : node.engine.reachability().readsFeed(event.link())) {
          // This beacon either ends the sender's feed or was sent before the feed started.
          peers.onFeedEnded(sender);
        }
        if (viaFeed && goodbye) {
          link.onFeedEnded(node.now.monoMillis());
        }
        if (newer && live) {
          onLiveBeacon(sender, beacon);
        } else if (newer && node.engine.reachability().isMetered(event.link())) {
          // This node was not subscribed when the beacon was sent.
          beacon.health().ifPresent(report -> reporter.onPeerReport(sender, report, 0));
        }
        if (!live) {
          writer.runner().claims().distances().onRetainedBeacon(claimLink(), sender, beacon);
        }
        // A feed reader that was cut off has missed reports, even if its own link stayed up.
        if ((beacon.linkUsage().feedRole() == FeedRole.BEGINS || (readerReturned && newer))
            && live) {
          feeds.resendAll(event.link());
        }
        if (newer && live) {
          feeds.onBeacon(event.link(), sender, beacon.linkUsage().feedRole());
        }
        if (!gateway.isRadio(event.link())) {
          reporter.onBeacon(sender, beacon.health(), live);
        }
        gateway.onReport(sender);
        relayedNodes.onBeacon(event.link(), sender, beacon, live, node.now);
        beacon.relayedReports().forEach(other -> onRelayedReport(sender, beacon, other));
        boolean equal = link.onBeacon(sender, beacon, live, node.now.monoMillis());
        event.writer().ifPresent(name -> link.onWriterBeacon(name, beacon, node.now.monoMillis()));
        if (equal) {
          reporter.onLedgersEqual(sender);
          writer.runner().recheckSettlingClaims();
        }
      }
    }

    /**
     * Returns the beacon's profile if it is signed or already known. Operators rely on profiles and
     * open the address in them.
     */
    private Optional<NodeProfile> trustedProfile(Author sender, Message.Beacon beacon) {
      return beacon
          .profile()
          .filter(profile -> peers.hasProfile(sender, profile) || isSignedBy(sender));
    }

    /** Handles a member's report on a node that may not be reachable here. */
    private void onRelayedReport(
        Author member, Message.Beacon beacon, Message.Beacon.RelayedReport other) {
      boolean echo =
          event.channel() == Channel.FEED
              && writer.runner().claims().distances().mayBeEcho(event.link(), other);
      if (!other.author().equals(node.self) && !echo) {
        boolean goodbye = other.goodbye() && isSignedBy(member);
        // A feed only echoes the reports that this node relays itself, and would keep them fresh
        // for ever.
        boolean viaFeed =
            event.channel() == Channel.FEED && !relayedNodes.alwaysRelays(other.author());
        peers.onRelayedReport(member, beacon, other, goodbye, event.retained(), viaFeed);
        gateway.onReport(other.author());
        relayedNodes.onRelayedReport(event.link(), other, node.now);
        writer.runner().claims().distances().onRelayedReport(claimLink(), member, beacon, other);
        if (viaFeed) {
          other
              .health()
              .ifPresent(
                  report -> reporter.onPeerReport(other.author(), report, other.ageSeconds()));
        }
      }
    }

    private boolean isMissing(Author peer) {
      return node.board
          .view(peer, node.now.wallMillis())
          .filter(view -> !view.state().isReachable())
          .isPresent();
    }

    /** Handles a live beacon and renews the leases that it lists. */
    private void onLiveBeacon(Author sender, Message.Beacon beacon) {
      writer.runner().claims().onBeacon(claimLink(), sender, beacon);
      beacon.health().ifPresent(report -> reporter.onPeerReport(sender, report, 0));
      if (!beacon.leases().isEmpty() && isSignedBy(sender)) {
        writer.runner().claims().onLeasesRenewed(sender, beacon.leases(), node.now);
      }
    }

    private ClaimLink claimLink() {
      return node.engine.claimLink(event.link()).orElseThrow();
    }

    private void onOwnBeacon(Message.Beacon beacon) {
      Message.Stamp stamp = beacon.stamp();
      boolean wasDuplicate = node.incarnations.hasDuplicate(node.now);
      boolean otherIncarnation =
          node.incarnations.isFromOtherProcess(stamp, node.engine.stamp(), event.bytes())
              && isSignedBy(node.self);
      if (otherIncarnation && beacon.goodbye()) {
        node.incarnations.onForeignShutdown(node.now);
        node.engine.onOtherProcessShutdown();
      } else if (otherIncarnation) {
        node.incarnations.onForeignBeacon(stamp.session() >= node.engine.session(), node.now);
      }
      if (wasDuplicate != node.incarnations.hasDuplicate(node.now)) {
        reporter.checkSoon(node.now);
      }
      onOwnMessage(stamp, Channel.BEACON, otherIncarnation);
    }

    private void onOwnMessage(Message.Stamp stamp, Channel channel, boolean otherIncarnation) {
      node.engine.onOwnMessage(
          event.link(), channel, stamp, otherIncarnation, node.now.monoMillis());
    }

    private boolean isSignedBy(Author sender) {
      return !frame.signature().isEmpty()
          && node.roster
              .publicKey(sender)
              .filter(
                  key -> node.parts.verifier().verify(key, frame.signedPart(), frame.signature()))
              .isPresent();
    }

    private void heads(Message.Heads heads) {
      if (frame.sender().isEmpty()) {
        node.rejections.count("heads without sender");
      } else if (isFromSelf && event.channel() == Channel.HEAD) {
        onOwnMessage(heads.stamp(), Channel.HEAD, false);
      } else if (!isFromSelf) {
        link.onHeads(frame.sender().get(), heads, live, node.now.monoMillis());
        if (live && event.channel() == Channel.SYNC) {
          link.onLiveHeads(node.now.monoMillis());
        }
      }
    }

    private void head(Message.Head head) {
      head.signatures().forEach(this::mergeSignature);
      heads(head.heads());
      event.writer().ifPresent(name -> onWriterHead(name, head.heads()));
      if (!isFromSelf && frame.sender().isPresent()) {
        link.onHead(frame.sender().get(), head.heads(), live);
        writer.runner().recheckSettlingClaims();
      }
    }

    private void onWriterHead(NodeId name, Message.Heads heads) {
      if (!live && name.equals(node.settings.node())) {
        link.onOwnHead(name, heads, node.now.monoMillis());
      } else if (!isFromSelf && frame.sender().isPresent()) {
        link.onWriterHead(name, frame.sender().get(), heads, live, node.now.monoMillis());
      }
    }

    private void mergeSignature(HeadSig sig) {
      if (node.storeMode.writable()) {
        writer.mergeSignature(sig, Optional.of(event.link()));
      } else if (node.ledger.log(sig.log()).isOlderThan(sig)) {
        node.storeMode.defer();
      }
      link.onSignature(sig.log(), sig.seq());
    }

    private void process(List<Entry> entries) {
      if (node.storeMode.readOnly().isEmpty() && node.limits.full().isEmpty()) {
        node.ledger.preverify(entries);
      }
      for (int from = SLICE_ENTRIES; from < entries.size(); from += SLICE_ENTRIES) {
        List<Entry> slice = entries.subList(from, Math.min(entries.size(), from + SLICE_ENTRIES));
        remainingSlices.addLast(() -> processSlice(slice));
      }
      processSlice(entries.subList(0, Math.min(entries.size(), SLICE_ENTRIES)));
    }

    private void processSlice(List<Entry> entries) {
      boolean anyNew = false;
      for (Entry entry : entries) {
        anyNew |= process(entry);
      }
      link.onEntries(entries, anyNew, live, node.now.monoMillis());
      if (anyNew) {
        // A HEAD message may arrive before the entries that it lists.
        writer.runner().recheckSettlingClaims();
      }
    }

    private boolean process(Entry entry) {
      boolean canStore = node.storeMode.writable() && !node.out.isFull();
      if (!canStore && !node.ledger.log(entry.log()).held().contains(entry.seq())) {
        node.storeMode.defer();
      }
      if (!canStore) {
        return false;
      }
      return isFromSelf
          ? writer.mergeRetained(entry, event.link())
          : writer.merge(entry, Optional.of(event.link()));
    }

    private void want(Message.Want want) {
      if (frame.sender().isEmpty()) {
        node.rejections.count("want without sender");
      } else if (!isFromSelf && isNewRequest(want.stamp())) {
        link.onWant(frame.sender().get(), want, live, node.now.monoMillis());
      }
    }

    private void ranges(Message.Ranges ranges) {
      if (frame.sender().isEmpty()) {
        node.rejections.count("ranges without sender");
      } else if (!isFromSelf && isNewRequest(ranges.stamp())) {
        link.onRanges(frame.sender().get(), ranges, live, node.now.monoMillis());
      }
    }

    private void frag(Message.Frag frag) {
      link.onFragment(frag, node.now.monoMillis())
          .ifPresent(entryBytes -> onReassembled(frag, entryBytes));
    }

    /** Whether a request arrived for the first time. */
    private boolean isNewRequest(Message.Stamp stamp) {
      return link.isNewRequest(frame.sender().orElseThrow(), stamp);
    }

    private void onReassembled(Message.Frag last, Bytes entryBytes) {
      Decoded<Entry> decoded = node.parts.entryCodec().decode(entryBytes);
      if (decoded instanceof Decoded.Accepted<Entry> entry
          && entry.value().id().bytes().startsWith(last.id())) {
        process(List.of(entry.value()));
      } else {
        node.rejections.count("pieces that make no such entry");
      }
    }
  }
}
