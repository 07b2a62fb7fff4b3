package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.KernelFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads the kernel's list of processes, on systems with /proc. */
public final class ProcessTable {
  public static final Path PROC = Path.of("/proc");

  /** Length of a clock tick, the unit of CPU times and start times in /proc. */
  public static final long TICK_MILLIS = 10;

  private static final int DESCENDANTS_MAX = 1_000;
  private static final int GROUP_DEPTH_MAX = 4;

  /**
   * Maximum wait for killed processes to be reaped. A container's init process may take 1 to 4 s.
   */
  private static final long REAP_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private ProcessTable() {}

  /**
   * The status of a process, from {@code /proc/PID/stat}.
   *
   * @param name the program name, at most 15 characters
   * @param state R, S, D, T, Z or X
   * @param cpuTicks CPU time used so far
   * @param startTicks start time of the process since boot, in 1/100 s
   */
  public record Stat(
      long pid,
      String name,
      char state,
      long parent,
      long group,
      long session,
      long cpuTicks,
      long startTicks) {
    /**
     * Whether the process has ended. This includes zombies, although {@code kill -0} succeeds for
     * them.
     */
    public boolean isDead() {
      return state == 'Z' || state == 'X';
    }
  }

  public static List<Long> pids() {
    List<Long> pids = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(PROC, "[0-9]*")) {
      found.forEach(path -> pids.add(Long.parseLong(path.getFileName().toString())));
    } catch (IOException e) {
      // Without /proc no process is known.
      return List.of();
    }
    return List.copyOf(pids);
  }

  /**
   * Reads a file in {@code /proc/PID}; an empty string if the process has ended or access is
   * denied.
   */
  static String read(long pid, String file) {
    return KernelFiles.readAll(PROC.resolve(pid + "/" + file));
  }

  /**
   * Returns an ID that changes with each boot. It includes the start time of PID 1, because a
   * container shares its host's boot ID.
   */
  public static String bootId() {
    return KernelFiles.readAll(PROC.resolve("sys/kernel/random/boot_id")).strip()
        + "/"
        + bootTicks();
  }

  /** Returns the {@link Stat#startTicks} of the first process of this machine or container. */
  public static long bootTicks() {
    return stat(1).map(Stat::startTicks).orElse(0L);
  }

  /** Returns the status of a process; empty if it does not exist. */
  public static Optional<Stat> stat(long pid) {
    String line = read(pid, "stat");
    return line.isEmpty() ? Optional.empty() : Optional.of(stat(pid, line));
  }

  /**
   * Parses {@code /proc/PID/stat}. The name is in parentheses and may itself contain spaces and
   * parentheses. Source: proc(5).
   */
  static Stat stat(long pid, String line) {
    int end = line.lastIndexOf(')');
    String[] fields = line.substring(end + 2).split(" ");
    return new Stat(
        pid,
        line.substring(line.indexOf('(') + 1, end),
        fields[0].charAt(0),
        Long.parseLong(fields[1]),
        Long.parseLong(fields[2]),
        Long.parseLong(fields[3]),
        Long.parseLong(fields[11]) + Long.parseLong(fields[12]),
        Long.parseLong(fields[19]));
  }

  /** Returns the status of each process that exists, in the given order. */
  public static List<Stat> stats(List<Long> pids) {
    return pids.stream().map(ProcessTable::stat).flatMap(Optional::stream).toList();
  }

  /**
   * Returns the processes that are still alive. A new process that reuses a PID is not included.
   */
  public static List<Stat> stillAlive(List<Stat> old) {
    return old.stream()
        .map(before ->
            stat(before.pid())
                .filter(now -> !now.isDead() && now.startTicks() == before.startTicks()))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the live process that a string "PID START_TICKS" identifies; empty if it has ended. */
  public static Optional<Stat> findByIdentity(String identity) {
    if (!identity.matches("[0-9]{1,9} [0-9]{1,18}")) {
      return Optional.empty();
    }
    String[] words = identity.split(" ");
    return stat(Long.parseLong(words[0]))
        .filter(now -> !now.isDead() && now.startTicks() == Long.parseLong(words[1]));
  }

  /** Whether a process is in the same PID namespace as this one. */
  static boolean isInOurContainer(long pid) {
    try {
      Path ours = Files.readSymbolicLink(PROC.resolve("self/ns/pid"));
      return Files.readSymbolicLink(PROC.resolve(pid + "/ns/pid")).equals(ours);
    } catch (IOException e) {
      return false; // The process has ended or belongs to another user.
    }
  }

  /**
   * Returns the program file of a process; empty if it has ended, or if it belongs to another user
   * and has changed its own name.
   */
  public static Optional<Path> program(long pid) {
    try {
      String file = Files.readSymbolicLink(PROC.resolve(pid + "/exe")).toString();
      return Optional.of(Path.of(file.replaceFirst(" \\(deleted\\)$", "")));
    } catch (IOException e) {
      // Only the owner may read the exe link, but the command line usually starts with the program.
      return arguments(pid).stream().findFirst().flatMap(ProcessTable::findOnPath);
    }
  }

  private static Optional<Path> findOnPath(String program) {
    return Stream.of(Program.SEARCH_PATH.split(":"))
        .map(folder -> Path.of(folder).resolve(program))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  /**
   * Returns a process's command-line arguments, for comparison only: never show them, because they
   * may contain secrets.
   */
  public static List<String> arguments(long pid) {
    return List.of(read(pid, "cmdline").split("\0"));
  }

  /** Returns a process and all its descendants, itself first. */
  public static List<Long> withDescendants(long pid) {
    List<Long> family = new ArrayList<>(List.of(pid));
    for (int i = 0; i < family.size() && i < DESCENDANTS_MAX; i++) {
      family.addAll(children(family.get(i)));
    }
    return family;
  }

  private static List<Long> children(long pid) {
    try {
      // Read only the main thread's children. Other threads rarely have children, and scanning them
      // is slower.
      Path file = PROC.resolve(pid + "/task/" + pid + "/children");
      String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
      return text.isEmpty() ? List.of() : Stream.of(text.split(" ")).map(Long::valueOf).toList();
    } catch (IOException e) {
      // The process has ended, or the kernel was built without this file.
      return ProcessHandle.of(pid).stream()
          .flatMap(ProcessHandle::children)
          .map(ProcessHandle::pid)
          .toList();
    }
  }

  /** Returns the processes of a control group and of those below it. */
  public static List<Long> cgroupPids(Path group) {
    try (Stream<Path> folders = Files.walk(group, GROUP_DEPTH_MAX)) {
      List<Long> pids = new ArrayList<>();
      for (Path file : folders.filter(path -> path.endsWith("cgroup.procs")).sorted().toList()) {
        Files.readAllLines(file).forEach(line -> pids.add(Long.valueOf(line.strip())));
      }
      return List.copyOf(pids);
    } catch (IOException | UncheckedIOException e) {
      // The control group disappears when its last process exits.
      return List.of();
    }
  }

  public static long ageMillis(Stat stat) {
    try {
      return Math.max(0, Uptime.millis() - stat.startTicks() * TICK_MILLIS);
    } catch (IOException e) {
      // Process ages are unavailable without /proc.
      return 0;
    }
  }

  /** Returns the ID of the user who started a process; empty if it has ended. */
  public static Optional<Integer> uid(long pid) {
    return KernelFiles.wordAfter(read(pid, "status"), "Uid:", 0).map(Integer::parseUnsignedInt);
  }

  public static long memoryBytes(List<Long> pids) {
    long own = 0;
    long shared = 0;
    for (long pid : pids) {
      String status = read(pid, "status");
      long all = KernelFiles.wordAfter(status, "VmRSS:", 0).map(Long::parseLong).orElse(0L);
      long anonymous =
          KernelFiles.wordAfter(status, "RssAnon:", 0).map(Long::parseLong).orElse(all);
      own += anonymous;
      shared = Math.max(shared, all - anonymous);
    }
    return (own + shared) * 1_024;
  }

  /** Sends SIGTERM to a process. */
  public static void terminate(Stat process) {
    ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroy);
  }

  public static void kill(List<Stat> processes) {
    for (Stat process : processes) {
      ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  /** Waits up to a few seconds for the processes to be reaped. */
  public static void awaitGone(List<Stat> processes) throws InterruptedException {
    long until = System.nanoTime() + REAP_NANOS_MAX;
    while (processes.stream().anyMatch(ProcessTable::isListed) && System.nanoTime() - until < 0) {
      TimeUnit.MILLISECONDS.sleep(20);
    }
  }

  private static boolean isListed(Stat process) {
    return stat(process.pid()).filter(now -> now.startTicks() == process.startTicks()).isPresent();
  }
}
