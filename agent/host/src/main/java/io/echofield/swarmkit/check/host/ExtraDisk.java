package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An additional disk to monitor, besides the node's data disk.
 *
 * @param folder an absolute path on the disk
 * @param mount whether the folder is a mount point; if empty, it is detected
 */
public record ExtraDisk(Path folder, Optional<Boolean> mount, Limit freePct)
    implements NamedCheck.Subject {
  public static final String LONGEST_SUFFIX = "_inodes_free_pct";

  static final Path FSTAB = Path.of("/etc/fstab");

  private static final long TIMEOUT_MILLIS = 5_000;

  @Override
  public String kind() {
    return "disk";
  }

  @Override
  public String text() {
    return folder
        + mount.map(is -> is ? ", a mount" : ", no mount").orElse("")
        + ", "
        + freePct.text();
  }

  @Override
  public long usualTimeoutMillis(long cycleMillis) {
    return TIMEOUT_MILLIS;
  }

  @Override
  public HealthCheck check(String name) {
    MountWatch watch = new MountWatch(Path.of("/proc"), FSTAB, mount);
    return new DiskCheck(name, folder, false, freePct, watch);
  }
}
