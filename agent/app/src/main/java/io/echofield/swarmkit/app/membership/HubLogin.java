package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.link.http.HubCredentials;
import io.echofield.swarmkit.security.Ed25519Signer;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** Proves to a hub that this node knows the swarm's key or an invitation, and owns its own key. */
public final class HubLogin implements HubCredentials {
  private static final String PURPOSE = "echofield http link v1";

  private final Ed25519Signer signer;
  private final Bytes swarmId;
  private final Supplier<Bytes> secret;
  private final Bytes rosterEntry;

  private HubLogin(Ed25519Signer signer, Bytes swarmId, Supplier<Bytes> secret, Bytes rosterEntry) {
    this.rosterEntry = rosterEntry;
    this.signer = signer;
    this.swarmId = swarmId;
    this.secret = secret;
  }

  public static HubLogin member(Identity identity) {
    return new HubLogin(
        identity.signer(),
        identity.swarm().swarmId().bytes(),
        identity.keys()::currentSwarmKey,
        Bytes.EMPTY);
  }

  /** Returns the credentials of a machine that does not know yet which swarm it will join. */
  public static HubLogin guest(Ed25519Signer signer, Bytes accountKey) {
    return new HubLogin(signer, Bytes.EMPTY, () -> accountKey, Bytes.EMPTY);
  }

  /** Returns credentials that also present this roster entry as proof of membership. */
  public HubLogin withRosterEntry(Bytes entry) {
    return new HubLogin(signer, swarmId, secret, entry);
  }

  @Override
  public Bytes publicKey() {
    return signer.publicKey();
  }

  @Override
  public Proof prove(Bytes statement) {
    Bytes signedBytes = signedBytes(swarmId, statement);
    return new Proof(mac(secret.get(), signedBytes), signer.sign(signedBytes), rosterEntry);
  }

  /**
   * Returns the bytes that the MAC and the signature cover. {@code swarmId} is empty for a guest.
   */
  public static Bytes signedBytes(Bytes swarmId, Bytes statement) {
    byte[] purpose = (PURPOSE + "\0").getBytes(StandardCharsets.US_ASCII);
    return Bytes.copyOf(purpose).concat(swarmId).concat(statement);
  }

  public static Bytes mac(Bytes secret, Bytes signedBytes) {
    return Hashes.hmac(secret, signedBytes.toArray());
  }
}
