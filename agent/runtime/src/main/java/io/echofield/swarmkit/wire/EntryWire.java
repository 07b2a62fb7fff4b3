package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;

/**
 * Encodes and decodes the canonical bytes of entries, as the header comment of {@code entry.proto}
 * defines them.
 *
 * <p>Decoding depends only on the bytes, so that all nodes store the same entries. It is strict: it
 * refuses a form that another reader could understand differently, and any field or body that this
 * version does not know. Immutable.
 */
public final class EntryWire implements EntryCodec {
  private static final byte SIGNATURE_TAG = 0x7a;
  private static final byte SIGNATURE_BYTES = 64;

  private final SwarmHash hash;

  public EntryWire(SwarmHash hash) {
    this.hash = hash;
  }

  @Override
  public Entry compose(Draft draft, Signer signer) {
    if (!signer.author().equals(draft.log().author())) {
      throw new IllegalArgumentException("an entry must be composed by the author of its log");
    }
    Bytes unsigned = EntryHeader.write(draft.log(), draft.seq()).concat(encodeWithoutHeader(draft));
    Bytes canonical =
        draft.body().requiresSignature() ? appendSignature(unsigned, signer) : unsigned;
    if (canonical.size() > Entry.BYTES_MAX) {
      throw new IllegalArgumentException(
          "an entry has at most "
              + Entry.BYTES_MAX
              + " bytes but this would have "
              + canonical.size());
    }
    Entry entry =
        Decoding.orThrow(
            decode(canonical),
            reason -> new IllegalArgumentException("entry violates a limit: " + reason));
    if (!entry.body().equals(draft.body())) {
      throw new IllegalArgumentException(
          "entry cannot be encoded: strings must be valid Unicode, attempts 1 to "
              + BodyFromProto.ATTEMPTS_MAX);
    }
    return entry;
  }

  @Override
  public Decoded<Entry> decode(Bytes canonical) {
    // The syntax is checked before protobuf parses, so only the text encoding can be wrong.
    return InvalidBytes.decode("text is not UTF-8", () -> read(canonical));
  }

  private Entry read(Bytes canonical) throws InvalidBytes, InvalidProtocolBufferException {
    Limits.require(canonical.size() <= Entry.BYTES_MAX, "entry too large");
    byte[] array = canonical.toArray();
    EntryHeader header = EntryHeader.read(array);
    StrictSyntax.check(EntryShape.ENTRY, array, header.bytes(), EntryHeader.fieldMask());
    io.echofield.swarmkit.wire.v1.Entry proto =
        io.echofield.swarmkit.wire.v1.Entry.parser()
            .parseFrom(array, header.bytes(), array.length - header.bytes());
    Body body = BodyFromProto.read(proto);
    boolean signed = checkSignatureField(proto, array, body);
    Bytes task = Limits.bytes(proto.getTask());
    TaskReference.check(body, task);
    Limits.require(
        !(body instanceof Body.EpochStart) || header.seq() == 1, "epoch start not at seq 1");
    return new Entry(
        hash.entryId(canonical),
        header.log(),
        header.seq(),
        proto.getGroup(),
        task,
        Limits.time(proto.getHlc()),
        body,
        canonical,
        signed);
  }

  /**
   * Checks that a signature is present if and only if the kind requires it, and that it is the last
   * field.
   */
  private static boolean checkSignatureField(
      io.echofield.swarmkit.wire.v1.Entry proto, byte[] array, Body body) throws InvalidBytes {
    boolean signed = !proto.getSignature().isEmpty();
    Limits.require(signed || !body.requiresSignature(), "signature missing");
    Limits.require(!signed || body.requiresSignature(), "signature on a kind without one");
    int at = array.length - Entry.SIGNATURE_FIELD_BYTES;
    Limits.require(
        !signed
            || (proto.getSignature().size() == SIGNATURE_BYTES
                && array[at] == SIGNATURE_TAG
                && array[at + 1] == SIGNATURE_BYTES),
        "signature not the last 66 bytes");
    return signed;
  }

  private Bytes appendSignature(Bytes unsigned, Signer signer) {
    return unsigned
        .concat(Bytes.copyOf(new byte[] {SIGNATURE_TAG, SIGNATURE_BYTES}))
        .concat(signer.sign(hash.entrySignInput(unsigned)));
  }

  private static Bytes encodeWithoutHeader(Draft draft) {
    io.echofield.swarmkit.wire.v1.Entry.Builder rest =
        io.echofield.swarmkit.wire.v1.Entry.newBuilder()
            .setGroup(draft.group())
            .setTask(Limits.proto(draft.task()))
            .setHlc(draft.hlc().bits());
    return Bytes.copyOf(BodyToProto.set(rest, draft.body()).build().toByteArray());
  }
}
