package io.echofield.swarmkit.app.nearby;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.security.Ed25519Verifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The announcement that a cut-off member broadcasts on its local networks (N-8). It is signed with
 * the member's own key, so that a member that missed a rotation of the swarm key is still found.
 *
 * @param port the port of the member's hub
 * @param brokerPort the port of the member's embedded broker; 0 if it does not listen for other
 *     machines
 * @param pin the pin of the TLS key that the hub and the broker present
 * @param linked whether the member's regular links reach any other member
 * @param reachesOperator whether the member reaches an operator over any link; false for an
 *     operator
 */
public record HubAnnouncement(
    Author member,
    long rosterVersion,
    int port,
    int brokerPort,
    Bytes pin,
    boolean linked,
    boolean reachesOperator) {
  private static final Bytes MAGIC = Bytes.copyOf("EFN1".getBytes(StandardCharsets.US_ASCII));
  private static final Bytes SIGNATURE_CONTEXT =
      Bytes.copyOf("echofield neighbour v1\0".getBytes(StandardCharsets.US_ASCII));
  private static final int PIN_BYTES = 32;
  private static final int SIGNATURE_BYTES = 64;
  private static final int FIELD_BYTES = 4 + Author.BYTES + PIN_BYTES + 4 + 2 + 2 + 1;
  private static final int FLAG_LINKED = 1;
  private static final int FLAG_REACHES_OPERATOR = 2;

  /** Returns the datagram, which is valid only if it comes from {@code address}. */
  Bytes toSignedDatagram(Signer signer, SwarmId swarm, Bytes address) {
    ByteBuffer numbers = ByteBuffer.allocate(4 + 2 + 2 + 1);
    numbers.putInt((int) rosterVersion).putShort((short) port).putShort((short) brokerPort);
    numbers.put(
        (byte) ((linked ? FLAG_LINKED : 0) | (reachesOperator ? FLAG_REACHES_OPERATOR : 0)));
    Bytes fields = MAGIC.concat(member.bytes()).concat(pin).concat(Bytes.copyOf(numbers.array()));
    return fields.concat(signer.sign(signatureInput(swarm, fields, address)));
  }

  /** Reads a datagram without checking its signature; empty if it is not a valid announcement. */
  static Optional<HubAnnouncement> read(Bytes datagram) {
    if (datagram.size() != FIELD_BYTES + SIGNATURE_BYTES || !datagram.startsWith(MAGIC)) {
      return Optional.empty();
    }
    int pinAt = MAGIC.size() + Author.BYTES;
    ByteBuffer numbers = ByteBuffer.wrap(datagram.slice(pinAt + PIN_BYTES, FIELD_BYTES).toArray());
    long version = Integer.toUnsignedLong(numbers.getInt());
    int port = Short.toUnsignedInt(numbers.getShort());
    int brokerPort = Short.toUnsignedInt(numbers.getShort());
    int flags = numbers.get();
    Author member = new Author(datagram.slice(MAGIC.size(), pinAt));
    Bytes pin = datagram.slice(pinAt, pinAt + PIN_BYTES);
    if (port == 0) {
      return Optional.empty();
    }
    return Optional.of(
        new HubAnnouncement(
            member,
            version,
            port,
            brokerPort,
            pin,
            (flags & FLAG_LINKED) != 0,
            (flags & FLAG_REACHES_OPERATOR) != 0));
  }

  /** Whether this key signed a datagram that {@link #read} accepts, for this swarm and address. */
  static boolean isSigned(Bytes datagram, Bytes publicKey, SwarmId swarm, Bytes address) {
    Bytes covered = signatureInput(swarm, datagram.slice(0, FIELD_BYTES), address);
    return new Ed25519Verifier()
        .verify(publicKey, covered, datagram.slice(FIELD_BYTES, datagram.size()));
  }

  private static Bytes signatureInput(SwarmId swarm, Bytes fields, Bytes address) {
    return SIGNATURE_CONTEXT.concat(swarm.bytes()).concat(fields).concat(address);
  }
}
