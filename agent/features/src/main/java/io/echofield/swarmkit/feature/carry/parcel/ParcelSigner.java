package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.wire.carry.ParcelLabel;
import io.echofield.swarmkit.wire.carry.StoredParcel;
import java.util.Optional;

/** Signs this node's parcels, and verifies those of all members. Thread-safe. */
public final class ParcelSigner {
  private final SwarmHash hash;
  private final Signer signer;

  public ParcelSigner(SwarmId swarm, Signer signer) {
    this.hash = new SwarmHash(swarm);
    this.signer = signer;
  }

  public Author self() {
    return signer.author();
  }

  /**
   * Returns the signed label of a range; empty if its content belongs into the label, but has
   * changed.
   */
  public Optional<SignedParcel> sign(Shipment.Heading heading, Shipment.Packed packed) {
    int size = (int) packed.manifest().size();
    Optional<Bytes> inline =
        size <= SignedParcel.INLINE_BYTES_MAX
            ? ParcelFile.intactBlock(packed, 0)
            : Optional.of(Bytes.EMPTY);
    if (inline.isEmpty()) {
      return Optional.empty();
    }
    ParcelLabel.Builder label =
        ParcelLabel.newBuilder()
            .setOrigin(ProtoBytes.proto(self().bytes()))
            .setDestination(ProtoBytes.proto(heading.destination().bytes()))
            .setShipment(heading.name())
            .setVia(heading.via())
            .setStart(packed.start())
            .setEnd(packed.end())
            .setSize(size)
            .setFile(ProtoBytes.proto(packed.manifest().id()))
            .setContent(ProtoBytes.proto(inline.get()))
            .setDetails(ProtoBytes.proto(packed.details()));
    heading
        .task()
        .ifPresent(
            task -> label.setTask(ProtoBytes.proto(task.id().bytes())).setGeneration(task.gen()));
    Bytes encoded = ProtoBytes.encode(label.build());
    StoredParcel stored =
        StoredParcel.newBuilder()
            .setLabel(ProtoBytes.proto(encoded))
            .setSignature(ProtoBytes.proto(signer.sign(hash.parcelSignInput(encoded))))
            .build();
    return Optional.of(
        SignedParcel.read(stored)
            .orElseThrow(() -> new IllegalStateException("invalid label for " + heading.name())));
  }

  public boolean isSignedBy(Member origin, SignedParcel parcel) {
    return new Ed25519Verifier()
        .verify(
            origin.publicKey(),
            hash.parcelSignInput(ProtoBytes.bytes(parcel.stored().getLabel())),
            ProtoBytes.bytes(parcel.stored().getSignature()));
  }
}
