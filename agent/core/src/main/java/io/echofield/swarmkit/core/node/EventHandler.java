package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.FrameCodec;
import java.util.List;
import java.util.Optional;

/** Passes each event to the parts of the node that it concerns. Not thread-safe. */
final class EventHandler {
  private final NodeCore core;
  private final NodeContext node;

  EventHandler(NodeCore core, NodeContext node) {
    this.core = core;
    this.node = node;
  }

  void handle(Event event) {
    long mono = node.now.monoMillis();
    switch (event) {
      case Event.Tick _ -> tick();
      case Event.LinkUp up -> linkUp(up);
      case Event.LinkDown down -> linkDown(down);
      case Event.LinkAdded added -> linkAdded(added);
      case Event.LinkRemoved removed -> linkRemoved(removed);
      case Event.LinkRefused(_, var link) -> node.engine.onRefused(link, mono);
      case Event.LinkSlowed(_, var link, var factor) -> node.engine.setIntervalFactor(link, factor);
      case Event.LinkPaced(_, var link, var limits) -> node.engine.updateLimits(link, limits, mono);
      case Event.RelayedMembersChanged(_, var members) ->
          core.relayedNodes.setAlwaysRelayed(members, node.now);
      case Event.FrameReceived received -> frame(received);
      case Event.PeerVanished vanished -> peerVanished(vanished);
      case Event.PeerReturned returned -> peerReturned(returned);
      case Event.HealthDocumentReceived received -> healthDocumentReceived(received);
      case Event.CheckFinished checked ->
          core.reporter.onCheckFinished(checked, core.uptimeSeconds());
      case Event.ActionFinished finished -> actionFinished(finished);
      case Event.StoreReadOnly _ -> storeReadOnly();
      case Event.StoreWritable _ -> storeWritable();
      case Event.UsageMeasured measured -> usageMeasured(measured);
      case Event.CommandReceived(_, var id, var command) ->
          node.out.reply(new Reply(id, core.commands.execute(command)));
    }
  }

  private void tick() {
    core.writer.runner().onTick(node.now);
    if (node.storeMode.writable() && node.ledger.mayWrite(node.self)) {
      core.writer.runner().runningActions().recordDuplicateRuns(core.writer);
    }
    core.profile.pollIfDue(node.now);
  }

  private void linkUp(Event.LinkUp linkUp) {
    node.engine.linkUp(linkUp.link(), linkUp.limits(), node.now.monoMillis());
    core.gateway.linkUp(linkUp.link(), linkUp.limits(), node.now.monoMillis());
    core.relayedNodes.linkUp(linkUp.link(), linkUp.limits());
    core.feeds.linkUp(linkUp.link(), linkUp.limits(), node.now.monoMillis());
    core.reporter.linkUp(linkUp.link(), node.now.monoMillis());
  }

  private void linkDown(Event.LinkDown linkDown) {
    long mono = node.now.monoMillis();
    List<Author> peers = node.engine.reachability().reachablePeers(linkDown.link(), mono);
    node.engine.linkDown(linkDown.link());
    if (peers.stream().anyMatch(peer -> !node.engine.reachability().isReachable(peer, mono))
        && !core.gateway.isRadio(linkDown.link())) {
      core.writer.runner().claims().backlog().onLinkBroken(linkDown.link());
    }
    core.gateway.linkDown(linkDown.link(), linkDown.broken());
    core.reporter.linkDown(linkDown.link());
    core.relayedNodes.linkDown(linkDown.link());
    core.feeds.linkDown(linkDown.link());
    core.peers.onLinkDown(linkDown.link());
    node.engine.announcements().scheduleBeacon(node.now.monoMillis());
    if (linkDown.broken()) {
      suspectUnreachablePeers();
    }
  }

  private void linkAdded(Event.LinkAdded linkAdded) {
    node.engine.markInUse(linkAdded.link());
    if (linkAdded.fallback()) {
      node.engine.addFallbackLink(linkAdded.link());
    }
  }

  private void linkRemoved(Event.LinkRemoved linkRemoved) {
    node.engine.remove(linkRemoved.link());
    core.relayedNodes.linkRemoved(linkRemoved.link());
    core.gateway.linkRemoved(linkRemoved.link());
    core.reporter.linkDown(linkRemoved.link());
    core.peers.onLinkDown(linkRemoved.link());
    suspectUnreachablePeers();
  }

  private void frame(Event.FrameReceived received) {
    node.rejections.setTime(node.now.wallMillis());
    node.engine.configure(received.link());
    switch (node.parts.frameCodec().decode(received.bytes())) {
      case Decoded.Accepted(var frame) -> {
        frame.sender().ifPresent(node.rejections::clearSender);
        node.engine
            .receiver(received.link())
            .onFrame(received.bytes().size(), node.now.monoMillis());
        core.messages.process(received, frame);
      }
      case Decoded.Rejected(var reason) -> recordRejection(received.bytes(), reason);
    }
  }

  /**
   * Counts a rejected frame. For key mismatches also records the sender, so that operators can see
   * which node is affected and when it recovers.
   */
  private void recordRejection(Bytes frame, String reason) {
    node.rejections.count(reason);
    if (reason.equals(FrameCodec.OPEN_SWARM)
        || reason.equals(FrameCodec.EARLIER_KEY)
        || reason.equals(FrameCodec.NOT_ENCRYPTED)
        || reason.equals(FrameCodec.WRONG_MAC)) {
      node.parts
          .frameCodec()
          .claimedSender(frame)
          .ifPresent(author -> node.rejections.recordSender(author, reason));
    }
  }

  private void peerVanished(Event.PeerVanished vanished) {
    if (core.peers.onVanished(vanished)) {
      announcePresence();
    }
  }

  private void peerReturned(Event.PeerReturned returned) {
    if (core.peers.onReturned(returned)) {
      announcePresence();
    }
  }

  private void announcePresence() {
    node.engine.announcements().scheduleStatus(node.now.monoMillis());
    core.relayedNodes.onChanged(node.now);
  }

  private void healthDocumentReceived(Event.HealthDocumentReceived shown) {
    if (shown.node().equals(node.settings.node())) {
      core.reporter.onOwnDocument(shown);
    } else {
      core.gateway.onDocument(shown);
    }
  }

  private void actionFinished(Event.ActionFinished remedied) {
    Optional<RunningActions.Run> run =
        node.storeMode.writable()
            ? core.writer.runner().onJobFinished(remedied.task(), remedied.gen(), remedied.term())
            : Optional.empty();
    Optional<TaskKey> task = run.flatMap(RunningActions.Run::task);
    if (task.isEmpty()) {
      return;
    }
    if (core.repairs.onActionFinished(remedied, core.writer)) {
      core.reporter.checkSoon(node.now);
      return;
    }
    core.writer.writeEnd(
        task.get(), remedied.gen(), run.orElseThrow().term(), remedied.done(), remedied.text());
    core.writer
        .runner()
        .runningActions()
        .endDuplicateRun(run.get(), remedied.done(), remedied.text(), core.writer);
  }

  private void storeReadOnly() {
    node.engine.setCanStore(node.storeMode.writable(), node.now.monoMillis());
    core.writer.runner().waitingTasks().recheckAll();
    reportStoreHealth();
  }

  private void storeWritable() {
    node.storeMode.set(Optional.empty());
    core.checkContinuity();
    // Force a write, because only a write can show whether the store works again.
    node.out.counter(Write.Counter.Name.SESSION, node.engine.session());
    requestSkippedEntries();
    core.writer.runner().waitingTasks().recheckAll();
    reportStoreHealth();
  }

  private void usageMeasured(Event.UsageMeasured measured) {
    boolean wasSelecting = core.writer.fullDisk().isSelecting();
    if (node.limits.set(measured.usage())) {
      node.engine.setRequestsEnabled(!node.limits.isFull(Resource.HEAP), node.now.monoMillis());
      if (wasSelecting && !core.writer.fullDisk().isSelecting()) {
        requestSkippedEntries();
      }
      core.writer.runner().waitingTasks().recheckAll();
      reportStoreHealth();
    }
  }

  private void requestSkippedEntries() {
    core.writer.fullDisk().forgetSkipped();
    // The engine compares with its peers whenever it becomes able to store.
    node.engine.setCanStore(false, node.now.monoMillis());
    node.engine.setCanStore(node.storeMode.writable(), node.now.monoMillis());
  }

  private void reportStoreHealth() {
    if (!core.shuttingDown) {
      core.reporter.report(core.uptimeSeconds(), node.now);
    }
  }

  /** Marks as suspect the peers that were reachable only over a lost link. */
  private void suspectUnreachablePeers() {
    long mono = node.now.monoMillis();
    node.board.onLinkDown(
        author -> node.engine.reachability().isReachable(author, mono), node.now.wallMillis());
    core.relayedNodes.onChanged(node.now);
  }
}
