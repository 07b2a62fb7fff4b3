package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import java.util.Optional;

/** Compares a store with the continuity record beside it. Has no side effects. */
public final class ContinuityCheck {
  /**
   * Number of session numbers skipped after a restore. It exceeds the sessions between a backup and
   * its restore, and still encodes in two bytes.
   */
  private static final long SKIPPED_SESSIONS = 1_000;

  private final Author self;
  private final Restored restored;
  private final ContinuityFound found;
  private final long nowWallMillis;

  public ContinuityCheck(
      Author self, Restored restored, ContinuityFound found, long nowWallMillis) {
    this.self = self;
    this.restored = restored;
    this.found = found;
    this.nowWallMillis = nowWallMillis;
  }

  /** Returns why the store may not be what this node wrote last; empty if its log may continue. */
  public Optional<ContinuityBreak> judge() {
    if (found.kept().isEmpty()) {
      return withoutRecord();
    }
    // A new key begins a new log, so the old log's record no longer matters.
    return found.kept().get().author().equals(self) ? judge(found.kept().get()) : Optional.empty();
  }

  /**
   * Checks a store that has no readable continuity record. A missing record is harmless if this
   * node has no entries, since no sequence number can be reused.
   */
  private Optional<ContinuityBreak> withoutRecord() {
    if (found.damaged()) {
      return broken(ContinuityBreak.Kind.RESTORED, found.detail());
    } else if (!ownEntries()) {
      return Optional.empty();
    } else if (restored.counter(Write.Counter.Name.EPOCH) == 0) {
      return lostEpoch();
    }
    return broken(ContinuityBreak.Kind.RESTORED, "the file continuity is missing beside the store");
  }

  private Optional<ContinuityBreak> judge(Continuity kept) {
    return switch (found.place()) {
      case OTHER_MACHINE, COPIED -> broken(ContinuityBreak.Kind.COPIED, found.detail());
      case PUT_BACK -> broken(ContinuityBreak.Kind.RESTORED, found.detail());
      case SAME -> inPlace(kept);
    };
  }

  private Optional<ContinuityBreak> inPlace(Continuity kept) {
    long nonce = restored.counter(Write.Counter.Name.NONCE);
    long epoch = restored.counter(Write.Counter.Name.EPOCH);
    long seq = restored.counter(Write.Counter.Name.OWN_SEQ);
    if (nonce == 0 && epoch == 0 && !ownEntries()) {
      return broken(
          ContinuityBreak.Kind.LOST_PARTS,
          "the store is empty but this node wrote " + written(kept));
    } else if (epoch == 0) {
      return lostEpoch();
    } else if (kept.nonce() != nonce
        && kept.nonce() != restored.counter(Write.Counter.Name.NONCE_BEFORE)) {
      return broken(
          ContinuityBreak.Kind.RESTORED,
          "the store and the file continuity beside it are of different times");
    } else if (kept.epoch() == epoch && seq < kept.ownSeq()) {
      return broken(
          ContinuityBreak.Kind.LOST_PARTS,
          "the store ends at entry " + seq + " but this node wrote " + written(kept));
    }
    return Optional.empty();
  }

  private Optional<ContinuityBreak> lostEpoch() {
    return broken(
        ContinuityBreak.Kind.LOST_PARTS,
        "the store was damaged and no longer knows what this node wrote last");
  }

  private static String written(Continuity kept) {
    return "up to entry " + kept.ownSeq() + " of epoch " + Long.toHexString(kept.epoch());
  }

  private boolean ownEntries() {
    return restored.counter(Write.Counter.Name.OWN_SEQ) > 0
        || restored.logs().stream()
            .anyMatch(log -> log.log().author().equals(self) && log.count() > 0);
  }

  private Optional<ContinuityBreak> broken(ContinuityBreak.Kind kind, String detail) {
    return Optional.of(new ContinuityBreak(kind, nowWallMillis, detail));
  }

  /**
   * Returns the highest session that peers may know. They ignore lower ones, and a restored node
   * cannot count on a retained beacon to learn of those after its backup.
   */
  static long sessionFloor(Author self, Restored restored, ContinuityFound found) {
    long stored =
        Math.max(
            restored.counter(Write.Counter.Name.SESSION),
            found.kept().map(Continuity::session).orElse(0L));
    boolean fromBackup =
        found.place() != ContinuityFound.Place.SAME
            && found.kept().filter(kept -> kept.author().equals(self)).isPresent();
    return fromBackup ? stored + SKIPPED_SESSIONS : stored;
  }
}
