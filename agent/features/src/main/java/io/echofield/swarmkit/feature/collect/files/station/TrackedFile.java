package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import java.nio.ByteBuffer;

/**
 * The tracked state of one file. Times use the source's own clock.
 *
 * @param generation the generation of the queues that {@code stage} refers to
 * @param fingerprint the fingerprint of the file's attributes when it was last seen
 * @param changedMillis when the source first saw that fingerprint
 * @param waitingSinceMillis when the source first saw data that has not been delivered
 * @param failures how often sending has failed since the last delivery
 */
record TrackedFile(
    Stage stage,
    int generation,
    long fingerprint,
    long size,
    long changedMillis,
    long waitingSinceMillis,
    int failures,
    Delivered delivered) {
  static final TrackedFile UNKNOWN =
      new TrackedFile(Stage.IDLE, 0, 0, 0, 0, 0, 0, Delivered.NOTHING);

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
    UNSENDABLE(6);

    private final byte code;

    Stage(int code) {
      this.code = (byte) code;
    }

    boolean hasUndeliveredData() {
      return this == SETTLING || this == READY || this == UNREADABLE || this == UNSENDABLE;
    }

    private static Stage of(byte code) {
      for (Stage stage : values()) {
        if (stage.code == code) {
          return stage;
        }
      }
      return IDLE;
    }
  }

  /**
   * The newest version of a file that the receiver has confirmed with a signed receipt, or that is
   * in a fixed piece.
   *
   * @param piece the number of the piece that completed this version; 0 if no version was delivered
   * @param fingerprint the file's attribute fingerprint when it had this content; 0 if unknown
   */
  record Delivered(long piece, long size, long modifiedNanos, long fingerprint, Bytes hash) {
    static final Delivered NOTHING =
        new Delivered(0, 0, 0, 0, Bytes.copyOf(new byte[PieceFormat.HASH_BYTES]));

    boolean exists() {
      return piece > 0;
    }

    Delivered withFingerprint(long other) {
      return new Delivered(piece, size, modifiedNanos, other, hash);
    }
  }

  TrackedFile withStage(Stage other, int otherGeneration) {
    return new TrackedFile(
        other,
        otherGeneration,
        fingerprint,
        size,
        changedMillis,
        waitingSinceMillis,
        failures,
        delivered);
  }

  TrackedFile withDelivered(Delivered version) {
    return new TrackedFile(
        stage, generation, fingerprint, size, changedMillis, waitingSinceMillis, failures, version);
  }

  /** Returns a copy that must be sent in full, and has waited at least since the given time. */
  TrackedFile undeliveredSince(long millis) {
    long waiting = Math.min(waitingSinceMillis, millis);
    return new TrackedFile(
        Stage.SETTLING,
        generation,
        fingerprint,
        size,
        changedMillis,
        waiting,
        failures,
        Delivered.NOTHING);
  }

  TrackedFile withFailure() {
    return withFailures(Math.min(Byte.MAX_VALUE, failures + 1));
  }

  TrackedFile withFailures(int count) {
    return new TrackedFile(
        stage, generation, fingerprint, size, changedMillis, waitingSinceMillis, count, delivered);
  }

  /** Returns a copy with the file's present attributes. */
  TrackedFile observed(FileTree.Stat stat, long nowMillis) {
    // After a crash the clock continues from its last save, so stored times may lie ahead of it.
    long changed =
        stat.fingerprint() == fingerprint ? Math.min(changedMillis, nowMillis) : nowMillis;
    long waiting = stage.hasUndeliveredData() ? Math.min(waitingSinceMillis, nowMillis) : nowMillis;
    return new TrackedFile(
        stage, generation, stat.fingerprint(), stat.size(), changed, waiting, failures, delivered);
  }

  boolean isDelivered() {
    return delivered.exists() && delivered.fingerprint() == fingerprint;
  }

  /** Estimates the bytes to send, assuming that a file which is longer now has only grown. */
  long undeliveredBytes() {
    return size > delivered.size() ? size - delivered.size() : size;
  }

  void writeTo(ByteBuffer slot) {
    slot.put(stage.code).putInt(generation).putLong(fingerprint).putLong(size);
    slot.putLong(changedMillis).putLong(waitingSinceMillis).put((byte) failures);
    slot.put(delivered.hash().toArray());
    slot.putLong(delivered.piece()).putLong(delivered.size());
    slot.putLong(delivered.modifiedNanos()).putLong(delivered.fingerprint());
  }

  static TrackedFile readFrom(ByteBuffer slot) {
    return new TrackedFile(
        Stage.of(slot.get()),
        slot.getInt(),
        slot.getLong(),
        slot.getLong(),
        slot.getLong(),
        slot.getLong(),
        slot.get(),
        readDelivered(slot));
  }

  private static Delivered readDelivered(ByteBuffer slot) {
    byte[] hash = new byte[PieceFormat.HASH_BYTES];
    slot.get(hash);
    return new Delivered(
        slot.getLong(), slot.getLong(), slot.getLong(), slot.getLong(), Bytes.copyOf(hash));
  }
}
