package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The tracked state of one file. Times use the source's own clock.
 *
 * @param changedMillis when the source first saw the present content, or first missed the file
 * @param waitingSinceMillis when the source first saw data that has not been delivered; otherwise
 *     when the file was last compared or delivered
 * @param failures how often sending has failed since the last delivery
 * @param homePiece the first piece that took the present content to the receiver, under any name; 0
 *     if none has. It decides whether a missing file is lost, never whether a file is deleted.
 */
record TrackedFile(
    Stage stage,
    Set<Mark> marks,
    Sighting seen,
    long changedMillis,
    long waitingSinceMillis,
    int failures,
    long homePiece,
    Delivered delivered) {
  static final TrackedFile UNKNOWN =
      new TrackedFile(Stage.IDLE, Set.of(), Sighting.NONE, 0, 0, 0, 0, Delivered.NOTHING);

  /** The next step for a file. */
  enum Stage {
    /** The file is in no queue. */
    IDLE(0),
    /** The file is sent once it has stopped changing. */
    SETTLING(1),
    /** The file is waiting to be packed into a piece, or is already packed. */
    READY(2),
    UNREADABLE(3),
    /** The file was delivered, and is deleted once it is old enough. */
    AGING(4),
    UNDELETABLE(5),
    /** Sending has failed. The file keeps this stage while it is retried. */
    UNSENDABLE(6),
    /** The file would have been deleted, but may be in use. */
    KEPT(7);

    private final byte code;

    Stage(int code) {
      this.code = (byte) code;
    }

    boolean hasUndeliveredData() {
      return this == SETTLING || this == READY || this == UNREADABLE || this == UNSENDABLE;
    }

    byte code() {
      return code;
    }

    static Stage of(byte code) {
      for (Stage stage : values()) {
        if (stage.code == code) {
          return stage;
        }
      }
      return IDLE;
    }
  }

  /** A fact about a file. */
  enum Mark {
    /**
     * It is in the queue of its stage or, if it is missing, a scan has searched for it. This ends
     * with the queues.
     */
    HANDLED,
    /** It is no longer at its path. */
    MISSING,
    /** It was missing for so long that a new file at its path does not just overwrite it. */
    GONE,
    /** It has lasted long enough to be sent. */
    LASTING,
    /** It was seen growing, and has not been rewritten since. */
    GROWN,
    /** It was seen changing in place, so a program may keep it open. */
    EDITED,
    /** Its name is that of a database's companion. */
    COMPANION,
    /** Its name is that of a compressed file. */
    COMPRESSED
  }

  /**
   * The newest version of a file that the receiver has confirmed with a signed receipt, or that is
   * in a fixed piece.
   *
   * @param piece the number of the piece that completed this version; 0 if no version was delivered
   * @param fingerprint the file's attribute fingerprint when it had this content; 0 if unknown
   * @param bodyCheck see {@link VersionDigest}
   * @param renamed whether it was delivered under another path
   */
  record Delivered(
      long piece, long size, long fingerprint, Bytes hash, int bodyCheck, boolean renamed) {
    private static final Bytes NO_HASH = Bytes.copyOf(new byte[PieceFormat.HASH_BYTES]);

    private static final Bytes EMPTY_HASH = Bytes.copyOf(SwarmHash.sha256().digest());
    static final Delivered NOTHING = noBytes(0, NO_HASH);

    /**
     * Returns a version that no file equals or extends. The hash must not be that of an empty file.
     */
    private static Delivered noBytes(long piece, Bytes hash) {
      return new Delivered(piece, 0, 0, hash, 0, false);
    }

    boolean exists() {
      return piece > 0;
    }

    Delivered withFingerprint(long other) {
      return new Delivered(piece, size, other, hash, bodyCheck, renamed);
    }

    Delivered asRenamed() {
      return new Delivered(piece, size, 0, hash, bodyCheck, true);
    }
  }

  TrackedFile {
    if (homePiece == 0 && delivered.exists() && delivered.fingerprint() == seen.fingerprint()) {
      homePiece = delivered.piece();
    }
  }

  boolean is(Mark mark) {
    return marks.contains(mark);
  }

  TrackedFile with(Mark mark, boolean applies) {
    if (is(mark) == applies) {
      return this;
    }
    Set<Mark> changed = EnumSet.of(mark);
    changed.addAll(marks);
    if (!applies) {
      changed.remove(mark);
    }
    return new TrackedFile(
        stage, changed, seen, changedMillis, waitingSinceMillis, failures, homePiece, delivered);
  }

  TrackedFile withStage(Stage other) {
    return new TrackedFile(
        other, marks, seen, changedMillis, waitingSinceMillis, failures, homePiece, delivered);
  }

  TrackedFile withSighting(Sighting other) {
    return new TrackedFile(
        stage, marks, other, changedMillis, waitingSinceMillis, failures, homePiece, delivered);
  }

  TrackedFile withTimes(long changed, long waitingSince) {
    return new TrackedFile(
        stage, marks, seen, changed, waitingSince, failures, homePiece, delivered);
  }

  TrackedFile withDelivered(Delivered version, long home) {
    return new TrackedFile(
        stage, marks, seen, changedMillis, waitingSinceMillis, failures, home, version);
  }

  TrackedFile withFailure() {
    return withFailures(Math.min(Byte.MAX_VALUE, failures + 1));
  }

  TrackedFile withFailures(int count) {
    return new TrackedFile(
        stage, marks, seen, changedMillis, waitingSinceMillis, count, homePiece, delivered);
  }

  /** Returns a copy whose content has just changed. */
  TrackedFile withNewContent(long nowMillis) {
    return withTimes(nowMillis, stage.hasUndeliveredData() ? waitingSinceMillis : nowMillis)
        .withDelivered(delivered.size() == 0 ? Delivered.NOTHING : delivered.withFingerprint(0), 0);
  }

  /** Returns a copy that must be sent in full, and has waited at least since the given time. */
  TrackedFile undeliveredSince(long millis, boolean staysHome) {
    long home = staysHome ? homePiece : 0;
    // The hash may be that of an earlier content, whose arrival would then hide a loss.
    Optional<Bytes> hash =
        isInDoubt() && !is(Mark.MISSING) && !staysHome ? Optional.empty() : packedHash();

    // A new file in the place of the undelivered one must still settle.
    boolean isNew = queue() == Stage.SETTLING && !is(Mark.LASTING);
    return withStage(Stage.SETTLING)
        .withTimes(changedMillis, isNew ? waitingSinceMillis : Math.min(waitingSinceMillis, millis))
        .withDelivered(Delivered.noBytes(home, hash.orElse(Delivered.NO_HASH)), home);
  }

  /**
   * Returns a copy that knows the hash of its content, unless it must know that of an earlier
   * version.
   */
  TrackedFile packedAs(Bytes hash) {
    return delivered.size() == 0 && seen.size() > 0
        ? withDelivered(Delivered.noBytes(homePiece, hash), homePiece)
        : this;
  }

  /**
   * Returns the hash of the present content if that was ever in a piece, and so may have arrived
   * unconfirmed.
   */
  Optional<Bytes> packedHash() {
    return Optional.of(delivered.hash())
        .filter(hash ->
            seen.size() > 0
                && !hash.equals(Delivered.NO_HASH)
                && !hash.equals(Delivered.EMPTY_HASH))
        .filter(hash -> homePiece > 0 || delivered.size() == 0);
  }

  /**
   * Returns a hash that identifies the present content without reading it. A station that has
   * forgotten a delivery still gets the same one.
   */
  long sightingHash(FileIndex.Key key) {
    ByteBuffer facts =
        ByteBuffer.allocate(4 * Long.BYTES)
            .putLong(key.high())
            .putLong(seen.size())
            .putLong(seen.modifiedNanos())
            .putInt(seen.tail());
    return Bytes.copyOf(SwarmHash.sha256().digest(facts.array())).longAt(0);
  }

  /**
   * Returns since when the file has been longer than its version of this date, at the earliest.
   * That version may have been packed long before its receipt or its carrier came.
   */
  long grownSinceMillis(long versionNanos) {
    long laterMillis = TimeUnit.NANOSECONDS.toMillis(seen.modifiedNanos() - versionNanos);
    return Math.max(waitingSinceMillis, changedMillis - Math.max(0, laterMillis));
  }

  /** Returns since when the file has had its present beginning. */
  long begunMillis() {
    return is(Mark.GROWN) ? waitingSinceMillis : changedMillis;
  }

  boolean isQueued() {
    return is(Mark.HANDLED) && !is(Mark.MISSING);
  }

  /** Returns the stage in whose queue the file is. */
  Stage queue() {
    return isQueued() ? stage : Stage.IDLE;
  }

  boolean isDelivered() {
    return delivered.exists() && delivered.fingerprint() == seen.fingerprint();
  }

  boolean isRenamedUndelivered() {
    return delivered.renamed() && homePiece == 0;
  }

  /** Whether only reading the whole file can show if it still is the delivered version. */
  boolean isInDoubt() {
    return homePiece > 0
        && !isDelivered()
        && !delivered.renamed()
        && delivered.size() == seen.size()
        && !delivered.hash().equals(Delivered.NO_HASH);
  }

  /** Estimates the bytes to send, assuming that a file which is longer now has only grown. */
  long undeliveredBytes() {
    return seen.size() > delivered.size() ? seen.size() - delivered.size() : seen.size();
  }
}
