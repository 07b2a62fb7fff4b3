package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import java.util.Optional;

/** Signs and verifies the notes that sources and the receiver exchange. Thread-safe. */
public final class NoteCodec {
  private static final int SIGNATURE_BYTES = 64;
  private static final int ID_BYTES = 32;

  private final SwarmHash hash;
  private final Signer signer;

  public NoteCodec(SwarmId swarm, Signer signer) {
    this.hash = new SwarmHash(swarm);
    this.signer = signer;
  }

  public Bytes encode(Author to, CollectNote note) {
    Bytes message = Bytes.copyOf(note.toByteArray());
    return message.concat(signer.sign(hash.collectSignInput(to, message)));
  }

  /** Returns a note if it is well-formed, is meant for this node, and was signed with this key. */
  public Optional<CollectNote> decode(Bytes publicKey, Bytes signed) {
    if (signed.size() <= SIGNATURE_BYTES) {
      return Optional.empty();
    }
    Bytes message = signed.slice(0, signed.size() - SIGNATURE_BYTES);
    Bytes signature = signed.slice(message.size(), signed.size());
    if (!new Ed25519Verifier()
        .verify(publicKey, hash.collectSignInput(signer.author(), message), signature)) {
      return Optional.empty();
    }
    return ProtoBytes.decode(message, CollectNote.parser())
        .filter(note -> SourceKey.isLegalName(note.getSource()));
  }

  /** Whether an untrusted offer names a download of at most this size. */
  public static boolean isValid(PieceOffer offer, int bytesMax) {
    return offer.getId().size() == ID_BYTES && offer.getSize() > 0 && offer.getSize() <= bytesMax;
  }
}
