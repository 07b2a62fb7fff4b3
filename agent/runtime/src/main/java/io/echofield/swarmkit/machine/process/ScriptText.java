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

  /** Gives a command the file {@code $0} as input: root's folders may be closed to that user. */
  private static final String FROM_FILE = "exec \"$@\" <\"$0\"";

  /** That user makes and removes its own folder, since root must not walk what it can change. */
  private static final String IN_OWN_FOLDER =
      """
      own=$(mktemp -d) || exit
      trap 'rm -rf "$own"' EXIT
      trap 'exit 143' TERM
      cat >"$own/$0" && mkdir "$own/.home" && cd "$own/.home" &&
        HOME=$PWD USER=nobody LOGNAME=nobody "$@" "$own/$0" </dev/null
      """;

  private ScriptText() {}

  /**
   * Like {@link Program#runVerboseScript}.
   *
   * @param name of the copy
   */
  public static Program.Ended run(String name, String text, long deadlineNanos)
      throws IOException, InterruptedException {
    try (WorkFolder copy = WorkFolder.create()) {
      Path file = Files.writeString(copy.path().resolve(name), text);
      // By its interpreter, because the temporary folder may be mounted with noexec.
      List<String> interpreter = Interpreter.ofScript(file).words();
      List<String> command = new ArrayList<>();
      if (ThisUser.isRoot()) {
        command.addAll(List.of(Interpreter.SHELL, "-c", FROM_FILE, file.toString()));
        command.addAll(List.of(setpriv(), "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
        command.addAll(List.of("--no-new-privs", Interpreter.SHELL, "-c", IN_OWN_FOLDER, name));
        command.addAll(interpreter);
      } else {
        command.addAll(interpreter);
        command.add(file.toString());
      }
      return Program.runVerboseScript(command, deadlineNanos);
    }
  }

  private static String setpriv() throws IOException {
    return Stream.of("/usr/bin/setpriv", "/bin/setpriv")
        .filter(path -> Files.isExecutable(Path.of(path)))
        .findFirst()
        .orElseThrow(
            () ->
                new IOException(
                    "a shared script never runs as root; run the node as another user, or install"
                        + " setpriv (package util-linux)"));
  }
}
