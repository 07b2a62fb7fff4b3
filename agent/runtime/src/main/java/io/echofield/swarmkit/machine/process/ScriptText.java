package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs a script that has no file, from a temporary copy, and never as root: if this process is
 * root, the user {@code nobody} runs it.
 */
public final class ScriptText {
  private static final String NOBODY = "65534";

  /**
   * The pipes are root's, so that user could not open {@code /dev/stdout} or {@code /dev/stderr}.
   */
  private static final String OPEN_OUTPUT =
      "chmod a+w /proc/self/fd/1 /proc/self/fd/3 3>&2 2>&-; exec \"$@\" </dev/null";

  private static final String IN_HOME =
      "mkdir \"$0\" && cd \"$0\" && export HOME=\"$0\" USER=nobody LOGNAME=nobody && exec \"$@\"";

  private ScriptText() {}

  /**
   * Like {@link Program#runVerboseScript}.
   *
   * @param name of the copy
   * @param exact whether the output is the text of a {@link CommandOutput}
   */
  public static Program.Ended run(String name, String text, boolean exact, long deadlineNanos)
      throws IOException, InterruptedException {
    if (ThisUser.isRoot()) {
      return runAsNobody(name, text, exact, deadlineNanos);
    }
    try (WorkFolder copy = WorkFolder.forCopy()) {
      return Program.runVerboseScript(command(copy.write(name, text)), exact, deadlineNanos);
    }
  }

  private static Program.Ended runAsNobody(
      String name, String text, boolean exact, long deadlineNanos)
      throws IOException, InterruptedException {
    List<String> nobody =
        List.of(
            setpriv(), "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups", "--no-new-privs");
    List<String> command = new ArrayList<>(List.of(Interpreter.SHELL, "-c", OPEN_OUTPUT, name));
    // Root's own temporary folder may be closed to that user.
    WorkFolder copy = WorkFolder.forCopy("/tmp");
    try {
      Path file = copy.write(name, text);
      command.addAll(nobody);
      command.addAll(List.of(Interpreter.SHELL, "-c", IN_HOME, copy.path() + "/.home"));
      command.addAll(command(file));
      Files.setAttribute(file, "unix:uid", Integer.valueOf(NOBODY));
      Files.setAttribute(copy.path(), "unix:uid", Integer.valueOf(NOBODY));
    } catch (IOException e) {
      copy.close();
      throw e;
    }
    try {
      return Program.runVerboseScript(command, exact, deadlineNanos);
    } finally {
      // Root must not walk a folder that another user can change.
      Stream<String> removal = Stream.of("/bin/rm", "-rf", copy.path().toString());
      ProgramFile.succeeds(Stream.concat(nobody.stream(), removal).toList());
    }
  }

  /** Names the interpreter, because all temporary folders may be mounted with noexec. */
  private static List<String> command(Path file) throws IOException {
    return Stream.concat(Interpreter.ofScript(file).words().stream(), Stream.of(file.toString()))
        .toList();
  }

  private static String setpriv() throws IOException {
    return ProgramFile.find("/usr/bin/setpriv", "/bin/setpriv")
        .orElseThrow(
            () ->
                new IOException(
                    "a shared script never runs as root; run the node as another user, or install"
                        + " setpriv (package util-linux)"));
  }
}
