package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.machine.ShortProgram;
import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which files may be run: only those that no one but root and this user can change. */
public final class ProgramFile {
  private static final int OTHERS_WRITE = 0022;

  private static final long TOOL_SECONDS_MAX = 5;

  private ProgramFile() {}

  /**
   * Checks that a program exists, is executable and is safe to run.
   *
   * @throws IOException if others can change it; the message says what to type
   */
  public static void check(String program) throws IOException {
    Path path = Path.of(program);
    if (!path.isAbsolute()) {
      throw new IOException("\"" + program + "\" must be an absolute path");
    }
    if (!Files.isRegularFile(path)) {
      throw new IOException("there is no program " + program);
    }
    if (!Files.isExecutable(path)) {
      throw new IOException(
          program + " is not executable; type: " + ThisUser.chmodCommand("a+rx", path));
    }
    int owner = (Integer) Files.getAttribute(path, "unix:uid");
    if (owner != 0 && owner != ownUid()) {
      throw new IOException(
          "refused to run "
              + program
              + ": it belongs to user "
              + owner
              + "; type: sudo chown root "
              + ShellWord.of(program));
    }
    if (((Integer) Files.getAttribute(path, "unix:mode") & OTHERS_WRITE) != 0) {
      throw new IOException(
          "refused to run "
              + program
              + ": others may change it; type: "
              + ThisUser.chmodCommand("go-w", path));
    }
  }

  /**
   * Wraps the command so that it runs in a session and process group of its own, if the machine
   * supports it.
   */
  static List<String> inOwnSession(List<String> command) {
    List<String> wrapped = new ArrayList<>();
    find("/usr/bin/setsid", "/bin/setsid").ifPresent(wrapped::add);
    wrapped.addAll(command);
    return wrapped;
  }

  /**
   * Returns whether a short system command succeeds. The command is not killed if the wait ends
   * early.
   */
  static boolean succeeds(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    return ShortProgram.succeeds(builder, TOOL_SECONDS_MAX);
  }

  private static int ownUid() throws IOException {
    Path self = Path.of("/proc/self");
    if (Files.exists(self)) {
      return (Integer) Files.getAttribute(self, "unix:uid");
    }
    Path probe = Files.createTempFile("echofield-", ".uid");
    try {
      return (Integer) Files.getAttribute(probe, "unix:uid");
    } finally {
      Files.delete(probe);
    }
  }

  /** Returns the first of these paths that is executable. */
  public static Optional<String> find(String... candidates) {
    return Stream.of(candidates)
        .filter(candidate -> Files.isExecutable(Path.of(candidate)))
        .findFirst();
  }
}
