package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.folder.ContinuityText;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps a node that has lost a key from starting as another node, or outside its swarm. */
public final class LostKeys {
  private LostKeys() {}

  /**
   * Rejects a previously used data folder whose keys are missing. Does not modify the folder.
   *
   * @param name the name under which the node will start; empty for a read-only command
   */
  public static void requireKeys(NodeFolders folder, Optional<NodeId> name) throws AgentException {
    Path keys = folder.keys();
    Path nodeKey = keys.resolve(NodeKeyFile.NAME);
    boolean member = Files.exists(keys.resolve(RosterFile.NAME));
    Path key = member && Files.exists(nodeKey) ? keys.resolve(SwarmKeyFile.NAME) : nodeKey;
    Path root = folder.root().toAbsolutePath().normalize();
    // The archived ledger of an earlier swarm never had the node's key.
    if (Files.notExists(key)
        && !root.toFile().getName().matches("past-[0-9]{4}-.*")
        && (Files.exists(keys) ? Files.exists(folder.store()) : isSameNode(root, name))) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "this node has lost its key " + key,
          "restore its keys from a backup, or move " + root + " away and join again");
    }
  }

  /**
   * Whether the folder belongs to the original node rather than a copy. A copy may start without
   * the keys folder to get its own identity.
   */
  private static boolean isSameNode(Path root, Optional<NodeId> name) {
    return ContinuityText.readFrom(root)
        .filter(last -> last.path().equals(root.toString()))
        .filter(last -> name.isEmpty() || last.node().equals(name))
        .filter(last -> last.record().lastBreak().filter(ContinuityBreak::isCopy).isEmpty())
        .isPresent();
  }
}
