package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.membership.keys.Invitation.Purpose;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EnrolWire;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * Builds and reads the two messages with which a machine joins.
 *
 * <p>The request is signed with the machine's key, over a domain string, the invitation's ID and
 * the public key. So nobody can register another machine's key.
 */
public final class JoinMessages {
  private static final Bytes SIGNATURE_DOMAIN =
      Bytes.copyOf("echofield join v1\0".getBytes(StandardCharsets.US_ASCII));

  private JoinMessages() {}

  public static EnrolMessage.JoinRequest createRequest(
      Invitation invitation,
      NodeId name,
      Optional<SwarmId> swarm,
      long session,
      boolean usedKey,
      Signer self,
      SecureRandom random) {
    Bytes signature = self.sign(signedBytes(invitation, self.publicKey()));
    Bytes wish =
        EnrolWire.encode(
            new EnrolMessage.JoinDetails(
                name.text(),
                self.publicKey(),
                swarm,
                signature,
                true,
                true,
                Optional.of(session),
                usedKey));
    Bytes id = invitation.id();
    Bytes nonce = Invitation.nonce(random);
    return new EnrolMessage.JoinRequest(
        id, nonce, invitation.seal(Purpose.REQUEST, nonce, id, wish));
  }

  /**
   * Decrypts and verifies a request; empty if the sender does not know the invitation's secret or
   * the key's owner did not sign it.
   */
  static Optional<EnrolMessage.JoinDetails> openRequest(
      Invitation invitation, EnrolMessage.JoinRequest request) {
    return invitation
        .open(Purpose.REQUEST, request.nonce(), invitation.id(), request.sealed())
        .map(EnrolWire::decodeJoinDetails)
        .flatMap(read -> read.fold(Optional::of, reason -> Optional.empty()))
        .filter(wish ->
            new Ed25519Verifier()
                .verify(
                    wish.publicKey(), signedBytes(invitation, wish.publicKey()), wish.signature()));
  }

  /**
   * Builds an answer that is valid for one request only, since a link may still hold old answers.
   */
  public static Bytes createAnswer(
      Invitation invitation,
      EnrolMessage.JoinRequest request,
      Bytes joinerKey,
      EnrolMessage.Grant grant,
      SecureRandom random) {
    Bytes nonce = Invitation.nonce(random);
    Bytes associatedData = joinerKey.concat(request.nonce());
    Bytes sealed = invitation.seal(Purpose.ANSWER, nonce, associatedData, EnrolWire.encode(grant));
    return EnrolWire.encode(
        new EnrolMessage.JoinAnswer(
            invitation.id(), new Ed25519Verifier().author(joinerKey), nonce, sealed));
  }

  /**
   * Returns the inviting node's answer; empty if it is for another machine or request, or not
   * authentic.
   */
  public static Optional<EnrolMessage.Grant> openAnswer(
      Invitation invitation,
      EnrolMessage.JoinRequest request,
      Signer self,
      EnrolMessage.JoinAnswer answer) {
    if (!answer.invitation().equals(invitation.id()) || !answer.joiner().equals(self.author())) {
      return Optional.empty();
    }
    return invitation
        .open(
            Purpose.ANSWER,
            answer.nonce(),
            self.publicKey().concat(request.nonce()),
            answer.sealed())
        .map(EnrolWire::decodeGrant)
        .flatMap(
            (Decoded<EnrolMessage.Grant> read) -> read.fold(Optional::of, why -> Optional.empty()));
  }

  private static Bytes signedBytes(Invitation invitation, Bytes publicKey) {
    return SIGNATURE_DOMAIN.concat(invitation.id()).concat(publicKey);
  }
}
