package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Marks a program and all its descendants through their soft limit of file locks. The limit is
 * inherited even with a new session and an empty environment, and has had no effect since Linux
 * 2.4.25. Source: getrlimit(2).
 *
 * @param agentPid PID of the agent that runs the program
 * @param runNumber sequence number of the program run within that agent
 */
record LimitMark(long agentPid, long runNumber) {
  private static final long MAGIC = 8_461;
  private static final long FIELD_RANGE = 10_000_000;
  private static final String LIMIT_LABEL = "Max file locks";

  /** The path of {@code prlimit}, if it works. Like {@code setsid}, it is part of util-linux. */
  private static final Optional<Path> PRLIMIT =
      Stream.of("/usr/bin/prlimit", "/bin/prlimit")
          .map(Path::of)
          .filter(LimitMark::isUsable)
          .findFirst();

  LimitMark {
    runNumber %= FIELD_RANGE;
  }

  /** Wraps the command so that it starts with this mark, if the machine supports it. */
  List<String> wrap(List<String> command) {
    List<String> wrapped = new ArrayList<>();
    PRLIMIT.ifPresent(tool -> wrapped.addAll(List.of(tool.toString(), option())));
    wrapped.addAll(command);
    return wrapped;
  }

  private String option() {
    return "--locks=" + ((MAGIC * FIELD_RANGE + agentPid) * FIELD_RANGE + runNumber) + ":";
  }

  /**
   * Whether {@code prlimit} can run. A sandbox may forbid it, and then no wrapped command could
   * start.
   */
  private static boolean isUsable(Path tool) {
    if (!Files.isExecutable(tool) || readLimit(ProcessHandle.current().pid()).isEmpty()) {
      return false;
    }
    return ProgramFile.succeeds(
        List.of(tool.toString(), new LimitMark(0, 0).option(), tool.toString(), "-V"));
  }

  /** Returns the mark of a process; empty if it has none or has ended. */
  static Optional<LimitMark> of(long pid) {
    return readLimit(pid)
        .filter(limit -> limit.matches("[0-9]{18}"))
        .map(Long::parseLong)
        .filter(limit -> limit / FIELD_RANGE / FIELD_RANGE == MAGIC)
        .map(limit -> new LimitMark(limit / FIELD_RANGE % FIELD_RANGE, limit % FIELD_RANGE));
  }

  private static Optional<String> readLimit(long pid) {
    return KernelFiles.wordAfter(ProcessTable.read(pid, "limits"), LIMIT_LABEL, 0);
  }
}
