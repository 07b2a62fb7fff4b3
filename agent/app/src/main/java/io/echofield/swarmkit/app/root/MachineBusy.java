package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.mount.MountTable;
import io.echofield.swarmkit.machine.process.PackageLocks;
import io.echofield.swarmkit.machine.process.Uptime;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.SafetyGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Detects states of this machine that a restart would damage: an update, a shutdown, or a hold file
 * created by its owner.
 */
public final class MachineBusy implements SafetyGate.Machine {
  /** Minimum uptime before a restart, which prevents a reboot loop. */
  static final long UPTIME_MILLIS_MIN = TimeUnit.MINUTES.toMillis(10);

  /** The file that logind writes when a shutdown is scheduled, which may be days ahead. */
  private static final String SCHEDULED_SHUTDOWN_FILE = "run/systemd/shutdown/scheduled";

  /**
   * The file that blocks logins during a shutdown. Unlike /etc/nologin, which an administrator may
   * keep, it does not survive a reboot.
   */
  private static final String NO_LOGIN = "run/nologin";

  /**
   * Actions are deferred within this time of a scheduled shutdown. logind refuses logins for the
   * same period.
   */
  private static final long SHUTDOWN_NEAR_MILLIS = TimeUnit.MINUTES.toMillis(5);

  /**
   * The file that is locked while a script runs as root. Such a script can outlive the agent that
   * requested it.
   */
  public static final String SCRIPT_LOCK = "run/echofield-root-script.lock";

  /** Time after which a requested reboot is assumed not to happen. */
  private static final long REBOOT_NANOS_MAX = TimeUnit.MINUTES.toNanos(3);

  private final Path root;
  private final List<Path> holdFiles;
  private final boolean isService;
  private final Supplier<OptionalLong> uptimeMillis;
  private volatile long rebootNanos = System.nanoTime() - REBOOT_NANOS_MAX;

  /**
   * Creates a detector for the machine with this file system root.
   *
   * @param root the root directory of the machine's file system
   * @param holdFiles files that the owner can create to suspend actions
   */
  public MachineBusy(Path root, List<Path> holdFiles) {
    this(root, holdFiles, Uptime::sinceStartMillis, ThisUser.name().equals(RootSetup.CALLER));
  }

  /**
   * Creates a detector. {@code isService} is true if the root process runs this node's privileged
   * actions.
   */
  MachineBusy(
      Path root, List<Path> holdFiles, Supplier<OptionalLong> uptimeMillis, boolean isService) {
    this.isService = isService;
    this.uptimeMillis = uptimeMillis;
    this.root = root;
    this.holdFiles = List.copyOf(holdFiles);
  }

  @Override
  public Optional<String> holdReason(boolean restarts) {
    return ownerHoldReason()
        .or(this::heldByPackageManager)
        .or(this::heldByShutdown)
        .or(() -> restarts ? heldByShortUptime() : Optional.empty());
  }

  @Override
  public Optional<String> ownerHoldReason() {
    return holdFiles.stream()
        .filter(Files::exists)
        .findFirst()
        .map(file -> "held back while " + file + " exists");
  }

  @Override
  public Optional<String> refusal(Action action, Precautions precautions) {
    // Do not refuse while a hold file exists: it may defer the task until long after the rate limit
    // has expired.
    if (!isService
        || !RootActions.needsRoot(action)
        || holdFiles.stream().anyMatch(Files::exists)) {
      return Optional.empty();
    }
    long missingUptimeMillis = UPTIME_MILLIS_MIN - uptimeMillis.get().orElse(UPTIME_MILLIS_MIN);
    long delayMillis = precautions.restartsMachine() ? Math.max(0, missingUptimeMillis) : 0;
    return new RootUsageCounter(root.resolve(RootUsageCounter.FOLDER), InstantSource.system())
        .limitReachedAfter(delayMillis, action.name(), precautions.limits())
        .map(limit -> RootUsageCounter.refusal(action.name(), limit));
  }

  /**
   * Records that a reboot was requested, so that orders are deferred rather than interrupted.
   * Thread-safe.
   */
  public void onRebootRequested() {
    rebootNanos = System.nanoTime();
  }

  @Override
  public Optional<String> orderHoldReason(boolean parallel) {
    if (System.nanoTime() - rebootNanos < REBOOT_NANOS_MAX) {
      return Optional.of("held back while this machine reboots");
    }
    Path lock = root.resolve(SCRIPT_LOCK);
    return !parallel
            && Files.exists(lock)
            && isLocked(lock, KernelFiles.readAll(root.resolve("proc/locks")))
        ? Optional.of("held back while an earlier script still runs as root")
        : Optional.empty();
  }

  @Override
  public List<Job.RunAction> resumable() {
    return new RootResults(root).latestJobs();
  }

  private Optional<String> heldByPackageManager() {
    String locks = KernelFiles.readAll(root.resolve("proc/locks"));
    return PackageLocks.FILES.stream()
        .map(root::resolve)
        .filter(file -> isLocked(file, locks))
        .findFirst()
        .map(file -> "held back while packages are installed: " + file + " is locked");
  }

  /**
   * Returns whether a file is locked. A line of {@code /proc/locks} names a file by its device and
   * inode: {@code 08:01:1234}. A file of another disk or of a container may have the same inode.
   */
  private boolean isLocked(Path file, String locks) {
    try {
      Object inode = Files.getAttribute(file, "unix:ino", LinkOption.NOFOLLOW_LINKS);
      String end = ":" + inode + " ";
      return locks.contains(end) && locks.contains(device(file) + end);
    } catch (IOException | UnsupportedOperationException e) {
      return false; // This package manager is not installed.
    }
  }

  /**
   * Returns a file's device number, or an empty string if unknown. Uses the mount table, since
   * stat(2) reports a different device on Btrfs.
   */
  private String device(Path file) throws IOException {
    return MountTable.current(root.resolve("proc"))
        .mountOf(file.toRealPath())
        .map(mount -> mount.device().split(":", 2))
        .map(numbers ->
            Texts.format(" %02x:%02x", Integer.valueOf(numbers[0]), Integer.valueOf(numbers[1])))
        .orElse("");
  }

  private Optional<String> heldByShutdown() {
    return Optional.of(root.resolve(SCHEDULED_SHUTDOWN_FILE))
        .filter(MachineBusy::isShutdownImminent)
        .or(() -> Optional.of(root.resolve(NO_LOGIN)).filter(Files::exists))
        .map(file -> "held back while this machine shuts down: " + file + " exists");
  }

  private static boolean isShutdownImminent(Path plan) {
    return KernelFiles.wordAfter(KernelFiles.readAll(plan), "USEC=", 0)
        .filter(micros -> micros.matches("[0-9]{1,18}"))
        .map(micros -> Long.parseLong(micros) / 1_000 - System.currentTimeMillis())
        .filter(millis -> Math.abs(millis) <= SHUTDOWN_NEAR_MILLIS)
        .isPresent();
  }

  private Optional<String> heldByShortUptime() {
    OptionalLong millis = uptimeMillis.get();
    return millis.isPresent() && millis.getAsLong() < UPTIME_MILLIS_MIN
        ? Optional.of(
            "this machine started "
                + TimeUnit.MILLISECONDS.toMinutes(millis.getAsLong())
                + " min ago; not before 10 min")
        : Optional.empty();
  }
}
