package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.wire.v1.BundleRecord;
import io.echofield.swarmkit.wire.v1.Heads;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The content of one record of a bundle: entries, a head signature or the maker's heads; empty for
 * a record without content, such as a checkpoint.
 */
public record BundlePiece(
    List<Entry> entries, Optional<HeadSig> proof, Optional<Message.Heads> heads) {
  private static final BundlePiece EMPTY =
      new BundlePiece(List.of(), Optional.empty(), Optional.empty());

  public BundlePiece {
    entries = List.copyOf(entries);
  }

  /** Decodes a record from {@link BundleCheck#forEachRecord}. Never throws. */
  public static Decoded<BundlePiece> decode(Bytes payload, EntryCodec codec) {
    return decode(payload, codec, Optional.empty());
  }

  /** Decodes a bundle record. Without a frame key, an encrypted record decodes as empty. */
  public static Decoded<BundlePiece> decode(
      Bytes payload, EntryCodec codec, Optional<Bytes> frameKey) {
    try {
      BundleRecords.RawRecord record = BundleRecords.RawRecord.of(payload.toArray());
      return new Decoded.Accepted<>(read(record, codec, frameKey.map(KeyPurpose.FILES::cipher)));
    } catch (InvalidBytes refusal) {
      return new Decoded.Rejected<>(refusal.getMessage());
    } catch (IOException e) {
      // Reading from an array cannot fail, so the record is malformed.
      return new Decoded.Rejected<>("a record is malformed");
    }
  }

  static BundlePiece read(BundleRecords.RawRecord record, EntryCodec codec, Optional<AesSiv> cipher)
      throws InvalidBytes, IOException {
    if (record.field() != BundleRecord.ENCRYPTED_FIELD_NUMBER) {
      return read(record, codec);
    } else if (cipher.isEmpty()) {
      return EMPTY;
    }
    Bytes plain =
        cipher
            .get()
            .decrypt(Bytes.EMPTY, Bytes.copyOf(record.body()))
            .orElseThrow(() -> new InvalidBytes("a record cannot be decrypted"));
    return read(BundleRecords.RawRecord.of(plain.toArray()), codec);
  }

  private static BundlePiece read(BundleRecords.RawRecord record, EntryCodec codec)
      throws InvalidBytes, InvalidProtocolBufferException {
    return switch (record.field()) {
      case BundleRecord.HEADS_FIELD_NUMBER -> {
        Message.Heads heads = MessageFromProto.heads(Heads.parseFrom(record.body()));
        yield new BundlePiece(List.of(), Optional.empty(), Optional.of(heads));
      }
      case BundleRecord.HEAD_SIG_FIELD_NUMBER -> {
        HeadSig proof =
            PartsWire.fromProto(io.echofield.swarmkit.wire.v1.HeadSig.parseFrom(record.body()));
        yield new BundlePiece(List.of(), Optional.of(proof), Optional.empty());
      }
      case BundleRecord.ENTRIES_FIELD_NUMBER -> of(EntryLists.readEntries(record.body(), codec));
      case BundleRecord.ENTRIES_DEFLATED_FIELD_NUMBER ->
          of(
              EntryLists.readEntries(
                  RawDeflate.inflate(record.body(), "a compressed record"), codec));
      case BundleRecord.CHECKPOINT_FIELD_NUMBER -> EMPTY;
      default -> throw new InvalidBytes("a record has an unexpected type");
    };
  }

  private static BundlePiece of(List<Entry> entries) {
    return new BundlePiece(entries, Optional.empty(), Optional.empty());
  }
}
