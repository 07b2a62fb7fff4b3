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
 * Checks at the start whether this node may continue its log, and opens a new epoch if not. Later
 * it renews the proof and reports what was noticed.
 *
 * <p>The proof is a nonce in the store and in a record beside it. The store is committed before the
 * record is written. It therefore also keeps the previous nonce, so that a crash in between does
 * not look like a restored folder. One thread.
 */
public final class ContinuityMonitor {
  /**
   * The nonce is renewed this often, so that a copy of a running node's folder differs from its
   * later state.
   */
  static final long RENEW_MILLIS = 3_600_000;

  /** How long a notice is shown, by the wall clock. */
  public static final long NOTICE_MILLIS = 86_400_000;

  // fixed
  private final NodeContext node;
  private final Restored restored;
  private final ContinuityFound found;

  // durable: the record beside the store
  private Optional<ContinuityBreak> lastBreak;
  // durable: the counter NONCE_BEFORE; 0 if there may be no record
  private long nonceKept;

  // while the process runs
  private Now now = new Now(0, 0);
  private Optional<Continuity> newest = Optional.empty();
  private long dueMono = Long.MAX_VALUE;
  private String fault = "";

  ContinuityMonitor(NodeContext node, Restored restored, ContinuityFound found) {
    this.node = node;
    this.restored = restored;
    this.found = found;
    // A new key is a new identity with a new log, so breaks of the old log no longer matter.
    this.lastBreak =
        found.kept().filter(kept -> kept.author().equals(node.self)).flatMap(Continuity::lastBreak);
    this.nonceKept = found.kept().map(Continuity::nonce).orElse(0L);
  }

  /** Opens a new epoch unless the log may be continued. Call before anything is written. */
  void begin(LedgerWriter writer, Now at) {
    now = at;
    node.incarnations.started(new HybridTime(restored.counter(Write.Counter.Name.HYBRID_TIME)), at);
    Optional<ContinuityBreak> broken =
        new ContinuityCheck(node.self, restored, found, at.wallMillis()).judge();
    if (broken.isPresent()) {
      lastBreak = broken;
      writer.openEpoch(Body.EpochStart.Cause.NONCE, floor());
    } else {
      writer.checkContinuity();
    }
    renew();
  }

  void clockSet(ClockStep step) {
    node.incarnations.clockSet(step);
    lastBreak =
        lastBreak.map(
            b -> new ContinuityBreak(b.kind(), step.moved(b.sinceWallMillis()), b.detail()));
  }

  /** Returns where the log ended according to the record; the store may have less of it. */
  private Optional<Body.EpochStart.Earlier> floor() {
    return found
        .kept()
        .filter(kept -> kept.ownSeq() > 0)
        .map(kept -> new Body.EpochStart.Earlier((int) kept.epoch(), kept.ownSeq()));
  }

  /** Takes note of what the current event showed, and renews the proof when it is due. */
  void pump(Now at) {
    now = at;
    node.incarnations.takeSightings().forEach(this::note);
    boolean stale = newest.filter(this::isCurrent).isEmpty();
    if (stale || at.monoMillis() >= dueMono) {
      renew();
    }
  }

  private boolean isCurrent(Continuity record) {
    return record.session() == node.engine.session()
        && record.epoch() == node.own.epoch()
        && record.lastBreak().equals(lastBreak);
  }

  /** Remembers a break, unless one is shown already: later ones are mostly its consequences. */
  private void note(ContinuityBreak seen) {
    if (seen.kind() == ContinuityBreak.Kind.ELSEWHERE || standing(now.wallMillis()).isEmpty()) {
      lastBreak = Optional.of(seen);
    }
  }

  /** Renews the proof at a shutdown, so that it covers everything written. */
  void leave() {
    renew();
  }

  /** Returns when {@link #pump} renews the proof. */
  long dueMono() {
    return dueMono;
  }

  private void renew() {
    long nonce = node.parts.random().nextLong();
    while (nonce == 0 || nonce == nonceKept) {
      nonce = node.parts.random().nextLong();
    }
    node.out.counter(Write.Counter.Name.NONCE, nonce);
    node.out.counter(Write.Counter.Name.NONCE_BEFORE, nonceKept);
    Continuity record =
        new Continuity(
            node.self,
            nonce,
            node.engine.session(),
            node.own.epoch(),
            node.own.lastSeq(),
            lastBreak);
    node.out.keep(record);
    newest = Optional.of(record);
    dueMono = now.monoMillis() + RENEW_MILLIS;
  }

  /** Call when the record is durable. */
  void kept(Continuity record) {
    nonceKept = record.nonce();
    fault = "";
  }

  /** Call when the record could not be written; the one before still matches the store. */
  void notKept(String reason) {
    fault = reason;
  }

  ContinuityView view(long nowWallMillis) {
    boolean elsewhere = node.incarnations.elsewhere(now);
    Optional<ContinuityBreak> shown =
        elsewhere ? lastBreak : standing(nowWallMillis).map(ContinuityMonitor::past);
    return new ContinuityView(shown, node.own.epoch(), fault);
  }

  private Optional<ContinuityBreak> standing(long nowWallMillis) {
    return lastBreak.filter(b -> nowWallMillis - b.sinceWallMillis() < NOTICE_MILLIS);
  }

  /** Once a duplicate node is gone, only the fact remains that the folder was copied. */
  private static ContinuityBreak past(ContinuityBreak b) {
    return b.kind() == ContinuityBreak.Kind.ELSEWHERE
        ? new ContinuityBreak(ContinuityBreak.Kind.COPIED, b.sinceWallMillis(), b.detail())
        : b;
  }
}
