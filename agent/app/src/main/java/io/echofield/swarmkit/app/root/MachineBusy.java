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
 * Detects states of this machine that a restart would damage: an update, a shutdown, or whatever
 * its owner marks with a file.
 */
public final class MachineBusy implements SafetyGate.Machine {
  /** Minimum uptime before a restart: with less a machine might restart for ever. */
  static final long UPTIME_MILLIS_MIN = TimeUnit.MINUTES.toMillis(10);

  /** logind writes it as soon as a shutdown is planned, which may be days ahead. */
  private static final String SHUTDOWN_PLAN = "run/systemd/shutdown/scheduled";

  /** Unlike /etc/nologin, which an administrator may keep, it does not outlast a reboot. */
  private static final String NO_LOGIN = "run/nologin";

  /** Actions wait this close to a planned shutdown; logind refuses logins for as long. */
  private static final long SHUTDOWN_NEAR_MILLIS = TimeUnit.MINUTES.toMillis(5);

  /** Locked while a script runs as root, which outlives the agent that asked for it. */
  public static final String SCRIPT_LOCK = "run/echofield-root-script.lock";

  /** A machine that has not gone down so long after a reboot was ordered will stay. */
  private static final long REBOOT_NANOS_MAX = TimeUnit.MINUTES.toNanos(3);

  private final Path root;
  private final List<Path> hold;
  private final boolean isService;
  private final Supplier<OptionalLong> uptimeMillis;
  private volatile long rebootNanos = System.nanoTime() - REBOOT_NANOS_MAX;

  /**
   * Watches one machine.
   *
   * @param root the folder where its file system begins
   * @param hold files with which the owner holds actions back
   */
  public MachineBusy(Path root, List<Path> hold) {
    this(root, hold, Uptime::sinceStartMillis, ThisUser.name().equals(RootSetup.CALLER));
  }

  /** {@code isService}: whether root's process runs the actions of this node that need root. */
  MachineBusy(Path root, List<Path> hold, Supplier<OptionalLong> uptimeMillis, boolean isService) {
    this.isService = isService;
    this.uptimeMillis = uptimeMillis;
    this.root = root;
    this.hold = List.copyOf(hold);
  }

  @Override
  public Optional<String> held(boolean restarts) {
    return heldByOwner()
        .or(this::update)
        .or(this::shutdown)
        .or(() -> restarts ? young() : Optional.empty());
  }

  @Override
  public Optional<String> heldByOwner() {
    return hold.stream()
        .filter(Files::exists)
        .findFirst()
        .map(file -> "held back while " + file + " exists");
  }

  @Override
  public Optional<String> refusal(Action action, Precautions precautions) {
    // The owner's file defers tasks on purpose, perhaps until long after the limit.
    if (!isService || !RootActions.needsRoot(action) || hold.stream().anyMatch(Files::exists)) {
      return Optional.empty();
    }
    long youngMillis = UPTIME_MILLIS_MIN - uptimeMillis.get().orElse(UPTIME_MILLIS_MIN);
    long delayMillis = precautions.restarts() ? Math.max(0, youngMillis) : 0;
    return new RootUsageCounter(root.resolve(RootUsageCounter.FOLDER), InstantSource.system())
        .reachedAfter(delayMillis, action.name(), precautions.limits())
        .map(limit -> RootUsageCounter.refusal(action.name(), limit));
  }

  /** Call when a reboot was asked for: it would interrupt the next order. Any thread. */
  public void reboots() {
    rebootNanos = System.nanoTime();
  }

  @Override
  public Optional<String> ordersHeld(boolean parallel) {
    if (System.nanoTime() - rebootNanos < REBOOT_NANOS_MAX) {
      return Optional.of("held back while this machine reboots");
    }
    Path lock = root.resolve(SCRIPT_LOCK);
    return !parallel
            && Files.exists(lock)
            && locked(lock, KernelFiles.whole(root.resolve("proc/locks")))
        ? Optional.of("held back while an earlier script still runs as root")
        : Optional.empty();
  }

  @Override
  public List<Job.RunRemedy> resumable() {
    return new RootResults(root).latest();
  }

  private Optional<String> update() {
    String locks = KernelFiles.whole(root.resolve("proc/locks"));
    return PackageLocks.FILES.stream()
        .map(root::resolve)
        .filter(file -> locked(file, locks))
        .findFirst()
        .map(file -> "held back while packages are installed: " + file + " is locked");
  }

  /**
   * A line of {@code /proc/locks} names a file by its device and inode: {@code 08:01:1234}. A file
   * of another disk or of a container may have the same inode.
   */
  private boolean locked(Path file, String locks) {
    try {
      Object inode = Files.getAttribute(file, "unix:ino", LinkOption.NOFOLLOW_LINKS);
      String end = ":" + inode + " ";
      return locks.contains(end) && locks.contains(device(file) + end);
    } catch (IOException | UnsupportedOperationException e) {
      return false; // this package manager is not installed
    }
  }

  /** From the mounts, since stat(2) reports another device on Btrfs. Empty if it is unknown. */
  private String device(Path file) throws IOException {
    return MountTable.now(root.resolve("proc"))
        .of(file.toRealPath())
        .map(mount -> mount.device().split(":", 2))
        .map(
            numbers ->
                Texts.format(
                    " %02x:%02x", Integer.valueOf(numbers[0]), Integer.valueOf(numbers[1])))
        .orElse("");
  }

  private Optional<String> shutdown() {
    return Optional.of(root.resolve(SHUTDOWN_PLAN))
        .filter(MachineBusy::isNear)
        .or(() -> Optional.of(root.resolve(NO_LOGIN)).filter(Files::exists))
        .map(file -> "held back while this machine shuts down: " + file + " exists");
  }

  private static boolean isNear(Path plan) {
    return KernelFiles.word(KernelFiles.whole(plan), "USEC=", 0)
        .filter(micros -> micros.matches("[0-9]{1,18}"))
        .map(micros -> Long.parseLong(micros) / 1_000 - System.currentTimeMillis())
        .filter(millis -> Math.abs(millis) <= SHUTDOWN_NEAR_MILLIS)
        .isPresent();
  }

  private Optional<String> young() {
    OptionalLong millis = uptimeMillis.get();
    return millis.isPresent() && millis.getAsLong() < UPTIME_MILLIS_MIN
        ? Optional.of(
            "this machine started "
                + TimeUnit.MILLISECONDS.toMinutes(millis.getAsLong())
                + " min ago; not before 10 min")
        : Optional.empty();
  }
}
