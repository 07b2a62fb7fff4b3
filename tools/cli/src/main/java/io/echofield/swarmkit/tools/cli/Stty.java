package io.echofield.swarmkit.tools.cli;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@code stty} on this process's terminal.
 *
 * <p>Java 17 cannot query or change a terminal, and a native library would cost more than this
 * program, which starts in about 2 ms.
 */
public final class Stty {
  private static final File TERMINAL = new File("/dev/tty");
  private static final int SECONDS_MAX = 2;

  private Stty() {}

  /** Returns the output; empty if there is no terminal or stty failed. */
  public static Optional<String> run(String... arguments) {
    List<String> command = new ArrayList<>(List.of("stty"));
    command.addAll(List.of(arguments));
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectInput(TERMINAL)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
      boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
      return ended && process.exitValue() == 0 ? Optional.of(output) : Optional.empty();
    } catch (IOException e) {
      // No terminal, or no such program: callers use their defaults.
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
