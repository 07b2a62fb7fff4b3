package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.HubHost;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.LostKeys;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.security.KeyException;
import java.util.Optional;

/** Checks that valid settings also fit the node's data folder. Changes no file. */
public final class StartCheck {
  private StartCheck() {}

  /** Throws the error with which a node would refuse to start with these settings. */
  public static void require(Settings configured) throws AgentException {
    NodeFolders folder = new NodeFolders(configured.dataDir());
    Settings settings = StoredSettings.read(folder).applyTo(configured);
    LostKeys.requireKeys(folder, Optional.of(settings.nodeId()));
    Optional<ClosedSwarm> swarm;
    try {
      swarm = SwarmKeyFile.read(folder.keys());
    } catch (KeyException e) {
      return; // This user may be unable to read a key that the node can read or repair.
    }
    if (swarm.isPresent()) {
      Identity.requireSwarm(swarm.get().credentials(), settings.topicRoot(), folder.keys());
    }
    if (settings.broker().enabled()) {
      requireClosedSwarmForTls(settings, swarm);
    }
    HubHost.requireClosedSwarmForTls(settings, swarm);
  }

  /**
   * Rejects a TLS broker in an open swarm, which has no member keys to authenticate clients with.
   */
  static void requireClosedSwarmForTls(Settings settings, Optional<ClosedSwarm> swarm)
      throws AgentException {
    if (settings.broker().tls().isPresent() && swarm.isEmpty()) {
      throw new AgentException(
          Exit.CONFIG,
          "the broker of an open swarm listens on loopback only, since anybody could log in",
          "close the swarm: echofield swarm create NAME; or pass --insecure");
    }
  }
}
