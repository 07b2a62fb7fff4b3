package io.echofield.swarmkit.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * A process ID with the start time of the process, since IDs are reused.
 *
 * @param start an opaque start time, only for comparison; empty if unknown. On Linux it is the boot
 *     ID and the ticks since boot, because {@link ProcessHandle} computes a wall-clock time, which
 *     shifts when a clock without a battery is set. Elsewhere it is that wall-clock time in
 *     milliseconds.
 */
public record ProcessMark(long pid, String start) {
  private static final Path PROC = Path.of("/proc");
  private static final Path BOOT_ID = PROC.resolve("sys/kernel/random/boot_id");

  /**
   * Index of the start time (field 22 of {@code /proc/PID/stat}), counted from the state (field 3),
   * which follows the command name.
   */
  private static final int START_FIELD = 22 - 3;

  private static final int STATE_FIELD = 0;

  /** The process ID of init. */
  private static final long INIT_PID = 1;

  public static ProcessMark ofThisProcess() {
    return of(ProcessHandle.current());
  }

  static ProcessMark of(ProcessHandle process) {
    return new ProcessMark(process.pid(), start(process));
  }

  /**
   * Returns a number that changes at each start of the machine or container; 0 if the system does
   * not provide one.
   */
  public static long bootMark() {
    try {
      long boot = UUID.fromString(Files.readString(BOOT_ID).strip()).getMostSignificantBits();
      return boot + initStartTicks();
    } catch (IOException | IllegalArgumentException e) {
      return 0; // The system is not Linux.
    }
  }

  /**
   * Returns the start time of init, or 0 if only root may read it. A service in a container may see
   * the host's boot ID; this value then distinguishes container starts.
   */
  private static long initStartTicks() {
    try {
      return Long.parseLong(readStatFields(INIT_PID)[START_FIELD]);
    } catch (IOException e) {
      return 0;
    }
  }

  /**
   * Returns whether this process of the current boot started before the visible init process. If
   * so, it ran in another container or in an earlier run of this one.
   */
  public boolean isOfEarlierContainer() {
    String ticks = withoutBootId(start);
    return ticks.matches("[0-9]{1,18}") && Long.parseLong(ticks) < initStartTicks();
  }

  /** Returns whether this same process is still alive. */
  public boolean isAlive() {
    Optional<ProcessHandle> handle = ProcessHandle.of(pid).filter(ProcessHandle::isAlive);
    return handle.isPresent()
        && !isZombie(handle.get())
        && (start.isEmpty() || withoutBootId(start).equals(withoutBootId(start(handle.get()))));
  }

  /**
   * Strips the boot ID from a start time: in a container, a hardened service and a shell see
   * different boot IDs. Two processes hardly ever share both PID and start tick.
   */
  private static String withoutBootId(String start) {
    return start.substring(start.indexOf(':') + 1);
  }

  /**
   * Returns whether the process has ended but its parent has not reaped it. In a container it may
   * remain a zombie indefinitely.
   */
  private static boolean isZombie(ProcessHandle process) {
    try {
      return readStatFields(process.pid())[STATE_FIELD].equals("Z");
    } catch (IOException e) {
      return false; // The system is not Linux.
    }
  }

  /**
   * Returns the fields of {@code /proc/PID/stat} after the command name. The name may contain
   * spaces and parentheses, so it ends at the last parenthesis.
   */
  private static String[] readStatFields(long pid) throws IOException {
    String stat = Files.readString(PROC.resolve(pid + "/stat"));
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
  }

  private static String start(ProcessHandle process) {
    try {
      return Files.readString(BOOT_ID).strip() + ":" + readStatFields(process.pid())[START_FIELD];
    } catch (IOException e) {
      // The system is not Linux, or the process has just exited.
      return process
          .info()
          .startInstant()
          .map(Instant::toEpochMilli)
          .map(String::valueOf)
          .orElse("");
    }
  }
}
