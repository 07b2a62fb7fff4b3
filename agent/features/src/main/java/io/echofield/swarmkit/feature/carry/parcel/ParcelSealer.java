package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.Hpke;
import io.echofield.swarmkit.security.X25519Keys;
import io.echofield.swarmkit.wire.carry.ParcelLabel;
import io.echofield.swarmkit.wire.carry.Seal;
import io.echofield.swarmkit.wire.carry.SealedLabel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Seals this node's parcels, and opens those from and for it (Y-32). Thread-safe.
 *
 * <p>A parcel's key follows from this node's key and from all that the parcel says, without a
 * counter or a random number. So a stop that was cut continues with the same bytes, and a restored
 * or cloned node cannot use one key for two contents.
 */
public final class ParcelSealer {
  /** A sealed parcel is at most this much larger. */
  static final int OVERHEAD_BYTES =
      (int) SealedContent.sealedSize(SignedParcel.CONTENT_BYTES_MAX)
          - SignedParcel.CONTENT_BYTES_MAX;

  private static final String DOMAIN = "echofield sealed parcel v1";

  private final SwarmId swarm;
  private final Sealing.Keys keys;
  private final Sealing.Declared declarations;

  /** The key for which a shipment is sealed; {@code publicKey} is an Ed25519 key. */
  record Recipient(Bytes publicKey, boolean isAuthority) {}

  /** What a sealed label hides, and the context that opens the content. */
  public record Opened(SealedLabel label, Hpke context, boolean isForAuthority) {}

  public ParcelSealer(SwarmId swarm, Sealing.Keys keys, Sealing.Declared declarations) {
    this.swarm = swarm;
    this.declarations = declarations;
    this.keys = keys;
  }

  Sealing declaredBy(Author member) {
    return declarations.by(member);
  }

  /** Returns for whom a shipment is sealed; empty if its destination opens no sealed parcels. */
  Optional<Recipient> recipientOf(String shipment, Member destination, Sealing declared) {
    return declared == Sealing.NONE
        ? Optional.empty()
        : Optional.of(
            declared == Sealing.OWN_AND_AUTHORITY_KEY && SignedParcel.isInheritable(shipment)
                ? authority()
                : new Recipient(destination.publicKey(), false));
  }

  private Recipient authority() {
    return new Recipient(keys.authorityPublicKey(), true);
  }

  /** Reads a range once, and returns its sealed form; empty if its content has changed. */
  Optional<Shipment.Packed> seal(String shipment, Shipment.Packed plain, Recipient recipient) {
    Bytes info = info(keys.own().author(), shipment, plain.start(), plain.end());
    Bytes label =
        ProtoBytes.encode(
            SealedLabel.newBuilder()
                .setSize((int) plain.manifest().size())
                .setFile(ProtoBytes.proto(plain.manifest().id()))
                .setDetails(ProtoBytes.proto(plain.details()))
                .build());
    Bytes salt = derive("salt", recipient.publicKey().concat(info).concat(label));
    try {
      Hpke context = senderContext(salt, recipient, info);
      Seal seal =
          Seal.newBuilder()
              .setEncapsulatedKey(ProtoBytes.proto(context.encapsulatedKey()))
              .setSalt(ProtoBytes.proto(salt))
              .setForAuthority(recipient.isAuthority())
              .setLabel(ProtoBytes.proto(context.seal(0, Bytes.EMPTY, label)))
              .build();
      Manifest.Content content = SealedContent.sealing(context, plain);
      Manifest manifest = Manifest.of(SealedContent.sealedSize(plain.manifest().size()), content);
      return Optional.of(
          new Shipment.Packed(
              plain.start(), plain.end(), ProtoBytes.encode(seal), manifest, content));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("a key that has signed is no valid key", e);
    }
  }

  /**
   * Opens the label of a sealed parcel, whose signature has been verified. Returns empty if this
   * node lacks the key, or the parcel is malformed.
   *
   * @param members finds a present or former member
   */
  Optional<Opened> open(SignedParcel parcel, Function<Author, Optional<Member>> members) {
    ParcelLabel outer = parcel.label();
    Seal seal =
        ProtoBytes.decode(ProtoBytes.bytes(outer.getDetails()), Seal.parser())
            .orElse(Seal.getDefaultInstance());
    Bytes info = info(parcel.origin(), parcel.shipment().name(), outer.getStart(), outer.getEnd());
    try {
      return (parcel.origin().equals(keys.own().author())
              ? originContext(seal, () -> members.apply(parcel.destination()), info)
              : recipientContext(seal, info))
          .flatMap(context -> openLabel(seal, context))
          .filter(opened -> opened.label().getSize() >= 0)
          .filter(opened -> SealedContent.sealedSize(opened.label().getSize()) == outer.getSize());
    } catch (InvalidKeyException e) {
      return Optional.empty();
    }
  }

  private static Optional<Opened> openLabel(Seal seal, Hpke context) {
    return context
        .open(0, Bytes.EMPTY, ProtoBytes.bytes(seal.getLabel()))
        .flatMap(label -> ProtoBytes.decode(label, SealedLabel.parser()))
        .map(label -> new Opened(label, context, seal.getForAuthority()));
  }

  private Optional<Hpke> originContext(
      Seal seal, Supplier<Optional<Member>> destination, Bytes info) throws InvalidKeyException {
    Optional<Recipient> recipient =
        seal.getForAuthority()
            ? Optional.of(authority())
            : destination.get().map(member -> new Recipient(member.publicKey(), false));
    return recipient.isEmpty()
        ? Optional.empty()
        : Optional.of(senderContext(ProtoBytes.bytes(seal.getSalt()), recipient.get(), info));
  }

  private Hpke senderContext(Bytes salt, Recipient recipient, Bytes info)
      throws InvalidKeyException {
    return Hpke.ofSender(derive("key", salt), X25519Keys.ofEd25519(recipient.publicKey()), info);
  }

  private Optional<Hpke> recipientContext(Seal seal, Bytes info) throws InvalidKeyException {
    Optional<Ed25519Signer> key =
        seal.getForAuthority() ? keys.authority() : Optional.of(keys.own());
    return key.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Hpke.ofRecipient(
                ProtoBytes.bytes(seal.getEncapsulatedKey()),
                X25519Keys.secretOfSeed(key.get().seed()),
                X25519Keys.ofEd25519(key.get().publicKey()),
                info));
  }

  /** It has no destination, because a later base opens the parcels of a former one. */
  private Bytes info(Author origin, String shipment, long start, long end) {
    byte[] range = ByteBuffer.allocate(2 * Long.BYTES).putLong(start).putLong(end).array();
    return text(DOMAIN)
        .concat(swarm.bytes())
        .concat(origin.bytes())
        .concat(Bytes.copyOf(range))
        .concat(text(shipment));
  }

  private Bytes derive(String purpose, Bytes input) {
    return Hashes.hmac(keys.own().seed(), text(DOMAIN + " " + purpose).concat(input).toArray());
  }

  /** Returns a string with a zero byte at its end. */
  private static Bytes text(String ascii) {
    return Bytes.copyOf((ascii + "\0").getBytes(StandardCharsets.US_ASCII));
  }
}
