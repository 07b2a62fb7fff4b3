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
  private final ContinuityFound storedContinuity;
  private final long nowWallMillis;

  public ContinuityCheck(
      Author self, Restored restored, ContinuityFound storedContinuity, long nowWallMillis) {
    this.self = self;
    this.restored = restored;
    this.storedContinuity = storedContinuity;
    this.nowWallMillis = nowWallMillis;
  }

  /**
   * Returns evidence that the store does not hold this node's latest state; empty if the log may be
   * continued.
   */
  public Optional<ContinuityBreak> findBreak() {
    if (storedContinuity.savedRecord().isEmpty()) {
      return checkWithoutRecord();
    }
    // A new key begins a new log, so the old log's record no longer matters.
    return storedContinuity.savedRecord().get().author().equals(self)
        ? findBreak(storedContinuity.savedRecord().get())
        : Optional.empty();
  }

  /**
   * Checks a store that has no readable continuity record. A missing record is harmless if this
   * node has no entries, since no sequence number can be reused.
   */
  private Optional<ContinuityBreak> checkWithoutRecord() {
    if (storedContinuity.damaged()) {
      return newBreak(ContinuityBreak.Kind.RESTORED, storedContinuity.detail());
    } else if (!hasOwnEntries()) {
      return Optional.empty();
    } else if (restored.counter(Write.Counter.Name.EPOCH) == 0) {
      return lostEpoch();
    }
    return newBreak(ContinuityBreak.Kind.RESTORED, "the store's continuity file is missing");
  }

  private Optional<ContinuityBreak> findBreak(Continuity saved) {
    return switch (storedContinuity.place()) {
      case OTHER_MACHINE, COPIED ->
          newBreak(ContinuityBreak.Kind.COPIED, storedContinuity.detail());
      case PUT_BACK -> newBreak(ContinuityBreak.Kind.RESTORED, storedContinuity.detail());
      case SAME -> checkUnmovedRecord(saved);
    };
  }

  private Optional<ContinuityBreak> checkUnmovedRecord(Continuity saved) {
    long nonce = restored.counter(Write.Counter.Name.NONCE);
    long epoch = restored.counter(Write.Counter.Name.EPOCH);
    long seq = restored.counter(Write.Counter.Name.OWN_SEQ);
    if (nonce == 0 && epoch == 0 && !hasOwnEntries()) {
      return newBreak(
          ContinuityBreak.Kind.LOST_PARTS,
          "the store is empty but this node wrote " + describeLogEnd(saved));
    } else if (epoch == 0) {
      return lostEpoch();
    } else if (saved.nonce() != nonce
        && saved.nonce() != restored.counter(Write.Counter.Name.NONCE_BEFORE)) {
      return newBreak(
          ContinuityBreak.Kind.RESTORED,
          "the store and its continuity file were saved at different times");
    } else if (saved.epoch() == epoch && seq < saved.ownSeq()) {
      return newBreak(
          ContinuityBreak.Kind.LOST_PARTS,
          "the store ends at entry " + seq + " but this node wrote " + describeLogEnd(saved));
    }
    return Optional.empty();
  }

  private Optional<ContinuityBreak> lostEpoch() {
    return newBreak(
        ContinuityBreak.Kind.LOST_PARTS,
        "the store was damaged and has lost this node's last log position");
  }

  private static String describeLogEnd(Continuity saved) {
    return "up to entry " + saved.ownSeq() + " of epoch " + Long.toHexString(saved.epoch());
  }

  private boolean hasOwnEntries() {
    return restored.counter(Write.Counter.Name.OWN_SEQ) > 0
        || restored.logs().stream()
            .anyMatch(log -> log.log().author().equals(self) && log.count() > 0);
  }

  private Optional<ContinuityBreak> newBreak(ContinuityBreak.Kind kind, String detail) {
    return Optional.of(new ContinuityBreak(kind, nowWallMillis, detail));
  }

  /**
   * Returns the highest session number that peers may have seen from this node. Peers ignore lower
   * numbers, and a restored node cannot rely on a retained beacon to learn which numbers it used
   * after the backup.
   */
  static long sessionFloor(Author self, Restored restored, ContinuityFound storedContinuity) {
    long stored =
        Math.max(
            restored.counter(Write.Counter.Name.SESSION),
            storedContinuity.savedRecord().map(Continuity::session).orElse(0L));
    boolean fromBackup =
        storedContinuity.place() != ContinuityFound.Place.SAME
            && storedContinuity
                .savedRecord()
                .filter(saved -> saved.author().equals(self))
                .isPresent();
    return fromBackup ? stored + SKIPPED_SESSIONS : stored;
  }
}
