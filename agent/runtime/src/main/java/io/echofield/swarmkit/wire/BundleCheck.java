package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.wire.v1.BundleEnd;
import io.echofield.swarmkit.wire.v1.BundleRecord;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Finds how much of a bundle from an untrusted source is valid, before any of it is imported.
 *
 * <p>The creator signs a bundle at several checkpoints, each covering everything before it. The
 * valid part of a truncated or damaged file is therefore authentic. Not thread-safe.
 */
public final class BundleCheck {
  private final SwarmHash hash;
  private final Verifier verifier;
  private final Optional<Bytes> makerKey;
  private final LongConsumer progress;

  /**
   * Creates an instance.
   *
   * @param makerKey the creator's public key; empty in an open swarm, where signatures prove
   *     nothing and all undamaged content is accepted
   * @param progress receives the number of bytes read
   */
  public BundleCheck(
      SwarmHash hash, Verifier verifier, Optional<Bytes> makerKey, LongConsumer progress) {
    this.hash = hash;
    this.verifier = verifier;
    this.makerKey = makerKey;
    this.progress = progress;
  }

  /**
   * The valid part of a file.
   *
   * @param validBytes length of the valid prefix; the rest must be ignored
   * @param hasNextFile whether another file follows this one
   * @param fault the error that ended the valid part, if any
   */
  public record Extent(long validBytes, boolean hasNextFile, Optional<BundleReader.Broken> fault) {
    public boolean isIntact() {
      return fault.isEmpty();
    }
  }

  /**
   * Maximum number of HEADS records buffered while reading a file; enough for half a million logs.
   */
  private static final int HEADS_MAX = 1_024;

  /** Receives records one by one. */
  public interface RecordConsumer {
    /**
     * Receives a record for {@link BundlePiece#decode}. {@code offset} is the number of bytes read
     * so far.
     */
    void accept(Bytes payload, long offset) throws IOException;
  }

  /**
   * Returns the first record of a file, or the reason why it is not a bundle.
   *
   * @throws IOException if it cannot be read
   */
  public static Decoded<BundleHead> readHead(InputStream in) throws IOException {
    return InvalidBytes.decode("its first record is malformed", new BundleRecords(in)::readHead);
  }

  /**
   * Reads a file to its end or to the first error.
   *
   * @throws IOException if it cannot be read
   */
  public Extent check(InputStream in) throws IOException {
    BundleRecords records = new BundleRecords(in);
    long validLength = 0;
    try {
      records.readHead();
      while (true) {
        byte[] before = records.digest();
        BundleRecords.RawRecord record = records.next();
        boolean end = record.field() == BundleRecord.END_FIELD_NUMBER;
        if (end || record.field() == BundleRecord.CHECKPOINT_FIELD_NUMBER) {
          BundleReader.Intact signed =
              BundleRecords.signature(BundleEnd.parseFrom(record.body()), before);
          Limits.require(isSignedByMaker(signed), "it was not signed by its creator");
          validLength = records.offset();
          if (end) {
            records.requireEnd();
            return new Extent(validLength, signed.hasNextFile(), Optional.empty());
          }
        } else if (makerKey.isEmpty()) {
          validLength = records.offset();
        }
        progress.accept(records.offset());
      }
    } catch (InvalidProtocolBufferException e) {
      return broken(validLength, records, "a record is malformed");
    } catch (InvalidBytes refusal) {
      return broken(validLength, records, refusal.getMessage());
    }
  }

  private static Extent broken(long validLength, BundleRecords records, String reason) {
    return new Extent(
        validLength, false, Optional.of(new BundleReader.Broken(records.recordOffset(), reason)));
  }

  private boolean isSignedByMaker(BundleReader.Intact signed) {
    return makerKey.isEmpty()
        || verifier.verify(
            makerKey.get(), hash.bundleSignInput(signed.sha256()), signed.signature());
  }

  /**
   * Passes on the records in the valid part of a file, except the first. HEADS records come last,
   * because they refer to the entries.
   *
   * @throws IOException if the file cannot be read or has changed since it was checked
   */
  public static void forEachRecord(InputStream in, long validBytes, RecordConsumer consumer)
      throws IOException {
    BundleRecords records = new BundleRecords(in);
    List<Bytes> heads = new ArrayList<>();
    try {
      if (validBytes > 0) {
        records.readHead();
      }
      while (records.offset() < validBytes) {
        BundleRecords.RawRecord record = records.next();
        Bytes payload = Bytes.copyOf(record.payload());
        if (record.field() == BundleRecord.HEADS_FIELD_NUMBER) {
          if (heads.size() < HEADS_MAX) {
            heads.add(payload);
          }
        } else if (record.field() != BundleRecord.END_FIELD_NUMBER
            && record.field() != BundleRecord.CHECKPOINT_FIELD_NUMBER) {
          consumer.accept(payload, records.offset());
        }
      }
      for (Bytes payload : heads) {
        consumer.accept(payload, records.offset());
      }
    } catch (InvalidBytes refusal) {
      throw new IOException("the file changed while it was read: " + refusal.getMessage());
    }
  }
}
