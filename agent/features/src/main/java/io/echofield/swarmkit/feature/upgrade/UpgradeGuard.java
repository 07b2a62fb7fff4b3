package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.remedy.RemedyException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Reads the files of the script {@code upgrade-guard}, which decides how an upgrade ends. The guard
 * survives the root process and a power failure, and may belong to an earlier version. Thread-safe.
 */
public final class UpgradeGuard {
  private static final long POLL_MILLIS = 250;

  /**
   * Maximum wait for the guard's result, so that a stopped guard does not block all later orders.
   */
  private static final long WAIT_NANOS_MAX = TimeUnit.HOURS.toNanos(3);

  private final Path folder;

  /** Creates an instance that reads from {@code var} under the given file system root. */
  public UpgradeGuard(Path root) {
    this.folder = root.resolve("var/lib/echofield-upgrade");
  }

  /** Whether the guard has taken over this attempt. */
  public boolean ownsJob(String attempt) {
    return read("attempt").filter(attempt::equals).isPresent();
  }

  /** Whether the new version is installed and has yet to prove that it works. */
  boolean isTrial() {
    return read("work/phase").filter("trial"::equals).isPresent();
  }

  /** Returns the problem of a failed rollback, unless the package has been installed since. */
  Optional<Reason> problem() {
    return read("rollback-failed")
        .map(version -> UpgradeProblem.ROLLBACK_FAILED.reason().with("version", version));
  }

  /** Waits for the guard's result, a line in the root process's response format. */
  public String await(String attempt) throws RemedyException {
    long start = System.nanoTime();
    try {
      while (ownsJob(attempt) && System.nanoTime() - start < WAIT_NANOS_MAX) {
        Optional<String> result = read("result");
        if (result.isPresent()) {
          return result.get();
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RemedyException("stopped waiting for the upgrade, which continues", e);
    }
    throw new RemedyException(
        "the upgrade has no result, outcome unknown; see journalctl -u echofield-upgrade");
  }

  /** Returns the lines that did not fit into the result. */
  public Optional<String> output() {
    return read("output");
  }

  private Optional<String> read(String name) {
    return KernelFiles.readText(folder.resolve(name), Integer.MAX_VALUE).map(String::strip);
  }
}
