package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs a script that has no file, from a temporary copy, and never as root: if this process is
 * root, the user {@code nobody} runs it.
 */
public final class ScriptText {
  private static final String NOBODY_UID = "65534";

  /**
   * Shell wrapper that makes the output pipes writable for all. They belong to root, so {@code
   * nobody} could not otherwise open {@code /dev/stdout} or {@code /dev/stderr}.
   */
  private static final String OPEN_OUTPUT_WRAPPER =
      "chmod a+w /proc/self/fd/1 /proc/self/fd/3 3>&2 2>&-; exec \"$@\" </dev/null";

  private static final String SET_HOME_WRAPPER =
      "mkdir \"$0\" && cd \"$0\" && export HOME=\"$0\" USER=nobody LOGNAME=nobody && exec \"$@\"";

  private static final String STDIN_WRAPPER = "exec \"$@\" <\"$0\"";

  private ScriptText() {}

  /**
   * Like {@link Program#runVerboseScript}.
   *
   * @param name file name of the temporary copy
   * @param exact whether the output is the text of a {@link CommandOutput}
   */
  public static Program.Result run(String name, String text, boolean exact, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(name, text, exact, ScriptStreams.NONE, deadlineNanos);
  }

  /** Runs a script given as a string, with optional standard input and live output. */
  public static Program.Result run(
      String name, String text, boolean exact, ScriptStreams streams, long deadlineNanos)
      throws IOException, InterruptedException {
    if (ThisUser.isRoot()) {
      return runAsNobody(name, text, exact, streams, deadlineNanos);
    }
    try (WorkFolder copy = WorkFolder.forCopy()) {
      return Program.runVerboseScript(
          command(copy.write(name, text), streams), exact, streams.live(), deadlineNanos);
    }
  }

  private static Program.Result runAsNobody(
      String name, String text, boolean exact, ScriptStreams streams, long deadlineNanos)
      throws IOException, InterruptedException {
    List<String> nobody =
        List.of(
            setpriv(),
            "--reuid",
            NOBODY_UID,
            "--regid",
            NOBODY_UID,
            "--clear-groups",
            "--no-new-privs");
    List<String> command =
        new ArrayList<>(List.of(Interpreter.SHELL, "-c", OPEN_OUTPUT_WRAPPER, name));
    // Use /tmp, because root's own temporary folder may be inaccessible to the user nobody.
    WorkFolder copy = WorkFolder.forCopy("/tmp");
    try {
      Path file = copy.write(name, text);
      command.addAll(nobody);
      command.addAll(List.of(Interpreter.SHELL, "-c", SET_HOME_WRAPPER, copy.path() + "/.home"));
      command.addAll(command(file, streams));
      Files.setAttribute(file, "unix:uid", Integer.valueOf(NOBODY_UID));
      Files.setAttribute(copy.path(), "unix:uid", Integer.valueOf(NOBODY_UID));
    } catch (IOException e) {
      copy.close();
      throw e;
    }
    try {
      return Program.runVerboseScript(command, exact, streams.live(), deadlineNanos);
    } finally {
      // Root must not walk a folder that another user can change.
      Stream<String> removal = Stream.of("/bin/rm", "-rf", copy.path().toString());
      ProgramFile.succeeds(Stream.concat(nobody.stream(), removal).toList());
    }
  }

  /**
   * Returns the command that runs the script. It invokes the interpreter explicitly, because all
   * temporary folders may be mounted with noexec.
   */
  private static List<String> command(Path file, ScriptStreams streams) throws IOException {
    List<String> words = new ArrayList<>();
    if (streams.input().isPresent()) {
      // Use a file, not a pipe: if the agent died, the script would mistake partial input for
      // complete input.
      Path input = Files.copy(streams.input().get(), file.resolveSibling(".input"));
      // The file can be world-readable, because only the script's user can enter the folder.
      Files.setPosixFilePermissions(input, PosixFilePermissions.fromString("r--r--r--"));
      words.addAll(List.of(Interpreter.SHELL, "-c", STDIN_WRAPPER, input.toString()));
    }
    words.addAll(Interpreter.ofScript(file).words());
    words.add(file.toString());
    return words;
  }

  private static String setpriv() throws IOException {
    return ProgramFile.find("/usr/bin/setpriv", "/bin/setpriv")
        .orElseThrow(() ->
            new IOException(
                "a shared script never runs as root; run the node as another user, or install"
                    + " setpriv (package util-linux)"));
  }
}
