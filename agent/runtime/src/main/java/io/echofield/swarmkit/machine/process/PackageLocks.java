package io.echofield.swarmkit.machine.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Keeps a script from being ended while it installs packages, which would leave them broken. */
public final class PackageLocks {
  /** The lock files of the package managers, relative to the root folder. */
  public static final List<String> FILES =
      List.of(
          "var/lib/dpkg/lock-frontend",
          "var/lib/dpkg/lock",
          "var/lib/rpm/.rpm.lock",
          "usr/lib/sysimage/rpm/.rpm.lock");

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private PackageLocks() {}

  /**
   * Like {@link ProcessTree#await}, but the deadline and an interrupt apply only once no process
   * has a package lock file open, or {@link Program#INSTALLATION_NANOS_MAX} after the deadline. If
   * the script ends meanwhile, neither applies.
   */
  static boolean await(ProcessTree tree, long deadlineNanos) throws InterruptedException {
    InterruptedException interruption = null;
    long until = deadlineNanos;
    boolean wasInstalling = false;
    while (true) {
      try {
        if (tree.await(until)) {
          return true;
        }
      } catch (InterruptedException e) {
        interruption = e;
      }
      boolean installing =
          System.nanoTime() - deadlineNanos < Program.INSTALLATION_NANOS_MAX
              && pauseCallersIfInstalling(tree);
      // Count from the end of the scan, which may take longer than a round on a busy machine.
      until = System.nanoTime() + POLL_NANOS;
      // Wait one more round after the installation: the lock may be free because the script is
      // exiting.
      if (!installing && !wasInstalling) {
        break;
      }
      wasInstalling = installing;
    }
    if (interruption != null) {
      throw interruption;
    }
    return false;
  }

  /**
   * Returns whether packages are being installed, and suspends the shells that wait for the
   * installer, so that their next command does not run. A shell that reads the installer's output
   * must keep running.
   */
  private static boolean pauseCallersIfInstalling(ProcessTree tree) {
    List<ProcessHandle> alive = tree.liveProcesses();
    List<ProcessHandle> installers = alive.stream().filter(PackageLocks::holdsLock).toList();
    for (ProcessHandle installer : installers) {
      List<ProcessHandle> callers =
          Stream.iterate(
                  installer.parent(),
                  one -> one.filter(alive::contains).isPresent(),
                  one -> one.flatMap(ProcessHandle::parent))
              .flatMap(Optional::stream)
              .toList();
      if (callers.stream().noneMatch(installers::contains)) {
        callers.stream()
            .filter(caller -> ProcessTable.read(caller.pid(), "wchan").equals("do_wait"))
            .forEach(tree::pause);
      }
    }
    return !installers.isEmpty();
  }

  private static boolean holdsLock(ProcessHandle process) {
    File[] open = ProcessTable.PROC.resolve(process.pid() + "/fd").toFile().listFiles();
    return Stream.ofNullable(open).flatMap(Stream::of).anyMatch(PackageLocks::isLock);
  }

  private static boolean isLock(File descriptor) {
    try {
      return FILES.stream().anyMatch(Files.readSymbolicLink(descriptor.toPath())::endsWith);
    } catch (IOException e) {
      return false; // The descriptor was closed concurrently.
    }
  }
}
