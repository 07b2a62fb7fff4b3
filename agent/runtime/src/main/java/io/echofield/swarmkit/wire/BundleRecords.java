package io.echofield.swarmkit.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.wire.v1.BundleEnd;
import io.echofield.swarmkit.wire.v1.BundleRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Reads a bundle record by record, keeping a running digest. Sizes are checked before anything is
 * parsed. Not thread-safe.
 */
final class BundleRecords {
  /**
   * Maximum number of wrapped keys to read. Further ones are ignored, since each costs a key
   * agreement.
   */
  private static final int WRAPPED_KEYS_MAX = 4;

  private final InputStream in;
  private final MessageDigest digest = SwarmHash.sha256();
  private long offset;
  private long recordOffset;

  /** Creates a reader. {@code in} should be buffered. */
  BundleRecords(InputStream in) {
    this.in = in;
  }

  /**
   * A raw record: the field number of its type, and its unparsed content. Entries stay unparsed,
   * because re-encoding could change the original bytes.
   *
   * @param payload the whole record without its length and checksum
   */
  @SuppressWarnings("ArrayRecordComponent")
  record RawRecord(int field, byte[] body, byte[] payload) {
    static RawRecord of(byte[] payload) throws IOException, InvalidBytes {
      CodedInputStream record = CodedInputStream.newInstance(payload);
      int tag = record.readTag();
      Limits.require(
          WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED,
          "a record is malformed");
      byte[] body = record.readByteArray();
      Limits.require(record.isAtEnd(), "a record is malformed");
      return new RawRecord(WireFormat.getTagFieldNumber(tag), body, payload);
    }
  }

  /** Reads the beginning of a bundle. */
  BundleHead readHead() throws IOException, InvalidBytes {
    Limits.require(
        BundleReader.isBundle(readBytes(BundleFormat.MAGIC.length)), BundleHead.NOT_A_BUNDLE);
    return readHead(next());
  }

  private static BundleHead readHead(RawRecord record)
      throws InvalidBytes, InvalidProtocolBufferException {
    Limits.require(
        record.field() == BundleRecord.MANIFEST_FIELD_NUMBER, "it does not begin with a manifest");
    io.echofield.swarmkit.wire.v1.BundleManifest manifest =
        io.echofield.swarmkit.wire.v1.BundleManifest.parseFrom(record.body());
    boolean encrypted = manifest.getVersion() == BundleFormat.ENCRYPTED_VERSION;
    Limits.require(
        encrypted || manifest.getVersion() == BundleFormat.VERSION,
        Texts.format(
            "it has version %d, this program supports %d",
            Integer.toUnsignedLong(manifest.getVersion()), BundleFormat.ENCRYPTED_VERSION));
    return new BundleHead(
        new SwarmId(Limits.fixedBytes(manifest.getSwarmId(), SwarmId.BYTES, "swarm id")),
        new BundleManifest(
            new Author(Limits.fixedBytes(manifest.getMaker(), Author.BYTES, "maker")),
            Limits.time(manifest.getHlc()),
            Limits.unsigned(manifest.getEntries()),
            Limits.unsigned(manifest.getVolume()),
            NodeId.isLegal(manifest.getName()) ? manifest.getName() : ""),
        encrypted
            ? Optional.of(Limits.fixedBytes(manifest.getKeyId(), KeyPurpose.ID_BYTES, "key id"))
            : Optional.empty(),
        manifest.getWrappedKeysList().stream().limit(WRAPPED_KEYS_MAX).map(Limits::bytes).toList());
  }

  RawRecord next() throws IOException, InvalidBytes {
    recordOffset = offset;
    ByteBuffer header = ByteBuffer.wrap(readBytes(BundleFormat.RECORD_HEADER_BYTES));
    int length = header.getInt();
    Limits.require(
        length > 0 && length <= BundleFormat.RECORD_BYTES_MAX, "a record has a wrong length");
    byte[] payload = readBytes(length);
    Limits.require(header.getInt() == BundleFormat.crc(payload), "a record is damaged");
    return RawRecord.of(payload);
  }

  /**
   * Returns the signature in a checkpoint or end record, after checking its digest.
   *
   * @param expectedDigest {@link #digest} before the record was read
   */
  static BundleReader.Intact signature(BundleEnd end, byte[] expectedDigest) throws InvalidBytes {
    Bytes signed = Limits.fixedBytes(end.getSha256(), expectedDigest.length, "digest");
    Limits.require(
        signed.equals(Bytes.copyOf(expectedDigest)), "its digest does not match its content");
    return new BundleReader.Intact(
        signed,
        Limits.fixedBytes(end.getSignature(), FrameEnvelope.SIGNATURE_BYTES, "signature"),
        end.getMore());
  }

  /** Refuses anything after the last record. */
  void requireEnd() throws IOException, InvalidBytes {
    Limits.require(in.read() < 0, "it has trailing data");
  }

  /** Returns the digest of all bytes so far. */
  byte[] digest() {
    return SwarmHash.peekDigest(digest);
  }

  /** Returns the number of bytes read. */
  long offset() {
    return offset;
  }

  /** Returns the offset of the last record. */
  long recordOffset() {
    return recordOffset;
  }

  private byte[] readBytes(int count) throws IOException, InvalidBytes {
    byte[] bytes = in.readNBytes(count);
    Limits.require(bytes.length == count, "it ends too early");
    digest.update(bytes);
    offset += count;
    return bytes;
  }
}
