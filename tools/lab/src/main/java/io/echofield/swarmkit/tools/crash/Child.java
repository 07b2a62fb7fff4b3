package io.echofield.swarmkit.tools.crash;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a {@link CrashWriter} in a separate process, to kill it. Not thread-safe. */
final class Child implements AutoCloseable {
  /** Timeout for the child to exit. Only a hung process reaches it, even on a slow machine. */
  private static final long EXIT_SECONDS_MAX = 600;

  private final Process process;
  private final BufferedReader lines;
  private final Path errorFile;
  private Optional<ProcessHandle> writer = Optional.empty();
  private long acknowledged = -1;
  private long refusals;
  private volatile boolean killedAtLimit;

  private Child(Process process, Path errorFile) {
    this.process = process;
    this.lines = process.inputReader(StandardCharsets.UTF_8);
    this.errorFile = errorFile;
  }

  /**
   * Starts a process.
   *
   * @param wrapper a command that runs the process, such as strace with its options
   */
  static Child start(
      List<String> wrapper,
      QuickJvm jvm,
      Class<?> main,
      Path folder,
      long seed,
      String... extraArguments)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of(folder.toString(), Long.toString(seed)));
    arguments.addAll(List.of(extraArguments));
    List<String> command = new ArrayList<>(wrapper);
    command.addAll(jvm.command(main, arguments.toArray(String[]::new)));
    Path errorFile = folder.resolveSibling("child.err");
    Process process = new ProcessBuilder(command).redirectError(errorFile.toFile()).start();
    return new Child(process, errorFile);
  }

  /** Waits until the child is about to open the store. Returns false if it exited first. */
  boolean awaitOpen() throws IOException {
    Optional<String> pid = await("open ");
    writer = pid.flatMap(text -> ProcessHandle.of(Long.parseLong(text)));
    return pid.isPresent();
  }

  /**
   * Waits until the child has opened the store, and returns the number of batches that it found.
   */
  Optional<Long> awaitBegin() throws IOException {
    Optional<Long> found = await("begin ").map(Long::parseLong);
    found.ifPresent(batches -> acknowledged = batches);
    return found;
  }

  /** Waits until the first batch is durable. Returns false if the child exited first. */
  boolean awaitAcknowledgement() throws IOException {
    Optional<Long> first = await("ack ").map(Long::parseLong);
    first.ifPresent(batch -> acknowledged = batch);
    return first.isPresent();
  }

  /**
   * Returns the rest of the next line, which must begin with this word; empty if the process ended
   * before.
   */
  private Optional<String> await(String word) throws IOException {
    String line = lines.readLine();
    if (line == null) {
      return Optional.empty();
    }
    if (!line.startsWith(word)) {
      throw new IOException("the child printed \"" + line + "\" instead of " + word);
    }
    return Optional.of(line.substring(word.length()));
  }

  /** Kills the child with SIGKILL. */
  void kill() {
    // Kill through the ProcessHandle, because Process would close the stream that is being read.
    var _ = writer.orElse(process.toHandle()).destroyForcibly();
  }

  /**
   * Waits for a process that should end or be killed by something else. Kills it after it has
   * acknowledged this many more batches, or if it hangs.
   */
  long awaitEndWithin(long batchesMax) throws IOException, InterruptedException {
    CompletableFuture<Void> timeout =
        CompletableFuture.runAsync(
            this::killAtLimit,
            CompletableFuture.delayedExecutor(EXIT_SECONDS_MAX, TimeUnit.SECONDS));
    try {
      return readToEnd(batchesMax);
    } finally {
      timeout.cancel(false);
    }
  }

  private void killAtLimit() {
    killedAtLimit = true;
    kill();
  }

  /**
   * Whether {@link #awaitEndWithin} killed the child because it reached the batch or time limit.
   */
  boolean wasKilledAtLimit() {
    return killedAtLimit;
  }

  /**
   * Reads the child's output to the end. Returns the last acknowledged batch, or -1 if there was
   * none.
   */
  long awaitEnd() throws IOException, InterruptedException {
    return readToEnd(Long.MAX_VALUE);
  }

  private long readToEnd(long batchesMax) throws IOException, InterruptedException {
    long batches = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String number = line.substring(line.indexOf(' ') + 1);
      if (line.startsWith("ack ") || line.startsWith("begin ")) {
        acknowledged = Long.parseLong(number);
      } else if (line.startsWith("refused ")) {
        refusals++;
      }
      if (line.startsWith("ack ") && ++batches == batchesMax) {
        killAtLimit();
      }
    }
    if (!process.waitFor(EXIT_SECONDS_MAX, TimeUnit.SECONDS)) {
      throw new IOException("timed out waiting for a killed process to exit");
    }
    return acknowledged;
  }

  /** How many batches and opens were refused, according to the output so far. */
  long refusals() {
    return refusals;
  }

  /** Returns the exit code. The child must have exited. */
  int exitCode() {
    return process.exitValue();
  }

  /** Returns the child's stderr as one line. */
  String errorOutput() throws IOException {
    return Files.readString(errorFile).strip().replaceAll("\\s*\\R\\s*", " | ");
  }

  @Override
  public void close() throws IOException {
    kill();
    process.destroyForcibly();
    process.getOutputStream().close();
  }
}
