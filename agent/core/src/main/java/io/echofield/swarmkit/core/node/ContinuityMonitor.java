package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.node.context.ContinuityCheck;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.time.ClockStep;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Optional;

/**
 * Checks at startup whether this node may continue its log, and opens a new epoch if not.
 * Afterwards renews the continuity proof periodically and reports detected breaks.
 *
 * <p>The proof is a nonce in the store and in a record beside it. The store is committed before the
 * record is written. It therefore also keeps the previous nonce, so that a crash in between does
 * not look like a restored folder. Not thread-safe.
 */
public final class ContinuityMonitor {
  /**
   * Interval for renewing the nonce, so that an old copy of a running node's folder can be
   * detected.
   */
  static final long RENEW_MILLIS = 3_600_000;

  /** How long a continuity break is displayed, in wall-clock time. */
  public static final long NOTICE_MILLIS = 86_400_000;

  // Set at construction.
  private final NodeContext node;
  private final Restored restored;
  private final ContinuityFound storedContinuity;

  // Persisted in the continuity record.
  private Optional<ContinuityBreak> lastBreak;
  // Persisted as the counter NONCE_BEFORE; 0 if there may be no continuity record.
  private long savedNonce;

  // In-memory state.
  private Now now = new Now(0, 0);
  private Optional<Continuity> latestRecord = Optional.empty();
  private long dueMono = Long.MAX_VALUE;
  private String writeError = "";

  ContinuityMonitor(NodeContext node, Restored restored, ContinuityFound storedContinuity) {
    this.node = node;
    this.restored = restored;
    this.storedContinuity = storedContinuity;
    // A new key is a new identity with a new log, so breaks of the old log no longer matter.
    this.lastBreak =
        storedContinuity
            .savedRecord()
            .filter(kept -> kept.author().equals(node.self))
            .flatMap(Continuity::lastBreak);
    this.savedNonce = storedContinuity.savedRecord().map(Continuity::nonce).orElse(0L);
  }

  /** Opens a new epoch unless the log may be continued. Call before anything is written. */
  void begin(LedgerWriter writer, Now at) {
    now = at;
    node.incarnations.onStart(new HybridTime(restored.counter(Write.Counter.Name.HYBRID_TIME)), at);
    Optional<ContinuityBreak> broken =
        new ContinuityCheck(node.self, restored, storedContinuity, at.wallMillis()).findBreak();
    if (broken.isPresent()) {
      lastBreak = broken;
      writer.openEpoch(Body.EpochStart.Cause.NONCE, recordedLogEnd());
    } else {
      writer.checkContinuity();
    }
    renew();
  }

  void onClockStep(ClockStep step) {
    node.incarnations.onClockStep(step);
    lastBreak =
        lastBreak.map(
            b -> new ContinuityBreak(b.kind(), step.adjust(b.sinceWallMillis()), b.detail()));
  }

  /**
   * Returns the end of this node's log according to the continuity record. The store may hold fewer
   * entries.
   */
  private Optional<Body.EpochStart.EarlierEpoch> recordedLogEnd() {
    return storedContinuity
        .savedRecord()
        .filter(kept -> kept.ownSeq() > 0)
        .map(kept -> new Body.EpochStart.EarlierEpoch((int) kept.epoch(), kept.ownSeq()));
  }

  /** Records newly detected continuity breaks, and renews the proof when it is due. */
  void pump(Now at) {
    now = at;
    node.incarnations.drainBreaks().forEach(this::recordBreak);
    boolean stale = latestRecord.filter(this::isCurrent).isEmpty();
    if (stale || at.monoMillis() >= dueMono()) {
      renew();
    }
  }

  private boolean isCurrent(Continuity record) {
    return record.session() == node.engine.session()
        && record.epoch() == node.ownLog.epoch()
        && record.lastBreak().equals(lastBreak);
  }

  /**
   * Records a continuity break. Only a duplicate node replaces a displayed break, because later
   * breaks are usually consequences of the first.
   */
  private void recordBreak(ContinuityBreak seen) {
    if (seen.kind() == ContinuityBreak.Kind.ELSEWHERE || recentBreak(now.wallMillis()).isEmpty()) {
      lastBreak = Optional.of(seen);
    }
  }

  /** Renews the continuity record at shutdown, so that it covers everything written. */
  void onShutdown() {
    renew();
  }

  /** Returns when {@link #pump} renews the continuity record. */
  long dueMono() {
    return node.storeMode.usesReserve() ? Long.MAX_VALUE : dueMono;
  }

  private void renew() {
    long nonce = node.parts.random().nextLong();
    while (nonce == 0 || nonce == savedNonce) {
      nonce = node.parts.random().nextLong();
    }
    node.out.counter(Write.Counter.Name.NONCE, nonce);
    node.out.counter(Write.Counter.Name.NONCE_BEFORE, savedNonce);
    Continuity record =
        new Continuity(
            node.self,
            nonce,
            node.engine.session(),
            node.ownLog.epoch(),
            node.ownLog.lastSeq(),
            lastBreak);
    node.out.saveContinuity(record);
    latestRecord = Optional.of(record);
    dueMono = now.monoMillis() + RENEW_MILLIS;
  }

  /** Called when the continuity record has been written to disk. */
  void onSaved(Continuity record) {
    savedNonce = record.nonce();
    writeError = "";
  }

  /**
   * Called when writing the continuity record failed. The previous record still matches the store.
   */
  void onSaveFailed(String reason) {
    writeError = reason;
  }

  ContinuityView view(long nowWallMillis) {
    boolean hasDuplicate = node.incarnations.hasDuplicate(now);
    Optional<ContinuityBreak> shown =
        hasDuplicate
            ? lastBreak
            : recentBreak(nowWallMillis).map(ContinuityMonitor::withDuplicateGone);
    return new ContinuityView(shown, lastBreak.isPresent(), node.ownLog.epoch(), writeError);
  }

  private Optional<ContinuityBreak> recentBreak(long nowWallMillis) {
    return lastBreak.filter(b -> nowWallMillis - b.sinceWallMillis() < NOTICE_MILLIS);
  }

  /**
   * Converts a "duplicate node" break into "folder was copied", for use once the duplicate is gone.
   */
  private static ContinuityBreak withDuplicateGone(ContinuityBreak b) {
    return b.kind() == ContinuityBreak.Kind.ELSEWHERE
        ? new ContinuityBreak(ContinuityBreak.Kind.COPIED, b.sinceWallMillis(), b.detail())
        : b;
  }
}
