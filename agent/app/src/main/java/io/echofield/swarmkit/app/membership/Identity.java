package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.KeyChain;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EntryWire;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * This node's key and the swarm that it belongs to, as stored in the keys folder.
 *
 * @param closedSwarm the closed swarm as it was when this node joined; empty in an open swarm
 * @param keys the swarm's keys, which change while the node runs
 * @param roster the first entries of the roster; none in an open swarm
 */
public record Identity(
    Ed25519Signer signer,
    SwarmCredentials swarm,
    Optional<ClosedSwarm> closedSwarm,
    SwarmHash hash,
    SwarmKeys keys,
    List<Entry> roster) {
  /** Reads the keys folder, and creates the node's key at the first start. */
  public static Identity load(Path keys, String topicRoot) throws AgentException {
    try {
      Ed25519Signer signer = NodeKeyFile.loadOrCreate(keys, new SecureRandom());
      Optional<ClosedSwarm> closedSwarm = SwarmKeyFile.read(keys);
      SwarmCredentials swarm =
          closedSwarm
              .map(ClosedSwarm::credentials)
              .orElseGet(() -> SwarmCredentials.open(topicRoot));
      requireSwarm(swarm, topicRoot, keys);
      SwarmHash hash = new SwarmHash(swarm.swarmId());
      EntryCodec codec = new EntryWire(hash);
      int version = closedSwarm.map(ClosedSwarm::keyVersion).orElse(SwarmKeys.FIRST_VERSION);
      SwarmKeys current = new SwarmKeys(swarm, version, signer);
      if (closedSwarm.filter(ClosedSwarm::encrypted).isPresent()) {
        current.enableEncryption();
      }
      current.onEncryption(() -> SwarmKeyFile.markEncrypted(keys, swarm.swarmId()));
      return new Identity(signer, swarm, closedSwarm, hash, current, RosterFile.load(keys, codec));
    } catch (KeyException e) {
      throw RefusalMapper.toAgentException(e);
    }
  }

  /** Rejects a {@code topic_root} that names another swarm than the keys in this folder. */
  public static void requireSwarm(SwarmCredentials swarm, String topicRoot, Path keys)
      throws AgentException {
    if (!swarm.name().equals(topicRoot)) {
      throw new AgentException(
          Exit.CONFIG,
          "the configuration specifies swarm \""
              + topicRoot
              + "\" but the keys in "
              + keys
              + " belong to swarm \""
              + swarm.name()
              + "\"",
          "use --swarm " + swarm.name() + ", or set topic_root: " + swarm.name());
    }
  }

  /** Returns all swarm keys that this node can obtain from this roster. */
  public KeyChain keyChain(RosterState state) {
    return KeyChain.of(
        swarm,
        closedSwarm.map(ClosedSwarm::keyVersion).orElse(SwarmKeys.FIRST_VERSION),
        signer,
        state);
  }

  /** Returns the authority's key in a keys folder, if it belongs to this swarm. */
  public Optional<Ed25519Signer> authority(Path keysFolder) throws KeyException {
    return NewSwarm.authority(keysFolder)
        .filter(key -> swarm.authorityPublicKey().equals(Optional.of(key.publicKey())));
  }
}
