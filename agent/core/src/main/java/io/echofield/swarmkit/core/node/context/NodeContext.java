package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.Proofs;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.OutcomeBuilder;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import io.echofield.swarmkit.core.time.HybridClock;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Optional;
import java.util.SortedMap;

/**
 * State shared by the components of a node: the ledger, the peers, the sync engine, and the current
 * event's time and outcome. Does not depend on those components. Not thread-safe.
 */
public final class NodeContext {
  // Set at construction.
  public final NodeParts parts;
  public final NodeSettings settings;
  public final Author self;
  public final RosterState roster;
  public final Ledger ledger;
  public final Proofs proofs;
  public final HybridClock clock;
  public final OwnLog ownLog;
  public final IncarnationDetector incarnations;
  public final SyncEngine engine;
  public final HealthBoard board;
  public final Optional<SortedMap<LogId, Long>> headsAtLoss;
  public final Rejections rejections = new Rejections();
  public final StoreMode storeMode = new StoreMode();
  public final ResourceLimits limits = new ResourceLimits();
  public final OutcomeBuilder out = new OutcomeBuilder();

  /** The time of the current event. */
  public Now now = new Now(0, 0);

  /** Creates the context from the restored state. Does not call {@code host}. */
  public NodeContext(
      NodeSettings settings,
      NodeParts parts,
      Restored restored,
      ContinuityFound storedContinuity,
      SyncHost host) {
    this.parts = parts;
    this.settings = settings;
    self = parts.signer().author();
    headsAtLoss = restored.headsAtLoss();
    roster = new RosterState(parts.hash(), parts.verifier(), parts.authorityKey(), parts.signer());
    restored.peers().forEach(peer -> roster.learnKey(peer.publicKey()));
    restored
        .logs()
        .forEach(log -> log.signature().ifPresent(sig -> roster.learnKey(sig.publicKey())));
    ledger =
        new Ledger(
            parts.hash(),
            roster,
            parts.reader(),
            restored.logs(),
            restored.live(),
            restored.arrivals(),
            restored.floor().floor());
    proofs = new Proofs(parts.hash(), ledger, roster, parts.verifier(), parts.signer());
    clock = new HybridClock(new HybridTime(restored.counter(Write.Counter.Name.HYBRID_TIME)));
    ownLog = new OwnLog(parts, ledger, proofs, clock, restored);
    incarnations =
        new IncarnationDetector(ownLog, ledger, restored, storedContinuity.enteredWallMillis());
    long session =
        Math.min(
            ContinuityCheck.sessionFloor(self, restored, storedContinuity) + 1,
            SyncEngine.SESSION_MAX);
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
