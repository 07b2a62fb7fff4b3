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
 * @param agent PID of the agent that runs the program
 * @param run sequence number of the program run within that agent
 */
record LimitMark(long agent, long run) {
  private static final long SIGN = 8_461;
  private static final long NUMBERS = 10_000_000;
  private static final String TITLE = "Max file locks";

  /** The path of {@code prlimit}, if it works. Like {@code setsid}, it is part of util-linux. */
  private static final Optional<Path> TOOL =
      Stream.of("/usr/bin/prlimit", "/bin/prlimit")
          .map(Path::of)
          .filter(LimitMark::works)
          .findFirst();

  LimitMark {
    run %= NUMBERS;
  }

  /** Wraps the command so that it starts with this mark, if the machine supports it. */
  List<String> on(List<String> command) {
    List<String> whole = new ArrayList<>();
    TOOL.ifPresent(tool -> whole.addAll(List.of(tool.toString(), option())));
    whole.addAll(command);
    return whole;
  }

  private String option() {
    return "--locks=" + ((SIGN * NUMBERS + agent) * NUMBERS + run) + ":";
  }

  /**
   * Whether {@code prlimit} can run. A sandbox may forbid it, and then no wrapped command could
   * start.
   */
  private static boolean works(Path tool) {
    if (!Files.isExecutable(tool) || limit(ProcessHandle.current().pid()).isEmpty()) {
      return false;
    }
    return ProgramFile.succeeds(
        List.of(tool.toString(), new LimitMark(0, 0).option(), tool.toString(), "-V"));
  }

  /** Returns the mark of a process; empty if it has none or has ended. */
  static Optional<LimitMark> of(long pid) {
    return limit(pid)
        .filter(limit -> limit.matches("[0-9]{18}"))
        .map(Long::parseLong)
        .filter(limit -> limit / NUMBERS / NUMBERS == SIGN)
        .map(limit -> new LimitMark(limit / NUMBERS % NUMBERS, limit % NUMBERS));
  }

  private static Optional<String> limit(long pid) {
    return KernelFiles.word(ProcessTable.read(pid, "limits"), TITLE, 0);
  }
}
