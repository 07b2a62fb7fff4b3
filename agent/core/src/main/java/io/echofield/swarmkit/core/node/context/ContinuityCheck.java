package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import java.util.Optional;

/** Compares a store with the continuity record beside it. Pure. */
public final class ContinuityCheck {
  private ContinuityCheck() {}

  /** Returns why the store may not be what this node wrote last; empty if its log may continue. */
  public static Optional<ContinuityBreak> judge(
      Author self, Restored restored, ContinuityFound found, long nowWallMillis) {
    if (found.kept().isEmpty()) {
      return withoutRecord(self, restored, found, nowWallMillis);
    }
    // A new key begins a new log, so the old log's record no longer matters.
    return found.kept().get().author().equals(self)
        ? judge(self, restored, found, found.kept().get(), nowWallMillis)
        : Optional.empty();
  }

  /** Without own entries no number can be used twice, so a missing record does not matter. */
  private static Optional<ContinuityBreak> withoutRecord(
      Author self, Restored restored, ContinuityFound found, long nowWallMillis) {
    if (found.damaged()) {
      return broken(ContinuityBreak.Kind.RESTORED, found.detail(), nowWallMillis);
    } else if (!ownEntries(self, restored)) {
      return Optional.empty();
    } else if (restored.counter(Write.Counter.Name.EPOCH) == 0) {
      return lostEpoch(nowWallMillis);
    }
    return broken(
        ContinuityBreak.Kind.RESTORED,
        "the file continuity is missing beside the store",
        nowWallMillis);
  }

  private static Optional<ContinuityBreak> judge(
      Author self, Restored restored, ContinuityFound found, Continuity kept, long nowWallMillis) {
    return switch (found.place()) {
      case OTHER_MACHINE, COPIED ->
          broken(ContinuityBreak.Kind.COPIED, found.detail(), nowWallMillis);
      case PUT_BACK -> broken(ContinuityBreak.Kind.RESTORED, found.detail(), nowWallMillis);
      case SAME -> inPlace(self, restored, kept, nowWallMillis);
    };
  }

  private static Optional<ContinuityBreak> inPlace(
      Author self, Restored restored, Continuity kept, long nowWallMillis) {
    long nonce = restored.counter(Write.Counter.Name.NONCE);
    long epoch = restored.counter(Write.Counter.Name.EPOCH);
    long seq = restored.counter(Write.Counter.Name.OWN_SEQ);
    if (nonce == 0 && epoch == 0 && !ownEntries(self, restored)) {
      return broken(
          ContinuityBreak.Kind.LOST_PARTS,
          "the store is empty but this node wrote " + written(kept),
          nowWallMillis);
    } else if (epoch == 0) {
      return lostEpoch(nowWallMillis);
    } else if (kept.nonce() != nonce
        && kept.nonce() != restored.counter(Write.Counter.Name.NONCE_BEFORE)) {
      return broken(
          ContinuityBreak.Kind.RESTORED,
          "the store and the file continuity beside it are of different times",
          nowWallMillis);
    } else if (kept.epoch() == epoch && seq < kept.ownSeq()) {
      return broken(
          ContinuityBreak.Kind.LOST_PARTS,
          "the store ends at entry " + seq + " but this node wrote " + written(kept),
          nowWallMillis);
    }
    return Optional.empty();
  }

  private static Optional<ContinuityBreak> lostEpoch(long nowWallMillis) {
    return broken(
        ContinuityBreak.Kind.LOST_PARTS,
        "the store was damaged and no longer knows what this node wrote last",
        nowWallMillis);
  }

  private static String written(Continuity kept) {
    return "up to entry " + kept.ownSeq() + " of epoch " + Long.toHexString(kept.epoch());
  }

  private static boolean ownEntries(Author self, Restored restored) {
    return restored.counter(Write.Counter.Name.OWN_SEQ) > 0
        || restored.logs().stream()
            .anyMatch(log -> log.log().author().equals(self) && log.count() > 0);
  }

  private static Optional<ContinuityBreak> broken(
      ContinuityBreak.Kind kind, String detail, long nowWallMillis) {
    return Optional.of(new ContinuityBreak(kind, nowWallMillis, detail));
  }

  /** Returns the highest session in the store or the record. */
  static long sessionFloor(Restored restored, ContinuityFound found) {
    return Math.max(
        restored.counter(Write.Counter.Name.SESSION),
        found.kept().map(Continuity::session).orElse(0L));
  }
}
