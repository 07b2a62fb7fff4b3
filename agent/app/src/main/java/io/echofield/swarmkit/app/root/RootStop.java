package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a script that runs as root, to which the agent can send no signal.
 *
 * <p>The agent sends {@code stop ATTEMPT}. Root's process for that request adds the attempt to a
 * file, which the process of the script watches. So a stop also works before the script has
 * started, and from a later agent.
 */
public final class RootStop {
  private static final String REQUEST = "stop ";
  private static final long LOOK_MILLIS = 250;
  private static final long AGAIN_MILLIS = 30_000;

  /** A larger file is started again. */
  private static final long BYTES_MAX = 4_096;

  private static final Logger LOG = LoggerFactory.getLogger(RootStop.class);

  private final Path file;

  /** {@code root} contains run. */
  RootStop(Path root) {
    this.file = root.resolve("run/echofield-root-stopped");
  }

  /**
   * Asks root's process to stop a job, and repeats that until the thread that waits for it has
   * ended.
   */
  public static void ask(Job.RunRemedy job, Thread waiting) {
    try {
      while (waiting.isAlive()) {
        askOnce(job);
        waiting.join(AGAIN_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void askOnce(Job.RunRemedy job) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(AGAIN_MILLIS);
    try {
      String unused = RootCall.askNow(REQUEST + Attempt.of(job).text() + "\n", deadline);
    } catch (RemedyException e) {
      LOG.warn("script={} stop=failed reason=\"{}\"", job.action(), e.getMessage());
    }
  }

  /** Serves a request in root's process; returns false if it is no stop. */
  boolean take(String request) throws IOException {
    Optional<Attempt> attempt =
        request.startsWith(REQUEST)
            ? Attempt.read(request.substring(REQUEST.length()).strip())
            : Optional.empty();
    if (attempt.isPresent()) {
      boolean full = file.toFile().length() > BYTES_MAX;
      Files.writeString(
          file,
          attempt.get().text() + "\n",
          StandardOpenOption.CREATE,
          full ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND);
    }
    return attempt.isPresent();
  }

  /** Returns a handler that is interrupted once its attempt is to be stopped. */
  RemediationHandler around(Optional<Attempt> attempt, RemediationHandler handler) {
    return (parameters, dryRun, deadlineNanos) -> {
      FutureTask<String> run =
          new FutureTask<>(() -> handler.run(parameters, dryRun, deadlineNanos));
      Thread thread = Daemons.start("script", run);
      try {
        while (thread.isAlive() && attempt.filter(this::isAsked).isEmpty()) {
          thread.join(LOOK_MILLIS);
        }
        thread.interrupt();
        return run.get();
      } catch (ExecutionException | InterruptedException e) {
        throw e.getCause() instanceof RemedyException failure
            ? failure
            : new RemedyException(e.toString(), e);
      }
    };
  }

  private boolean isAsked(Attempt attempt) {
    // A file that cannot be read is read again in a moment.
    return KernelFiles.whole(file).lines().anyMatch(attempt.text()::equals);
  }
}
