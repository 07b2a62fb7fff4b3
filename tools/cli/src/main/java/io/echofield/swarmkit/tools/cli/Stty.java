package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.machine.ShortProgram;
import java.io.File;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs {@code stty} on this process's terminal.
 *
 * <p>Java's API cannot change a terminal's mode, and calling the C library would cost more than
 * this program, which starts in about 2 ms.
 */
public final class Stty {
  private static final File TERMINAL = new File("/dev/tty");
  private static final int SECONDS_MAX = 2;

  private Stty() {}

  /** Returns the output; empty if there is no terminal or stty failed. */
  public static Optional<String> run(String... arguments) {
    return runOn(Redirect.from(TERMINAL), arguments);
  }

  /**
   * Like {@link #run}, on standard input. A command that root runs as the node's owner has no
   * {@code /dev/tty}.
   */
  static Optional<String> runOnInput(String... arguments) {
    return runOn(Redirect.INHERIT, arguments);
  }

  private static Optional<String> runOn(Redirect terminal, String... arguments) {
    List<String> command = new ArrayList<>(List.of("stty"));
    command.addAll(List.of(arguments));
    // If there is no terminal or no stty, callers use their defaults.
    return ShortProgram.output(new ProcessBuilder(command).redirectInput(terminal), SECONDS_MAX)
        .map(String::strip);
  }
}
