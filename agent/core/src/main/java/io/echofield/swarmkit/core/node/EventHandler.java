package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.FrameCodec;
import java.util.List;
import java.util.Optional;

/** Passes each event to the parts of the node that it concerns. Not thread-safe. */
final class EventHandler implements Event.Visitor {
  private final NodeCore core;
  private final NodeContext node;

  EventHandler(NodeCore core, NodeContext node) {
    this.core = core;
    this.node = node;
  }

  @Override
  public void tick(Event.Tick tick) {
    core.writer.runner().timePassed(node.now);
    if (node.mode.writable() && node.ledger.mayWrite(node.self)) {
      core.writer.runner().running().showSecondRuns(core.writer);
    }
    core.profile.timePassed(node.now);
  }

  @Override
  public void linkUp(Event.LinkUp linkUp) {
    node.engine.linkUp(linkUp.link(), linkUp.limits(), node.now.monoMillis());
    core.gateway.linkUp(linkUp.link(), linkUp.limits(), node.now.monoMillis());
    core.far.linkUp(linkUp.link(), linkUp.limits());
    core.feeds.linkUp(linkUp.link(), linkUp.limits(), node.now.monoMillis());
    core.reporter.linkUp(linkUp.link(), node.now.monoMillis());
  }

  @Override
  public void linkDown(Event.LinkDown linkDown) {
    long mono = node.now.monoMillis();
    List<Author> peers = node.engine.reach().heard(linkDown.link(), mono);
    node.engine.linkDown(linkDown.link());
    if (peers.stream().anyMatch(peer -> !node.engine.reach().hears(peer, mono))
        && !core.gateway.isRadio(linkDown.link())) {
      core.writer.runner().claims().backlog().cutOff(linkDown.link());
    }
    core.gateway.linkDown(linkDown.link(), linkDown.broken());
    core.reporter.linkDown(linkDown.link());
    core.far.linkDown(linkDown.link());
    core.feeds.linkDown(linkDown.link());
    node.engine.announce().beaconSoon(node.now.monoMillis());
    if (linkDown.broken()) {
      cutOff();
    }
  }

  @Override
  public void linkAdded(Event.LinkAdded linkAdded) {
    node.engine.added(linkAdded.link());
    if (linkAdded.spare()) {
      node.engine.standIn(linkAdded.link());
    }
  }

  @Override
  public void linkRemoved(Event.LinkRemoved linkRemoved) {
    node.engine.remove(linkRemoved.link());
    core.far.linkRemoved(linkRemoved.link());
    core.gateway.linkRemoved(linkRemoved.link());
    core.reporter.linkDown(linkRemoved.link());
    cutOff();
  }

  @Override
  public void carries(Event.Carries carries) {
    core.far.carry(carries.members(), node.now);
  }

  @Override
  public void linkRefused(Event.LinkRefused linkRefused) {
    node.engine.refused(linkRefused.link(), node.now.monoMillis());
  }

  @Override
  public void linkSlowed(Event.LinkSlowed slowed) {
    node.engine.slow(slowed.link(), slowed.times());
  }

  @Override
  public void linkPaced(Event.LinkPaced paced) {
    node.engine.paced(paced.link(), paced.limits(), node.now.monoMillis());
  }

  @Override
  public void frame(Event.FrameReceived received) {
    node.rejections.at(node.now.wallMillis());
    node.engine.configure(received.link());
    Decoded<Frame> decoded = node.parts.frameCodec().decode(received.bytes());
    if (decoded instanceof Decoded.Accepted<Frame> frame) {
      frame.value().sender().ifPresent(node.rejections::recovered);
      node.engine.on(received.link()).frame(received.bytes().size(), node.now.monoMillis());
      core.messages.take(received, frame.value());
    } else {
      refuse(received.bytes(), ((Decoded.Rejected<Frame>) decoded).reason());
    }
  }

  /**
   * Counts a rejected frame. For key mismatches also records the sender, so that operators can see
   * which node is affected and when it recovers.
   */
  private void refuse(Bytes frame, String reason) {
    node.rejections.count(reason);
    if (reason.equals(FrameCodec.OPEN_SWARM)
        || reason.equals(FrameCodec.EARLIER_KEY)
        || reason.equals(FrameCodec.NOT_ENCRYPTED)
        || reason.equals(FrameCodec.WRONG_MAC)) {
      node.parts
          .frameCodec()
          .claimedSender(frame)
          .ifPresent(author -> node.rejections.sentBy(author, reason));
    }
  }

  @Override
  public void vanished(Event.PeerVanished vanished) {
    if (node.board.hint(vanished.node().text(), vanished.session(), node.now.wallMillis())) {
      node.engine.announce().statusSoon(node.now.monoMillis());
      core.far.changed(node.now);
    }
  }

  @Override
  public void shown(Event.NodeShown shown) {
    if (shown.node().equals(node.settings.node())) {
      core.reporter.seen(shown);
    } else {
      core.gateway.seen(shown);
    }
  }

  @Override
  public void checked(Event.CheckFinished checked) {
    core.reporter.checked(checked, core.uptimeSeconds());
  }

  @Override
  public void remedied(Event.RemedyFinished remedied) {
    Optional<RunningActions.Run> run =
        node.mode.writable()
            ? core.writer.runner().ended(remedied.task(), remedied.gen(), remedied.term())
            : Optional.empty();
    Optional<TaskKey> task = run.flatMap(RunningActions.Run::task);
    if (task.isEmpty()) {
      return;
    }
    if (core.repairs.ended(remedied, core.writer)) {
      core.reporter.checkSoon(node.now);
      return;
    }
    core.writer.writeEnd(
        task.get(), remedied.gen(), run.orElseThrow().term(), remedied.done(), remedied.text());
    core.writer
        .runner()
        .running()
        .endSecond(run.get(), remedied.done(), remedied.text(), core.writer);
  }

  @Override
  public void storeReadOnly(Event.StoreReadOnly readOnly) {
    node.engine.storing(false, node.now.monoMillis());
    reportStore();
  }

  @Override
  public void storeWritable(Event.StoreWritable writable) {
    node.mode.set(Optional.empty());
    core.checkContinuity();
    // Only a write can show whether the store works, so there must be one even if none is due.
    node.out.counter(Write.Counter.Name.SESSION, node.engine.session());
    node.engine.storing(true, node.now.monoMillis());
    core.writer.runner().waiting().lookAgain();
    reportStore();
  }

  @Override
  public void measured(Event.UsageMeasured measured) {
    if (node.limits.set(measured.usage())) {
      node.engine.requesting(node.limits.full().isEmpty(), node.now.monoMillis());
      core.writer.runner().waiting().lookAgain();
      reportStore();
    }
  }

  private void reportStore() {
    if (!core.leaving) {
      core.reporter.report(core.uptimeSeconds(), node.now);
    }
  }

  @Override
  public void command(Event.CommandReceived received) {
    node.out.reply(new Reply(received.id(), received.command().accept(core.commands)));
  }

  /** Marks as suspect the peers that were reachable only over a lost link. */
  private void cutOff() {
    long mono = node.now.monoMillis();
    node.board.cutOff(author -> node.engine.reach().hears(author, mono), node.now.wallMillis());
    core.far.changed(node.now);
  }
}
