package io.echofield.swarmkit.app.folder;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import io.echofield.swarmkit.security.UnixPermissions;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The layout of a data folder, which holds all state of one node. Features define their own file
 * names.
 */
public record NodeFolders(Path root) {
  public Path keys() {
    return root.resolve("keys");
  }

  public Path store() {
    return root.resolve("store");
  }

  /** Returns the file used to detect a replaced store or a copied folder. */
  public Path continuity() {
    return root.resolve("continuity");
  }

  /**
   * Returns the file that records when the node moved to its swarm and began a new ledger; see
   * {@code SwarmMove}.
   */
  public Path joinTimeFile() {
    return root.resolve("entered");
  }

  /** Returns the cache file of computed task states, which may be deleted at any time. */
  public Path taskStateCache() {
    return root.resolve("folded-tasks");
  }

  public Path broker() {
    return root.resolve("broker");
  }

  /** Returns the file with the settings that {@code swarm create} and {@code join} store. */
  public Path storedSettings() {
    return root.resolve("fleet.yaml");
  }

  public Path temp() {
    return Settings.ownTemp(root);
  }

  /** Returns the record file of the current or most recent agent on this folder. */
  public Path agentRecord() {
    return root.resolve("running.json");
  }

  /**
   * Returns the file that shows whether the agent ran out of memory. The start script uses the same
   * file name.
   */
  public Path lastRun() {
    return root.resolve("last-run");
  }

  /**
   * Checks that the data folder's disk is mounted. Otherwise the node would start from scratch on
   * another disk.
   *
   * @throws AgentException if the disk is not mounted; the message names the mount point
   */
  public void requireDisk() throws AgentException {
    Optional<FolderDisk.MissingDisk> missing = new FolderDisk(root).findMissingDisk();
    if (missing.isPresent()) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot use the data folder " + root + ": " + missing.get().reason(),
          missing.get().advice());
    }
  }

  /**
   * Creates the folder with mode 0700 if it is missing.
   *
   * @param unprotected whether to accept a file system without permissions, where other users can
   *     read the folder
   */
  public void create(boolean unprotected) throws AgentException {
    try {
      boolean isNew = !Files.isDirectory(root);
      if (isNew) {
        AtomicFile.createFolders(root.toAbsolutePath().getParent());
        AtomicFile.createFolders(root, UnixPermissions.creationAttributes(root, "rwx------"));
      }
      if (!unprotected && UnixPermissions.areMissing(root)) {
        if (isNew) {
          Files.delete(root);
        }
        throw new AgentException(
            Exit.CANNOT_CREATE,
            "the file system of "
                + root
                + " has no Unix permissions (like FAT and NTFS): every user of this machine"
                + " could read the "
                + "node's keys",
            "choose another folder with --data-dir, or allow it with agent run --unprotected-data");
      }
      Files.createDirectories(temp());
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot create or write to the data folder " + root + ": " + FileErrors.of(e),
          "make it writable, or choose another one with --data-dir",
          e);
    }
  }
}
