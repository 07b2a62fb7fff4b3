package io.echofield.swarmkit.wire;

import com.google.protobuf.CodedOutputStream;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Encodes and decodes frames, as the header comment of {@code frame.proto} defines them: version,
 * sender, body, optional signature, MAC. If encryption is enabled, {@link FrameCipher} replaces the
 * MAC.
 *
 * <p>Decoding checks size, MAC, version, syntax and ranges in this order, so that bytes from
 * outside the swarm are never parsed. Unknown fields of messages are skipped; entries are strict.
 * Immutable.
 */
public final class FrameWire implements FrameCodec {
  /**
   * Maximum overhead of a DELTA frame in bytes: version 2, sender 8, body tag and length 4, log 15,
   * first seq 6, MAC 9.
   */
  static final int OVERHEAD_BYTES = 44;

  /**
   * Maximum overhead of a fragment frame in bytes: version 2, sender 8, body tag and length 3, ID
   * 9, total 3, offset 3, tag and length of the data 3, MAC 9.
   */
  private static final int FRAG_OVERHEAD_BYTES = 40;

  /**
   * Maximum size of a frame's envelope in bytes: version 2, sender 8, body tag and length 4, MAC 9.
   */
  static final int ENVELOPE_BYTES = 23;

  /**
   * Frame size, that of the largest radio frame, up to which trial compression determines how many
   * entries fit. That takes 20 µs per entry.
   */
  private static final int TRIAL_COMPRESSION_BYTES_MAX = 1_024;

  private static final int FRAME_BYTES_MIN = 2 + FrameEnvelope.MAC_FIELD_BYTES;

  /**
   * The bytes that identify a health history frame: an empty ENTRIES, then the tag of the field
   * {@code history}.
   */
  private static final Bytes HISTORY_MARK = Bytes.ofHex("3a006a");

  private final SwarmHash hash;
  private final FrameKeySource keys;
  private final Author self;
  private final EntryCodec entries;
  private final boolean compressing;
  private final FrameCipher cipher = new FrameCipher();

  /** Codec of the open swarm on the same topics, to distinguish its frames from foreign ones. */
  private final Optional<FrameWire> openSwarmCodec;

  /**
   * Creates a codec that reads every frame and writes uncompressed ones, so that a message gives
   * the same frame on every machine.
   *
   * @param frameKey key of the MAC
   * @param self sender of every frame
   */
  public FrameWire(SwarmHash hash, Bytes frameKey, Author self, EntryCodec entries) {
    this(hash, fixedKeys(frameKey), self, entries, false, Optional.empty());
  }

  /**
   * Creates a codec that writes uncompressed frames and fetches the current keys for each frame.
   */
  public FrameWire(SwarmHash hash, FrameKeySource keys, Author self, EntryCodec entries) {
    this(hash, keys, self, entries, false, Optional.empty());
  }

  private FrameWire(
      SwarmHash hash,
      FrameKeySource keys,
      Author self,
      EntryCodec entries,
      boolean compressing,
      Optional<FrameWire> openSwarmCodec) {
    this.hash = hash;
    this.keys = keys;
    this.self = self;
    this.entries = entries;
    this.compressing = compressing;
    this.openSwarmCodec = openSwarmCodec;
  }

  private static FrameKeySource fixedKeys(Bytes frameKey) {
    FrameKeys keys = FrameKeys.of(frameKey);
    return () -> keys;
  }

  /**
   * Returns a codec that compresses entries where that is shorter. Compressed bytes and their
   * number may differ between machines; the decoded message does not.
   */
  public FrameWire compressing() {
    return new FrameWire(hash, keys, self, entries, true, openSwarmCodec);
  }

  /**
   * Returns a copy of this closed-swarm codec that also recognises frames from an open swarm on the
   * same topics.
   */
  public FrameWire recognisingOpenSwarm(SwarmHash openHash, Bytes openFrameKey) {
    FrameWire other = new FrameWire(openHash, openFrameKey, self, entries);
    return new FrameWire(hash, keys, self, entries, compressing, Optional.of(other));
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if the message breaks a limit or the frame would exceed {@link
   *     #FRAME_BYTES_MAX}
   */
  @Override
  public Bytes encode(Message message, Optional<Signer> signer) {
    Bytes unsigned = encodeUnsigned(MessageToProto.of(message, compressing));
    Bytes covered = signer.map(key -> appendSignature(unsigned, key)).orElse(unsigned);
    Bytes frame = protect(covered, false, isRoster(message));
    if (frame.size() > FRAME_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a frame has at most " + FRAME_BYTES_MAX + " bytes but this would have " + frame.size());
    }
    return frame;
  }

  /** Returns a frame that carries an encoded part of a health history message. */
  Bytes withHistory(byte[] part) {
    Bytes covered =
        encodeUnsigned(
            new FrameBodies.Body(FrameBodies.ENTRIES, Bytes.EMPTY),
            new FrameBodies.Body(FrameEnvelope.HISTORY_FIELD, part));
    return protect(covered, true, false);
  }

  private static boolean isRoster(Message message) {
    List<Entry> entries = List.of();
    if (message instanceof Message.Entries batch) {
      entries = batch.entries();
    } else if (message instanceof Message.Delta delta) {
      entries = delta.entries();
    }
    return !entries.isEmpty()
        && entries.stream().allMatch(entry -> entry.body() instanceof Body.RosterItem);
  }

  /**
   * Encrypts a frame or appends its MAC. During a key rotation, the old key encrypts only the
   * roster, which delivers the new key to members (K-18).
   */
  private Bytes protect(Bytes covered, boolean history, boolean roster) {
    FrameKeys frameKeys = keys.get();
    if (frameKeys.encrypted()) {
      return cipher.encrypt(roster ? frameKeys.current() : frameKeys.newest(), covered, history);
    }
    return covered.concat(macField(frameKeys.current(), covered));
  }

  /** Returns a codec for transfer packets that uses the same keys. */
  public TransferWire transfers() {
    return new TransferWire(keys);
  }

  /** Returns the number of bytes that encryption currently adds to each frame. */
  int extraBytes() {
    return keys.get().encrypted() ? FrameCipher.EXTRA_BYTES : 0;
  }

  /** Whether a payload starts like a health history frame. */
  public static boolean hasHistory(Bytes payload) {
    int end = FrameCipher.HEADER_BYTES + HISTORY_MARK.size();
    return FrameCipher.isEncrypted(payload)
        ? FrameCipher.isHistory(payload)
        : payload.size() > end && payload.slice(FrameCipher.HEADER_BYTES, end).equals(HISTORY_MARK);
  }

  @Override
  public Decoded<Frame> decode(Bytes frame) {
    return InvalidBytes.decode("frame malformed", () -> read(frame));
  }

  @Override
  public Optional<Author> claimedSender(Bytes frame) {
    return senderOf(frame);
  }

  /** Returns the claimed sender of a frame from any swarm, without checking the MAC. */
  public static Optional<Author> senderOf(Bytes frame) {
    if (FrameCipher.isEncrypted(frame)) {
      return Optional.of(FrameCipher.sender(frame));
    }
    try {
      int covered = Math.max(0, frame.size() - FrameEnvelope.MAC_FIELD_BYTES);
      return FrameEnvelope.read(frame.slice(0, covered).toArray()).sender();
    } catch (InvalidBytes refusal) {
      return Optional.empty();
    }
  }

  @Override
  public int overheadBytes() {
    return OVERHEAD_BYTES + extraBytes();
  }

  @Override
  public int entryBytes(int canonicalBytes) {
    return fieldBytes(canonicalBytes);
  }

  @Override
  public int deltaEntryBytes(int canonicalBytes) {
    return fieldBytes(canonicalBytes - EntryHeader.BYTES_MIN);
  }

  /**
   * {@inheritDoc}
   *
   * <p>Small frames are filled by compressed size. Large frames are filled by uncompressed size,
   * because an extra frame adds little overhead and measuring would cost as much as compressing.
   */
  @Override
  public int countFittingDelta(List<Entry> run, int frameBytesMax) {
    int count = FrameCodec.super.countFittingDelta(run, frameBytesMax);
    if (compressing && frameBytesMax <= TRIAL_COMPRESSION_BYTES_MAX) {
      while (count < run.size()
          && encode(new Message.Delta(run.subList(0, count + 1)), Optional.empty()).size()
              <= frameBytesMax) {
        count++;
      }
    }
    return count;
  }

  @Override
  public int rangesOverheadBytes() {
    return ENVELOPE_BYTES + RangesWire.OVERHEAD_BYTES + extraBytes();
  }

  @Override
  public int rangeBytes(Bytes before, Message.Ranges.Range range) {
    return RangesWire.rangeBytes(before, range);
  }

  @Override
  public int fragOverheadBytes() {
    return FRAG_OVERHEAD_BYTES + extraBytes();
  }

  private Frame read(Bytes frame) throws InvalidBytes {
    Bytes covered = authenticate(frame);
    FrameEnvelope envelope = FrameEnvelope.read(covered.toArray());
    Message message = FrameBodies.read(envelope.kind(), envelope.body(), entries);
    Bytes signedPart =
        envelope.signature().isEmpty()
            ? Bytes.EMPTY
            : hash.frameSignInput(covered.slice(0, envelope.signedBytes()));
    return new Frame(envelope.sender(), message, envelope.signature(), signedPart);
  }

  /**
   * Authenticates a frame and returns its plaintext without the MAC. Rejects frames from outside
   * the swarm.
   */
  Bytes authenticate(Bytes frame) throws InvalidBytes {
    Limits.require(frame.size() <= FRAME_BYTES_MAX, "frame too large");
    Limits.require(frame.size() >= FRAME_BYTES_MIN, "frame too short");
    FrameKeys frameKeys = keys.get();
    Optional<Bytes> current = unprotect(frameKeys.current(), frame);
    Optional<Bytes> covered = current.or(() -> unprotectWithAny(frameKeys.accepted(), frame));
    if (covered.isEmpty()) {
      boolean earlier = unprotectWithAny(frameKeys.earlier(), frame).isPresent();
      if (earlier
          || openSwarmCodec
              .flatMap(other -> other.unprotect(other.keys.get().current(), frame))
              .isPresent()) {
        throw refusal(frame, earlier ? EARLIER_KEY : OPEN_SWARM);
      }
      throw new InvalidBytes(WRONG_MAC);
    }
    boolean encrypted = FrameCipher.isEncrypted(frame);
    if (frameKeys.encrypted() && !encrypted) {
      throw refusal(frame, NOT_ENCRYPTED);
    } else if (encrypted && !frameKeys.encrypted()) {
      keys.onEncryptedFrame();
    }
    if (current.isEmpty()) {
      keys.onAcceptedKeyUsed();
    }
    return covered.get();
  }

  private InvalidBytes refusal(Bytes frame, String reason) {
    return new InvalidBytes(senderOf(frame).equals(Optional.of(self)) ? OWN_EARLIER_KEY : reason);
  }

  private Optional<Bytes> unprotect(Bytes key, Bytes frame) {
    if (FrameCipher.isEncrypted(frame)) {
      return cipher.decrypt(key, frame);
    }
    Bytes covered = frame.slice(0, frame.size() - FrameEnvelope.MAC_FIELD_BYTES);
    Bytes field = frame.slice(covered.size(), frame.size());
    return macField(key, covered).equals(field) ? Optional.of(covered) : Optional.empty();
  }

  private Optional<Bytes> unprotectWithAny(List<Bytes> others, Bytes frame) {
    return others.stream().flatMap(key -> unprotect(key, frame).stream()).findFirst();
  }

  private Bytes encodeUnsigned(FrameBodies.Body... fields) {
    byte[] bytes =
        EntryLists.write(out -> {
          out.writeUInt32(FrameEnvelope.VERSION_FIELD, FrameEnvelope.VERSION);
          out.writeByteArray(FrameEnvelope.SENDER_FIELD, self.bytes().toArray());
          for (FrameBodies.Body field : fields) {
            out.writeByteArray(field.kind(), field.bytes().toArray());
          }
        });
    return Bytes.copyOf(bytes);
  }

  private Bytes appendSignature(Bytes unsigned, Signer signer) {
    if (!signer.author().equals(self)) {
      throw new IllegalArgumentException("a frame must be signed by its sender");
    }
    return unsigned
        .concat(
            Bytes.copyOf(new byte[] {FrameEnvelope.SIGNATURE_TAG, FrameEnvelope.SIGNATURE_BYTES}))
        .concat(signer.sign(hash.frameSignInput(unsigned)));
  }

  /** Returns tag and MAC, little-endian as protobuf writes a fixed64. */
  private Bytes macField(Bytes key, Bytes covered) {
    long mac = Long.reverseBytes(hash.frameMac(key, covered));
    ByteBuffer field = ByteBuffer.allocate(FrameEnvelope.MAC_FIELD_BYTES);
    return Bytes.copyOf(field.put(FrameEnvelope.MAC_TAG).putLong(mac).array());
  }

  /** Returns the size of a length-delimited field with a tag of one byte. */
  private static int fieldBytes(int length) {
    return 1 + CodedOutputStream.computeUInt32SizeNoTag(length) + length;
  }
}
