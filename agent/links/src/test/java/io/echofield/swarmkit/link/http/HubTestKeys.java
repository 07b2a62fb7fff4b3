package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The members of a test swarm, whose only secret is a text. */
record HubTestKeys(String node, String secret) implements HubCredentials {
  static final String SWARM = "the secret of the swarm";

  private static Bytes hash(Bytes content) {
    return Bytes.copyOf(SwarmHash.sha256().digest(content.toArray()));
  }

  private static Bytes bytes(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public Bytes publicKey() {
    return hash(bytes(node));
  }

  @Override
  public Proof prove(Bytes statement) {
    Bytes mac = hash(bytes(secret).concat(statement));
    return new Proof(mac, mac.concat(mac), Bytes.EMPTY);
  }

  /** Admits callers that know the secret. */
  static final class Door implements HubAuthenticator {
    volatile boolean open = true;

    @Override
    public Optional<Rank> admit(Bytes publicKey, Bytes statement, HubCredentials.Proof proof) {
      return hash(bytes(SWARM).concat(statement)).equals(proof.mac())
          ? Optional.of(Rank.MEMBER)
          : Optional.empty();
    }

    @Override
    public boolean mayStay(Bytes publicKey, Rank rank) {
      return open;
    }
  }
}
