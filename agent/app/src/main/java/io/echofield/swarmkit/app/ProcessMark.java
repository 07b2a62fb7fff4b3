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
 * @param start compared, never read. On Linux the boot's id and the ticks since boot: {@link
 *     ProcessHandle} would calculate a time of day, which moves when a clock without a battery is
 *     set. Elsewhere what it says, in milliseconds. Empty if unknown.
 */
public record ProcessMark(long pid, String start) {
  private static final Path PROC = Path.of("/proc");
  private static final Path BOOT_ID = PROC.resolve("sys/kernel/random/boot_id");

  /** Fields of {@code /proc/PID/stat} behind the command's name: state is number 3, start 22. */
  private static final int START_FIELD = 22 - 3;

  private static final int STATE_FIELD = 0;

  /** The process that starts all others. */
  private static final long FIRST = 1;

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
      return boot + firstStart();
    } catch (IOException | IllegalArgumentException e) {
      return 0; // not Linux
    }
  }

  /**
   * Returns when the first process started; 0 where only root may see it. A service in a container
   * may see the boot's ID of the machine below, and then this tells one start from the next.
   */
  private static long firstStart() {
    try {
      return Long.parseLong(stat(FIRST)[START_FIELD]);
    } catch (IOException e) {
      return 0;
    }
  }

  /**
   * Returns whether this process of the current boot started before the first process that is
   * visible here, and so in another container, or in an earlier run of this one.
   */
  public boolean isOfEarlierContainer() {
    String ticks = time(start);
    return ticks.matches("[0-9]{1,18}") && Long.parseLong(ticks) < firstStart();
  }

  /** Returns whether this same process is still alive. */
  public boolean isAlive() {
    Optional<ProcessHandle> handle = ProcessHandle.of(pid).filter(ProcessHandle::isAlive);
    return handle.isPresent()
        && !isZombie(handle.get())
        && (start.isEmpty() || time(start).equals(time(start(handle.get()))));
  }

  /**
   * Returns a start without the boot's id: in a container, a hardened service and a shell see
   * different ones. Another process with the same number hardly ever started at the same tick.
   */
  private static String time(String start) {
    return start.substring(start.indexOf(':') + 1);
  }

  /**
   * Returns whether the process has ended but its parent has not collected it. In a container it
   * may stay so for ever.
   */
  private static boolean isZombie(ProcessHandle process) {
    try {
      return stat(process.pid())[STATE_FIELD].equals("Z");
    } catch (IOException e) {
      return false; // not Linux
    }
  }

  /**
   * Returns the fields after the command's name. The name may contain spaces and parentheses, so
   * the last parenthesis counts.
   */
  private static String[] stat(long pid) throws IOException {
    String stat = Files.readString(PROC.resolve(pid + "/stat"));
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
  }

  private static String start(ProcessHandle process) {
    try {
      return Files.readString(BOOT_ID).strip() + ":" + stat(process.pid())[START_FIELD];
    } catch (IOException e) {
      // Not Linux, or just gone.
      return process
          .info()
          .startInstant()
          .map(Instant::toEpochMilli)
          .map(String::valueOf)
          .orElse("");
    }
  }
}
