package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.Proofs;
import io.echofield.swarmkit.core.ledger.RosterBook;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import io.echofield.swarmkit.core.time.HybridClock;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Optional;

/**
 * Builds the parts of a node and connects them. Also holds what several of them need: the time of
 * the event at hand, and whether the node is shutting down. One thread.
 */
final class NodeCore {
  private static final long NEVER = Long.MAX_VALUE;

  // fixed
  final NodeParts parts;
  final NodeSettings settings;
  final RosterBook roster;
  final Ledger ledger;
  final OwnLog own;
  final SyncEngine engine;
  final CardMonitor card;
  final HealthBoard board;
  final IncarnationDetector incarnations;
  final LedgerWriter writer;
  final ContinuityMonitor continuity;
  final RepairRecorder repairs;
  final HealthReporter reporter;
  final PeerTracker peers;
  final RadioGateway gateway;
  final FarNodeMonitor far;
  final FeedSummary feeds;
  final MessageHandler messages;
  final CommandHandler commands;
  final Rejections rejections = new Rejections();
  final StoreMode mode = new StoreMode();
  final OutcomeBuilder out = new OutcomeBuilder();

  // while the process runs
  Now now = new Now(0, 0);
  long startedMono = NEVER;
  boolean leaving;
  private boolean continued;

  NodeCore(NodeSettings settings, NodeParts parts, Restored restored, ContinuityFound found) {
    this.parts = parts;
    this.settings = settings;
    roster = new RosterBook(parts.hash(), parts.verifier(), parts.authorityKey(), parts.signer());
    restored.peers().forEach(peer -> roster.learn(peer.publicKey()));
    restored.logs().forEach(log -> log.signature().ifPresent(sig -> roster.learn(sig.publicKey())));
    ledger =
        new Ledger(
            parts.hash(),
            roster,
            parts.reader(),
            restored.logs(),
            restored.live(),
            restored.arrivals());
    Proofs proofs = new Proofs(parts.hash(), ledger, roster, parts.verifier(), parts.signer());
    HybridClock clock =
        new HybridClock(new HybridTime(restored.counter(Write.Counter.Name.HYBRID_TIME)));
    own =
        new OwnLog(
            parts.signer(),
            parts.entryCodec(),
            parts.hash(),
            ledger,
            proofs,
            clock,
            parts.random(),
            restored);
    long session =
        Math.min(ContinuityMonitor.sessionFloor(restored, found) + 1, SyncEngine.SESSION_MAX);
    engine =
        new SyncEngine(
            own.author(),
            parts.hash(),
            ledger,
            parts.frameCodec(),
            parts.random(),
            settings.sync(),
            new SyncSender(this),
            restored.cursors(),
            session);
    settings.links().forEach(engine::configure);
    card = new CardMonitor(settings.card(), parts.card(), engine);
    board = new HealthBoard(settings.healthMaxAgeMillis(), settings.sync().beaconMillis());
    board.restore(restored.peers());
    out.counter(Write.Counter.Name.SESSION, session);
    repairs = new RepairRecorder(own.author(), settings, parts, ledger, board, out, restored);
    incarnations = new IncarnationDetector(own, ledger, restored, found.enteredWallMillis());
    writer =
        new LedgerWriter(
            parts,
            roster,
            ledger,
            proofs,
            clock,
            own,
            engine,
            incarnations,
            out,
            settings,
            board,
            repairs,
            restored);
    continuity =
        new ContinuityMonitor(own, incarnations, engine, out, parts.random(), restored, found);
    reporter =
        new HealthReporter(settings, ledger, writer, mode, board, engine, clock, repairs, out);
    gateway = new RadioGateway(own.author(), settings, board, engine, this::nameOf, out);
    peers =
        new PeerTracker(
            board,
            roster,
            own.author(),
            ledger::hasLogOf,
            gateway::isRadio,
            engine::deafMillis,
            out);
    feeds = new FeedSummary(settings, board, engine);
    far = new FarNodeMonitor(settings, board, engine, feeds);
    peers.dropRemoved();
    messages =
        new MessageHandler(
            parts,
            roster,
            ledger,
            writer,
            mode,
            peers,
            this::reported,
            this::agreed,
            gateway,
            far,
            feeds,
            engine,
            incarnations,
            rejections,
            out);
    commands =
        new CommandHandler(
            own.author(),
            ledger,
            writer,
            mode,
            peer -> peers.forget(peer, now),
            this::nameOf,
            () -> reporter.checkSoon(now),
            this::leave);
  }

  /** Decides whether this node may continue its log. Before anything is written. */
  void checkContinuity() {
    if (mode.writable() && !continued) {
      continued = true;
      continuity.begin(writer, now);
    } else if (mode.writable()) {
      writer.checkContinuity();
    }
  }

  /** Notes that a peer holds the same task states now, whatever it reported last. */
  private void agreed(Author author) {
    reporter.current(now).ifPresent(own -> board.agreed(author, own));
  }

  /** Takes a health report that a peer sent just now. */
  private void reported(Author author, HealthReport report) {
    repairs.guard().heard(author, report, now);
    reporter.clocks().heard(author, report, now);
  }

  /** Shuts the node down: signs its last entries and sends a shutdown notice on every link. */
  private void leave() {
    leaving = true;
    if (mode.writable()) {
      writer.runner().leave(now);
      writer.sign();
      continuity.leave();
    }
    reporter.publish(Optional.empty(), true, now.monoMillis());
    engine.sendShutdownNotice(now.monoMillis());
  }

  /** See {@link SwarmNode#nameOf}. */
  String nameOf(Author author) {
    if (author.equals(own.author())) {
      return settings.node().text();
    }
    return roster
        .member(author)
        .or(() -> roster.formerMember(author))
        .map(member -> member.name().text())
        .or(() -> board.peer(author).map(Peer::name).filter(name -> !name.isEmpty()))
        .or(() -> writer.makerName(author))
        .orElse(author.toString());
  }

  /** Returns how long this process had run at its latest event, in seconds. */
  long uptimeSeconds() {
    return startedMono == NEVER ? 0 : Math.max(0, now.monoMillis() - startedMono) / 1_000;
  }
}
