package io.echofield.swarmkit.machine.process;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A started program with all its descendants, even if they left its session.
 *
 * <p>With /proc, descendants are recognised by session, process group, the marker in their
 * environment and their {@link LimitMark}. On other systems they are recognised by their parents,
 * as seen while the program ran.
 */
final class ProcessTree {
  private static final long KILL_MILLIS = 2_000;
  private static final long POLL_MILLIS = 20;
  private static final long STRAGGLER_WAIT_MILLIS = 50;
  private static final long SCAN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Process leader;
  private final String marker;
  private final LimitMark limitMark;
  private final long startTicks;
  private final boolean hasProcFs = Files.isReadable(ProcessTable.PROC.resolve("self/stat"));
  private final Map<Long, ProcessHandle> processByPid = new LinkedHashMap<>();
  private final List<ProcessHandle> suspendedProcesses = new ArrayList<>();

  ProcessTree(Process leader, String marker, LimitMark limitMark) {
    this.leader = leader;
    this.marker = marker;
    this.limitMark = limitMark;
    // If the program has already exited, use the agent's start time: all descendants started later.
    this.startTicks =
        ProcessTable.stat(leader.pid())
            .or(() -> ProcessTable.stat(ProcessHandle.current().pid()))
            .map(ProcessTable.Stat::startTicks)
            .orElse(0L);
  }

  /** Waits for the main process to exit; returns false on timeout. */
  boolean await(long deadlineNanos) throws InterruptedException {
    long left = deadlineNanos - System.nanoTime();
    while (!leader.waitFor(
        hasProcFs ? left : Math.min(left, SCAN_INTERVAL_NANOS), TimeUnit.NANOSECONDS)) {
      left = deadlineNanos - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      recordDescendants();
    }
    return true;
  }

  /**
   * Kills the processes that a finished program left behind.
   *
   * @return the names of the killed processes
   */
  List<String> killLeftovers() throws InterruptedException {
    if (liveProcesses().isEmpty()) {
      return List.of();
    }
    // The last program of a pipeline may be about to end.
    TimeUnit.MILLISECONDS.sleep(STRAGGLER_WAIT_MILLIS);
    List<String> left = names();
    kill();
    return left;
  }

  private List<String> names() {
    return liveProcesses().stream()
        .map(process ->
            ProcessTable.stat(process.pid())
                .map(ProcessTable.Stat::name)
                .orElse("process " + process.pid()))
        .toList();
  }

  /**
   * Waits for all processes to exit. Polls only one process at a time, because the wait may last
   * months.
   */
  void awaitAll() throws InterruptedException {
    while (!allExited()) {
      Optional<Long> watched = liveProcesses().stream().map(ProcessHandle::pid).findFirst();
      do {
        TimeUnit.SECONDS.sleep(1);
      } while (watched.filter(this::contains).isPresent());
    }
  }

  /**
   * Like {@link #killLeftovers}, but first waits up to {@code nanos} for the processes to exit, and
   * sends SIGTERM before SIGKILL.
   */
  List<String> finish(long nanos) throws InterruptedException {
    long until = System.nanoTime() + nanos;
    while (!allExited()) {
      if (System.nanoTime() - until >= 0) {
        List<String> left = names();
        terminate(Program.GRACE_MILLIS);
        return left;
      }
      TimeUnit.MILLISECONDS.sleep(STRAGGLER_WAIT_MILLIS);
    }
    return List.of();
  }

  /**
   * Sends SIGTERM to all processes, and kills those still alive after the grace period. An
   * interrupt does not shorten the wait, and the interrupt flag stays set.
   */
  void terminate(long graceMillis) {
    boolean interrupted = Thread.interrupted();
    liveProcesses().forEach(ProcessHandle::destroy);
    suspendedProcesses.forEach(process -> signal("CONT", process));
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(graceMillis);
    while (!allExited() && System.nanoTime() - until < 0) {
      try {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    kill();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Suspends a process with SIGSTOP until {@link #terminate} has sent SIGTERM. */
  void pause(ProcessHandle process) {
    suspendedProcesses.add(process);
    signal("STOP", process);
  }

  private static void signal(String name, ProcessHandle process) {
    ProgramFile.succeeds(List.of(Interpreter.SHELL, "-c", "kill -" + name + " " + process.pid()));
  }

  /**
   * Whether all processes have exited. Scans twice, because one scan can miss the child of a
   * process that forks and exits meanwhile.
   */
  private boolean allExited() {
    return Stream.generate(this::liveProcesses).limit(2).allMatch(List::isEmpty);
  }

  /** Kills all processes, repeating until none is left, since one may fork while another dies. */
  void kill() {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(KILL_MILLIS);
    List<ProcessHandle> alive = liveProcesses();
    while (!alive.isEmpty() && System.nanoTime() - until < 0) {
      alive.forEach(ProcessHandle::destroyForcibly);
      Thread.onSpinWait();
      alive = liveProcesses();
    }
  }

  List<ProcessHandle> liveProcesses() {
    List<ProcessHandle> alive = new ArrayList<>();
    if (hasProcFs) {
      for (long pid : ProcessTable.pids()) {
        if (contains(pid)) {
          ProcessHandle.of(pid).ifPresent(alive::add);
        }
      }
    } else {
      recordDescendants();
      processByPid.values().stream().filter(ProcessHandle::isAlive).forEach(alive::add);
    }
    return alive;
  }

  private boolean contains(long pid) {
    return ProcessTable.stat(pid)
        .filter(stat -> !stat.isDead() && stat.startTicks() >= startTicks)
        .filter(stat ->
            pid == leader.pid()
                || stat.group() == leader.pid()
                || stat.session() == leader.pid()
                || isMarked(pid))
        .isPresent();
  }

  private boolean isMarked(long pid) {
    return ProcessTable.read(pid, "environ").contains(marker)
        || LimitMark.of(pid).filter(limitMark::equals).isPresent();
  }

  /** Returns the value of a marker in the environment of a process. */
  static Optional<String> markerValue(long pid, String name) {
    return Stream.of(ProcessTable.read(pid, "environ").split("\0"))
        .filter(variable -> variable.startsWith(name + "="))
        .map(variable -> variable.substring(name.length() + 1))
        .findFirst();
  }

  private void recordDescendants() {
    processByPid.put(leader.pid(), leader.toHandle());
    List.copyOf(processByPid.values()).stream()
        .flatMap(ProcessHandle::descendants)
        .forEach(process -> processByPid.putIfAbsent(process.pid(), process));
  }
}
