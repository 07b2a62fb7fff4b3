package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.keys.KeyChain;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.RosterEntries;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import io.echofield.swarmkit.wire.BundleHead;
import io.echofield.swarmkit.wire.BundleKey;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** A node's keys, read from its keys folder and its ledger on disk. */
record StoredKeys(Identity identity, KeyChain chain, boolean encrypts) {
  static StoredKeys of(Identity identity, StoreView view) {
    RosterState roster =
        new RosterState(
            identity.hash(),
            new Ed25519Verifier(),
            identity.swarm().authorityPublicKey(),
            identity.signer());
    RosterEntries.arrivedAfter(0, view.reader()).forEach(roster::add);
    roster.update();
    return new StoredKeys(
        identity,
        identity.keyChain(roster),
        roster.encrypts() || identity.keys().get().encrypted());
  }

  /** Returns the key for an export; empty if the swarm does not encrypt. */
  Optional<BundleKey> forExport() {
    return encrypts ? Optional.of(BundleKey.of(chain.newest())) : Optional.empty();
  }

  /**
   * Returns the encryption key for a snapshot, wrapped so that this node's key or the recovery file
   * can unwrap it without a ledger.
   */
  Optional<BundleKey> forSnapshot() throws IOException {
    if (!encrypts) {
      return Optional.empty();
    }
    List<Bytes> owners =
        List.of(identity.signer().publicKey(), identity.swarm().authorityPublicKey().orElseThrow());
    try {
      return Optional.of(chain.wrappedFor(owners, new SecureRandom()));
    } catch (KeyException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns the frame key of an encrypted bundle. */
  Optional<Bytes> find(BundleHead head) {
    return head.keyId().flatMap(chain::find).or(() -> KeyChain.unwrap(head, identity.signer()));
  }
}
