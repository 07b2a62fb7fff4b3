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
 * Reads the valid part of a bundle. Sizes are checked before anything is parsed; bundles contain no
 * file paths. Not thread-safe.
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

  /** The result of reading a bundle. */
  public sealed interface End {}

  /**
   * The result for an intact file. {@code signature} is the creator's signature of the digest, for
   * a caller that knows the key; {@code hasNextFile} is true if another file follows.
   */
  public record Intact(Bytes sha256, Bytes signature, boolean hasNextFile) implements End {}

  /** The result for a file that is valid only up to the given offset. */
  public record Broken(long offset, String reason) implements End {}

  /** Creates a reader. {@code in} should be buffered. */
  public BundleReader(InputStream in, SwarmId swarm, EntryCodec entries) {
    this.records = new BundleRecords(in);
    this.swarm = swarm;
    this.entries = entries;
  }

  /**
   * Reads to the end or to the first error.
   *
   * @throws IOException if the file cannot be read at all
   */
  public End read(Visitor visitor) throws IOException {
    return read(visitor, head -> Optional.empty());
  }

  /**
   * Reads a bundle that may be encrypted; {@code keys} looks up the frame key of an encrypted
   * bundle.
   */
  public End read(Visitor visitor, Function<BundleHead, Optional<Bytes>> keys) throws IOException {
    try {
      BundleHead head = records.readHead();
      Limits.require(head.swarm().equals(swarm), "it belongs to another swarm");
      Optional<AesSiv> cipher =
          head.keyId().flatMap(id -> keys.apply(head)).map(KeyPurpose.FILES::cipher);
      Limits.require(
          cipher.isPresent() || head.keyId().isEmpty(),
          "it is encrypted with a key that this node does not have");
      visitor.manifest(head.manifest());
      while (true) {
        byte[] before = records.digest();
        BundleRecords.RawRecord record = records.next();
        if (record.field() == BundleRecord.END_FIELD_NUMBER) {
          Intact end = BundleRecords.signature(BundleEnd.parseFrom(record.body()), before);
          records.requireEnd();
          return end;
        }
        deliver(BundlePiece.read(record, entries, cipher), visitor);
      }
    } catch (InvalidProtocolBufferException e) {
      // Omit the parser's message: a position within the record would not help the user.
      return new Broken(records.recordOffset(), "a record is malformed");
    } catch (InvalidBytes refusal) {
      return new Broken(records.recordOffset(), refusal.getMessage());
    }
  }

  private static void deliver(BundlePiece piece, Visitor visitor) {
    // Skip the creator's heads: only reconciliation needs them.
    piece.proof().ifPresent(visitor::proof);
    if (!piece.entries().isEmpty()) {
      visitor.entries(piece.entries());
    }
  }
}
