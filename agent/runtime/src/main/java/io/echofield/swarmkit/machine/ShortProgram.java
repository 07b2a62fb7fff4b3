package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs short-lived system programs that need no supervision. */
public final class ShortProgram {
  private ShortProgram() {}

  /**
   * Returns what a program printed; empty if it is not installed, fails, or does not end in time.
   * Its errors are discarded. A program that times out is killed.
   */
  public static Optional<String> output(ProcessBuilder program, long timeoutSeconds) {
    try {
      Process process = start(program);
      FutureTask<Optional<String>> output = new FutureTask<>(() -> readToEnd(process));
      Daemons.start("short-program", output);
      try {
        return output.get(timeoutSeconds, TimeUnit.SECONDS);
      } finally {
        // Process.destroyForcibly would also close the stream, which the reader may have locked.
        process.toHandle().destroyForcibly();
      }
    } catch (IOException | ExecutionException | TimeoutException e) {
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
    try {
      Process process = start(program.redirectOutput(ProcessBuilder.Redirect.DISCARD));
      return process.waitFor(timeoutSeconds, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static Process start(ProcessBuilder program) throws IOException {
    Process process = program.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    process.getOutputStream().close();
    return process;
  }

  private static Optional<String> readToEnd(Process process)
      throws IOException, InterruptedException {
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() == 0 ? Optional.of(output) : Optional.empty();
  }
}
