package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.machine.ShortProgram;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the latest log lines of an agent, if this user can read them. */
public final class AgentLog {
  private static final int BYTES_MAX = 500_000;
  private static final int SECONDS_MAX = 10;

  private AgentLog() {}

  /** Returns the end of the file that receives the process's standard error. */
  public static Optional<String> ofProcess(long pid) {
    try {
      Path file = Path.of("/proc", Long.toString(pid), "fd", "2").toRealPath();
      return Files.isRegularFile(file) ? Optional.of(readTail(file)) : Optional.empty();
    } catch (IOException e) {
      // Standard error is a terminal or a pipe, or the process belongs to another user.
      return Optional.empty();
    }
  }

  private static String readTail(Path file) throws IOException {
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
      int length = (int) Math.min(BYTES_MAX, log.length());
      byte[] end = new byte[length];
      log.seek(log.length() - length);
      log.readFully(end);
      return new String(end, StandardCharsets.UTF_8);
    }
  }

  /** Returns the latest lines from the service manager's journal. */
  public static Optional<String> ofService() {
    return ShortProgram.output(
        new ProcessBuilder(
            "journalctl", "-u", "echofield", "-n", "3000", "--no-pager", "-o", "short-iso"),
        SECONDS_MAX);
  }
}
