package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.peer.FeedSummary;
import io.echofield.swarmkit.core.node.peer.HealthGateway;
import io.echofield.swarmkit.core.node.peer.PeerTracker;
import io.echofield.swarmkit.core.node.peer.ProfileMonitor;
import io.echofield.swarmkit.core.node.peer.RelayedNodeMonitor;
import java.util.Optional;

/** Builds the parts of a node, connects them, and shuts them down. Not thread-safe. */
final class NodeCore {
  private static final long NEVER = Long.MAX_VALUE;

  // Set at construction.
  final NodeContext node;
  final ProfileMonitor profile;
  final LedgerWriter writer;
  final ContinuityMonitor continuity;
  final FloorFollower floors;
  final RepairRecorder repairs;
  final HealthReporter reporter;
  final PeerTracker peers;
  final HealthGateway gateway;
  final RelayedNodeMonitor relayedNodes;
  final FeedSummary feeds;
  final MessageHandler messages;
  final CommandHandler commands;

  // In-memory state.
  long startedMono = NEVER;
  boolean shuttingDown;
  boolean isPlannedShutdown;
  private boolean continuityChecked;

  NodeCore(
      NodeSettings settings, NodeParts parts, Restored restored, ContinuityFound storedContinuity) {
    node = new NodeContext(settings, parts, restored, storedContinuity, new SyncSender(this));
    settings.links().forEach(node.engine::configure);
    profile = new ProfileMonitor(settings.profile(), parts.profile(), node.engine);
    repairs = new RepairRecorder(node, restored.healing());
    writer = new LedgerWriter(node, repairs, restored);
    floors = new FloorFollower(node, writer, restored.floor());
    continuity = new ContinuityMonitor(node, restored, storedContinuity);
    reporter = new HealthReporter(node, writer, repairs);
    gateway = new HealthGateway(node);
    peers = new PeerTracker(node, gateway::isRadio);
    feeds = new FeedSummary(settings, node.board, node.engine);
    relayedNodes =
        new RelayedNodeMonitor(
            settings,
            node.board,
            node.engine,
            feeds,
            writer.runner().claims().distances()::mayBeBehindRadio);
    peers.dropRemoved();
    messages = new MessageHandler(node, writer, peers, reporter, gateway, relayedNodes, feeds);
    commands =
        new CommandHandler(
            node, writer, peers, reporter, this::passOnReport, this::nameOf, this::shutDown);
  }

  private void passOnReport(Author station) {
    gateway.onReport(station);
    relayedNodes.onCarriedReport(station, node.now);
  }

  /** Decides whether this node may continue its log. Call before anything is written. */
  void checkContinuity() {
    if (node.storeMode.writable() && !continuityChecked) {
      continuityChecked = true;
      continuity.begin(writer, node.now);
    } else if (node.storeMode.writable()) {
      writer.checkContinuity();
    }
  }

  /** Shuts the node down: signs its last entries and sends a shutdown notice on every link. */
  private void shutDown(Command.Shutdown goodbye) {
    isPlannedShutdown = shuttingDown ? isPlannedShutdown : goodbye.planned();
    shuttingDown = true;
    if (node.storeMode.writable()) {
      writer.runner().releaseUnstartedClaims();
      writer.sign();
      continuity.onShutdown();
    }
    reporter.publish(Optional.empty(), node.now.monoMillis());
    node.engine.announcements().sendShutdownNotice(node.now.monoMillis());
  }

  /** See {@link SwarmNode#nameOf}. */
  String nameOf(Author author) {
    if (author.equals(node.self)) {
      return node.settings.node().text();
    }
    return node.roster
        .member(author)
        .or(() -> node.roster.formerMember(author))
        .map(member -> member.name().text())
        .or(() -> node.board.peer(author).map(Peer::name).filter(name -> !name.isEmpty()))
        .or(() -> writer.exporterName(author))
        .orElse(author.toString());
  }

  /** Returns how long this process had run at its latest event, in seconds. */
  long uptimeSeconds() {
    return startedMono == NEVER ? 0 : Math.max(0, node.now.monoMillis() - startedMono) / 1_000;
  }
}
