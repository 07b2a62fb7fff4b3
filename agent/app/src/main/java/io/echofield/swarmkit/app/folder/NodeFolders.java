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

/** The layout of a data folder, which has everything of one node. Features name their own files. */
public record NodeFolders(Path root) {
  public Path keys() {
    return root.resolve("keys");
  }

  public Path store() {
    return root.resolve("store");
  }

  /** The record that shows whether the store was exchanged or the folder copied. */
  public Path continuity() {
    return root.resolve("continuity");
  }

  /** When the node began a new ledger in its swarm, if it moved there; see {@code SwarmMove}. */
  public Path entered() {
    return root.resolve("entered");
  }

  /** What was folded of the tasks; may be removed at any time. */
  public Path foldedTasks() {
    return root.resolve("folded-tasks");
  }

  public Path broker() {
    return root.resolve("broker");
  }

  /** The settings that {@code swarm create} and {@code join} keep. */
  public Path kept() {
    return root.resolve("fleet.yaml");
  }

  public Path temp() {
    return Settings.ownTemp(root);
  }

  /** The record of the agent that runs on this folder, or did last. */
  public Path running() {
    return root.resolve("running.json");
  }

  /** Shows whether an agent ran out of memory; the start script knows this name too. */
  public Path lastRun() {
    return root.resolve("last-run");
  }

  /**
   * Refuses a data folder whose disk is not mounted: the node would begin anew on another disk.
   *
   * @throws AgentException with the mount point
   */
  public void requireDisk() throws AgentException {
    Optional<FolderDisk.Missing> missing = new FolderDisk(root).missing();
    if (missing.isPresent()) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot use the data folder " + root + ": " + missing.get().reason(),
          missing.get().next());
    }
  }

  /**
   * Makes the folder (0700) if it is missing.
   *
   * @param unprotected whether other users may look into it, where a file system has no rights
   */
  public void make(boolean unprotected) throws AgentException {
    try {
      boolean isNew = !Files.isDirectory(root);
      if (isNew) {
        AtomicFile.createFolders(root.toAbsolutePath().getParent());
        AtomicFile.createFolders(root, UnixPermissions.forNew(root, "rwx------"));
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
