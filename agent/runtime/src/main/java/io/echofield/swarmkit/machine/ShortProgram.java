package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs short-lived system programs that need no supervision. */
public final class ShortProgram {
  private ShortProgram() {}

  /**
   * Returns what a program printed; empty if it is not installed, fails, or does not end in time.
   * Its errors are discarded.
   */
  public static Optional<String> output(ProcessBuilder program, long timeoutSeconds) {
    try {
      Process process = program.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      boolean ended = process.waitFor(timeoutSeconds, TimeUnit.SECONDS);
      return ended && process.exitValue() == 0 ? Optional.of(output) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /**
   * Returns whether a program exited successfully within the timeout. A program that times out is
   * not killed.
   */
  public static boolean succeeds(ProcessBuilder program, long timeoutSeconds) {
    return output(program.redirectOutput(ProcessBuilder.Redirect.DISCARD), timeoutSeconds)
        .isPresent();
  }
}
