package io.echofield.swarmkit.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Determines from {@code /proc} whether a test has work to do at this moment. */
final class Activity {
  private static final Path PROC = Path.of("/proc");

  private Activity() {}

  /**
   * Returns whether another thread of this process, or a thread of a descendant process, runs,
   * waits for a CPU or waits for a disk. Always false without {@code /proc}.
   */
  static boolean isBusy() {
    Path caller;
    try {
      caller = Files.readSymbolicLink(PROC.resolve("thread-self")).getFileName();
    } catch (IOException noProc) {
      return false;
    }
    ProcessHandle self = ProcessHandle.current();
    return Stream.concat(Stream.of(self), self.descendants())
        .anyMatch(process -> isBusy(process.pid(), caller));
  }

  private static boolean isBusy(long pid, Path caller) {
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(PROC.resolve(pid + "/task"))) {
      for (Path thread : threads) {
        if (!thread.endsWith(caller) && isBusy(thread)) {
          return true;
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException ended) {
      return false;
    }
  }

  /**
   * Returns whether a thread is busy. See proc_pid_stat(5): the state follows the name in brackets;
   * R is runnable, D waits for a disk.
   */
  private static boolean isBusy(Path thread) {
    try {
      String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
      int name = stat.lastIndexOf(')');
      return stat.startsWith(") R", name) || stat.startsWith(") D", name);
    } catch (IOException ended) {
      return false;
    }
  }
}
