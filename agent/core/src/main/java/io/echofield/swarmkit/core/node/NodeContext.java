package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.Proofs;
import io.echofield.swarmkit.core.ledger.RosterBook;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import io.echofield.swarmkit.core.time.HybridClock;
import io.echofield.swarmkit.core.time.HybridTime;

/**
 * What most parts of a node share: the ledger, the peers, the sync engine, and the event at hand
 * with its outcome. Knows none of the parts that use it. One thread.
 */
final class NodeContext {
  // fixed
  final NodeParts parts;
  final NodeSettings settings;
  final Author self;
  final RosterBook roster;
  final Ledger ledger;
  final Proofs proofs;
  final HybridClock clock;
  final OwnLog own;
  final IncarnationDetector incarnations;
  final SyncEngine engine;
  final HealthBoard board;
  final Rejections rejections = new Rejections();
  final StoreMode mode = new StoreMode();
  final OutcomeBuilder out = new OutcomeBuilder();

  /** The time of the event at hand. */
  Now now = new Now(0, 0);

  /** {@code host} is not called before this returns. */
  NodeContext(
      NodeSettings settings,
      NodeParts parts,
      Restored restored,
      ContinuityFound found,
      SyncHost host) {
    this.parts = parts;
    this.settings = settings;
    self = parts.signer().author();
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
    proofs = new Proofs(parts.hash(), ledger, roster, parts.verifier(), parts.signer());
    clock = new HybridClock(new HybridTime(restored.counter(Write.Counter.Name.HYBRID_TIME)));
    own = new OwnLog(parts, ledger, proofs, clock, restored);
    incarnations = new IncarnationDetector(own, ledger, restored, found.enteredWallMillis());
    long session =
        Math.min(ContinuityCheck.sessionFloor(restored, found) + 1, SyncEngine.SESSION_MAX);
    out.counter(Write.Counter.Name.SESSION, session);
    engine =
        new SyncEngine(
            self,
            parts.hash(),
            ledger,
            parts.frameCodec(),
            parts.random(),
            settings.sync(),
            host,
            restored.cursors(),
            session);
    board = new HealthBoard(settings.healthMaxAgeMillis(), settings.sync().beaconMillis());
    board.restore(restored.peers());
  }
}
