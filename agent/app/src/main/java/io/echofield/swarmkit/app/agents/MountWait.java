package io.echofield.swarmkit.app.agents;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.folder.MachineIdentity;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the disk of a data folder. At boot, network shares and {@code nofail} disks are often
 * mounted some seconds after the services start.
 */
public final class MountWait {
  private static final Logger LOG = LoggerFactory.getLogger(MountWait.class);

  /**
   * Maximum wait for the disk. Booting may block until the node runs or fails, and the disk may
   * never be attached. The service manager restarts a failed node.
   */
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  private static final long POLL_MILLIS = 500;

  private MountWait() {}

  /**
   * Waits up to a minute for the disk to be mounted. If it is still missing, opening the folder
   * reports the error.
   *
   * @throws AgentException if the process is shutting down, or if the loaded settings may not match
   *     the newly mounted folder
   */
  public static void await(SettingsResult.Loaded loaded) throws AgentException {
    Path folder = loaded.settings().dataDir();
    FolderDisk disk = new FolderDisk(folder);
    Optional<FolderDisk.MissingDisk> missing = disk.findMissingDisk();
    if (missing.isEmpty()) {
      return;
    }
    LOG.warn(
        "data_dir={} state=waiting reason=\"{}\" next=\"{}\"",
        folder,
        missing.get().reason(),
        missing.get().advice());
    if (!awaitMount(disk)) {
      return;
    }
    LOG.info("data_dir={} state=mounted", folder);
    if (!settingsStillApply(loaded)) {
      throw new AgentException(
          Exit.UNAVAILABLE,
          "the disk of the data folder " + folder + " was mounted after the start",
          "restart the node so that it reads its name from that folder");
    }
  }

  /** Waits for the disk, and returns whether it was mounted before the timeout. */
  private static boolean awaitMount(FolderDisk disk) throws AgentException {
    // A termination signal must interrupt the wait, because shutdown waits for startup to finish.
    StopHook stopHook = StopHook.of(Thread.currentThread()::interrupt);
    try {
      long startNanos = System.nanoTime();
      while (System.nanoTime() - startNanos < TIMEOUT_NANOS) {
        Thread.sleep(POLL_MILLIS);
        if (disk.findMissingDisk().isEmpty()) {
          return true;
        }
      }
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AgentException(
          Exit.UNAVAILABLE,
          "stopped while waiting for the data folder's disk",
          "start it again",
          e);
    } finally {
      stopHook.close();
    }
  }

  /**
   * Returns whether a start with the disk mounted would choose the same node name and user. The
   * folder supplies the default node name, and root switches to the folder's owner.
   */
  private static boolean settingsStillApply(SettingsResult.Loaded loaded) {
    Path folder = loaded.settings().dataDir();
    NodeId node = loaded.settings().nodeId();
    boolean nameMatches =
        !loaded.chosen().get("node_id").origin().equals(Origin.HOST_NAME)
            || HostNodes.lastNodeName(folder, MachineIdentity.ofThisMachine())
                .filter(name -> !name.equals(node))
                .isEmpty();
    try {
      return nameMatches
          && (!ThisUser.isRoot()
              || Files.notExists(folder)
              || Files.getOwner(folder).equals(ThisUser.principal()));
    } catch (IOException e) {
      return true; // The code that opens the folder reports the error.
    }
  }
}
