package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.node.claim.ClaimPlanner;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes and sends the messages of the sync engine, and fills in the node's part of beacons. */
final class SyncSender implements SyncHost {
  private final NodeCore core;

  /**
   * Creates an instance.
   *
   * @param core may still be under construction: it is used only when the engine sends something
   */
  SyncSender(NodeCore core) {
    this.core = core;
  }

  @Override
  public Message.Beacon beacon(
      LinkName link, Message.Stamp stamp, Digests digests, BeaconForm form, int leasesMax) {
    NodeContext node = core.node;
    boolean full = form.isFull() || form == BeaconForm.FEED;
    boolean open = node.roster.isOpen();
    Optional<HealthReport> health = form == BeaconForm.DIGEST ? Optional.empty() : health();
    return new Message.Beacon(
        stamp,
        digests,
        node.roster.version(),
        node.roster.pauseVersion(),
        node.settings.sync().liveOnly(),
        form == BeaconForm.DIGEST ? List.of() : leases(leasesMax),
        health.map(r -> form.isFull() ? r : r.shortened()),
        form != BeaconForm.DIGEST && (full || open) ? node.settings.node().text() : "",
        full && open ? node.parts.signer().publicKey() : Bytes.EMPTY,
        core.shuttingDown,
        full ? node.settings.version() : "",
        relayedReports(link, form).stream()
            .map(far -> far.withDistance(claims().distances().distanceTo(far.author())))
            .toList(),
        form == BeaconForm.WITH_PROFILE ? profile() : Optional.empty(),
        Message.Beacon.LinkUsage.NONE);
  }

  private Optional<NodeProfile> profile() {
    return core.profile
        .get()
        .map(own -> core.node.roster.isOpen() ? own.withMachine(own.machine().publicPart()) : own);
  }

  private List<Message.Beacon.RelayedReport> relayedReports(LinkName link, BeaconForm form) {
    if (form == BeaconForm.FEED) {
      return core.feeds.reports(link, core.node.now);
    }
    return form.isFull() ? core.relayedNodes.reports(link, core.node.now) : List.of();
  }

  @Override
  public boolean holdsLeases() {
    return core.writer.runner().leases().holdsAny(core.node.now);
  }

  @Override
  public List<Message.Beacon.Trait> traits(LinkName link) {
    List<Message.Beacon.Trait> traits =
        new ArrayList<>(claims().backlog().traits(core.node.engine.claimLink(link).orElseThrow()));
    if (core.node.ledger.floors().newestHead().isPresent()) {
      traits.add(Message.Beacon.Trait.FOLLOWS_FLOOR);
    }
    return traits;
  }

  private ClaimPlanner claims() {
    return core.writer.runner().claims();
  }

  @Override
  public boolean isPresumedAlive(Author peer) {
    return core.node.board.viewIfReachable(peer, core.node.now.wallMillis()).isPresent();
  }

  @Override
  public void listen(LinkName link, Listening listening) {
    if (listening == Listening.TAILS && !core.node.engine.reachability().readsAnyFeed()) {
      core.node.board.onFeedEnded();
    }
    core.node.out.send(new Send.OfListening(link, listening));
  }

  @Override
  public void readTails(LinkName link, List<TailFilter> filters) {
    core.node.out.send(new Send.OfTailFilters(link, filters));
  }

  private List<Message.Beacon.Lease> leases(int leasesMax) {
    boolean includeUnstarted = core.node.storeMode.readOnly().isEmpty() && !core.shuttingDown;
    return core.writer.runner().leases().renew(includeUnstarted, leasesMax, core.node.now);
  }

  private Optional<HealthReport> health() {
    Optional<HealthReport> current = core.reporter.currentReport(core.node.now);
    if (core.shuttingDown && !core.isPlannedShutdown && current.isEmpty()) {
      HealthReport blank = HealthReport.blank(HybridTime.ofWall(core.node.now.wallMillis()));
      current =
          Optional.of(core.node.settings.sync().confidential() ? blank.asConfidential() : blank);
    }
    return current.map(
        report -> core.shuttingDown ? report.asOffline(core.isPlannedShutdown) : report);
  }

  @Override
  public int send(LinkName link, Channel channel, int slot, Message message, boolean signed) {
    Optional<Signer> signer = signed ? Optional.of(core.node.parts.signer()) : Optional.empty();
    Bytes frame = core.node.parts.frameCodec().encode(message, signer);
    if (message instanceof Message.Beacon beacon) {
      core.node.incarnations.onBeaconSent(beacon.stamp(), frame);
    }
    core.node.out.send(new Send.OfFrame(link, channel, slot, frame));
    return frame.size();
  }

  @Override
  public boolean hasHealthReport() {
    return core.reporter.report().isPresent();
  }

  @Override
  public void saveSession(long session) {
    core.node.out.counter(Write.Counter.Name.SESSION, session);
  }

  @Override
  public void saveCursor(LinkName link, long arrival) {
    core.node.out.cursor(new Write.Cursor(link, arrival));
  }
}
