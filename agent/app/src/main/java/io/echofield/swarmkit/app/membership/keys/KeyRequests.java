package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.wire.EnrolMessage.KeyRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;

/** Creates and checks the signed requests of members that cannot read the swarm's frames. */
public final class KeyRequests {
  private static final Bytes SIGNATURE_DOMAIN =
      Bytes.copyOf("echofield key request v1\0".getBytes(StandardCharsets.US_ASCII));

  private final SwarmId swarm;
  private final Signer signer;
  private final Verifier verifier;

  public KeyRequests(SwarmId swarm, Signer signer, Verifier verifier) {
    this.swarm = swarm;
    this.signer = signer;
    this.verifier = verifier;
  }

  /** Creates this node's request, which names the version and size of its roster. */
  public KeyRequest create(int rosterVersion, int rosterItems, RandomGenerator random) {
    Bytes nonce = Secrets.random(random, KeyRequest.NONCE_BYTES);
    KeyRequest unsigned =
        new KeyRequest(signer.author(), rosterVersion, rosterItems, nonce, Bytes.EMPTY);
    return new KeyRequest(
        signer.author(), rosterVersion, rosterItems, nonce, signer.sign(signInput(unsigned)));
  }

  /** Whether the owner of this public key signed the request for this swarm. */
  public boolean isValid(KeyRequest request, Bytes publicKey) {
    return verifier.verify(publicKey, signInput(request), request.signature());
  }

  private Bytes signInput(KeyRequest request) {
    ByteBuffer numbers = ByteBuffer.allocate(2 * Integer.BYTES);
    numbers.putInt(request.rosterVersion()).putInt(request.rosterItems());
    Bytes sender = swarm.bytes().concat(request.author().bytes());
    return SIGNATURE_DOMAIN
        .concat(sender)
        .concat(Bytes.copyOf(numbers.array()))
        .concat(request.nonce());
  }
}
