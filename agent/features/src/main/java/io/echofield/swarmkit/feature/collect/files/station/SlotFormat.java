package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Delivered;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Stage;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The 108 bytes of a {@link TrackedFile} in the index.
 *
 * <p>A slot of 0.3.0 has zeros in place of the flags, and the odd number of a run in place of the
 * disk and the inode. The hash of a renamed file is stored inverted.
 */
final class SlotFormat {
  /** The marks that are stored, from the lowest bit of the flags on. */
  private static final List<Mark> MARKS =
      List.of(
          Mark.MISSING,
          Mark.LASTING,
          Mark.GROWN,
          Mark.EDITED,
          Mark.COMPANION,
          Mark.COMPRESSED,
          Mark.GONE);

  private static final int RENAMED = 1 << 7;
  private static final int AT_HOME = 1 << 8;

  /** The last two bytes have no body check, but how many pieces earlier the content came home. */
  private static final int AT_HOME_EARLIER = 1 << 9;

  private static final int HAS_FLAGS = 1 << 10;

  private SlotFormat() {}

  static void write(TrackedFile file, ByteBuffer slot) {
    Sighting seen = file.seen();
    Delivered version = file.delivered();
    long earlier = file.homePiece() == 0 ? 0 : version.piece() - file.homePiece();
    int flags =
        HAS_FLAGS
            | (version.renamed() ? RENAMED : 0)
            | (file.homePiece() > 0 ? AT_HOME : 0)
            | (earlier > 0 ? AT_HOME_EARLIER : 0);
    for (int bit = 0; bit < MARKS.size(); bit++) {
      flags |= file.is(MARKS.get(bit)) ? 1 << bit : 0;
    }
    slot.put(file.stage().code()).putChar((char) seen.inode()).putChar((char) (seen.disk() << 1));
    slot.putLong(seen.fingerprint()).putLong(seen.size());
    slot.putLong(file.changedMillis()).putLong(file.waitingSinceMillis());
    slot.put((byte) file.failures()).put(invertIf(version.renamed(), version.hash().toArray()));
    slot.putLong(version.piece()).putLong(version.size());
    slot.putLong(seen.modifiedNanos()).putLong(version.fingerprint());
    slot.putInt((flags << Sighting.TAIL_BITS) | seen.tail());
    slot.putChar(
        (char) (earlier > 0 ? Math.min(Character.MAX_VALUE, earlier) : version.bodyCheck()));
  }

  static TrackedFile read(ByteBuffer slot) {
    Stage stage = Stage.of(slot.get());
    int inode = slot.getChar();
    int disk = slot.getChar() >>> 1;
    long fingerprint = slot.getLong();
    long size = slot.getLong();
    long changed = slot.getLong();
    long waitingSince = slot.getLong();
    int failures = slot.get();
    byte[] hash = new byte[PieceFormat.HASH_BYTES];
    slot.get(hash);
    long piece = slot.getLong();
    long deliveredSize = slot.getLong();
    long modified = slot.getLong();
    long deliveredFingerprint = slot.getLong();
    int flagsAndTail = slot.getInt();
    int last = slot.getChar();

    int flags = flagsAndTail >>> Sighting.TAIL_BITS;
    int tail = flagsAndTail & ((1 << Sighting.TAIL_BITS) - 1);
    int earlier = (flags & AT_HOME_EARLIER) == 0 ? 0 : last;
    boolean renamed = (flags & RENAMED) != 0;
    return new TrackedFile(
        stage,
        flags == 0 && piece > 0 ? EnumSet.of(Mark.LASTING) : marksOf(flags),
        new Sighting(fingerprint, size, modified, flags == 0 ? 0 : disk, inode, tail),
        changed,
        waitingSince,
        failures,
        (flags & AT_HOME) == 0 ? 0 : piece - earlier,
        new Delivered(
            piece,
            deliveredSize,
            deliveredFingerprint,
            Bytes.copyOf(invertIf(renamed, hash)),
            last - earlier,
            renamed));
  }

  private static Set<Mark> marksOf(int flags) {
    Set<Mark> marks = EnumSet.noneOf(Mark.class);
    for (int bit = 0; bit < MARKS.size(); bit++) {
      if ((flags & (1 << bit)) != 0) {
        marks.add(MARKS.get(bit));
      }
    }
    return marks;
  }

  private static byte[] invertIf(boolean inverted, byte[] bytes) {
    for (int i = 0; inverted && i < bytes.length; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
    return bytes;
  }
}
