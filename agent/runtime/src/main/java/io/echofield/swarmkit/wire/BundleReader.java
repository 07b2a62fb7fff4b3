package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.wire.v1.BundleEnd;
import io.echofield.swarmkit.wire.v1.BundleRecord;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the valid part of a bundle. Sizes are checked before anything is parsed; nothing in it
 * names a file. One thread.
 */
public final class BundleReader {
  private final BundleRecords records;
  private final SwarmId swarm;
  private final EntryCodec entries;

  /** Length of the magic at the beginning of a bundle. */
  public static final int MAGIC_BYTES = BundleFormat.MAGIC.length;

  /** Returns whether these are the first bytes of a bundle. */
  public static boolean isBundle(byte[] first) {
    return Arrays.equals(first, BundleFormat.MAGIC);
  }

  /** Receives the content in the order of the file. */
  public interface Visitor {
    default void manifest(BundleManifest manifest) {}

    default void proof(HeadSig proof) {}

    void entries(List<Entry> entries);
  }

  /** The end of the valid part. */
  public sealed interface End {}

  /**
   * The file is complete. {@code signature} is the maker's over this digest, for a caller that
   * knows the key; {@code more}: another file follows.
   */
  public record Whole(Bytes sha256, Bytes signature, boolean more) implements End {}

  /** The file is valid up to this byte. */
  public record Broken(long offset, String reason) implements End {}

  /** {@code in} should be buffered. */
  public BundleReader(InputStream in, SwarmId swarm, EntryCodec entries) {
    this.records = new BundleRecords(in);
    this.swarm = swarm;
    this.entries = entries;
  }

  /**
   * Reads to the end or to the first fault.
   *
   * @throws IOException if the file cannot be read at all
   */
  public End read(Visitor visitor) throws IOException {
    return read(visitor, head -> Optional.empty());
  }

  /** Reads a bundle that may be encrypted; {@code keys} finds the frame key of such a one. */
  public End read(Visitor visitor, Function<BundleHead, Optional<Bytes>> keys) throws IOException {
    try {
      BundleHead head = records.head();
      Limits.require(head.swarm().equals(swarm), "it belongs to another swarm");
      Optional<AesSiv> cipher =
          head.keyId().flatMap(id -> keys.apply(head)).map(KeyPurpose.FILES::cipher);
      Limits.require(
          cipher.isPresent() || head.keyId().isEmpty(),
          "it is encrypted with a key that this node does not have");
      visitor.manifest(head.manifest());
      while (true) {
        byte[] before = records.digest();
        BundleRecords.Piece record = records.next();
        if (record.field() == BundleRecord.END_FIELD_NUMBER) {
          Whole end = BundleRecords.signature(BundleEnd.parseFrom(record.body()), before);
          records.requireEnd();
          return end;
        }
        give(BundlePiece.read(record, entries, cipher), visitor);
      }
    } catch (InvalidProtocolBufferException e) {
      // The position in the record would not help.
      return new Broken(records.recordAt(), "a record is malformed");
    } catch (InvalidBytes refusal) {
      return new Broken(records.recordAt(), refusal.getMessage());
    }
  }

  private static void give(BundlePiece piece, Visitor visitor) {
    // The maker's heads matter only for a comparison, not for a caller that reads everything.
    piece.proof().ifPresent(visitor::proof);
    if (!piece.entries().isEmpty()) {
      visitor.entries(piece.entries());
    }
  }
}
