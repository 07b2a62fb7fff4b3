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
 * Stops a script that runs as root, which the agent cannot signal.
 *
 * <p>The agent sends {@code stop ATTEMPT}. The root process that serves this request adds the
 * attempt to a file, which the process running the script polls. So a stop also works before the
 * script has started, and from a later agent.
 */
public final class RootStop {
  private static final String REQUEST_PREFIX = "stop ";
  private static final long POLL_MILLIS = 250;
  private static final long RETRY_MILLIS = 30_000;

  /** Size above which the file of stop requests is truncated. */
  private static final long BYTES_MAX = 4_096;

  private static final Logger LOG = LoggerFactory.getLogger(RootStop.class);

  private final Path file;

  /** Creates an instance that keeps its file in {@code run} under the given file system root. */
  RootStop(Path root) {
    this.file = root.resolve("run/echofield-root-stopped");
  }

  /**
   * Asks the root process to stop a job, and retries until the thread that waits for the job has
   * ended.
   */
  public static void requestStop(Job.RunAction job, Thread waiting) {
    try {
      while (waiting.isAlive()) {
        sendStopRequest(job);
        waiting.join(RETRY_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void sendStopRequest(Job.RunAction job) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
    try {
      var _ = RootCall.sendControlRequest(REQUEST_PREFIX + Attempt.of(job).text() + "\n", deadline);
    } catch (RemedyException e) {
      LOG.warn("script={} stop=failed reason=\"{}\"", job.action(), e.getMessage());
    }
  }

  /**
   * Handles a stop request in the root process. Returns false if the request is of another kind.
   */
  boolean tryHandle(String request) throws IOException {
    Optional<Attempt> attempt =
        request.startsWith(REQUEST_PREFIX)
            ? Attempt.read(request.substring(REQUEST_PREFIX.length()).strip())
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

  /** Returns a handler that is interrupted when a stop of its attempt is requested. */
  RemediationHandler stoppable(Optional<Attempt> attempt, RemediationHandler handler) {
    return (parameters, dryRun, deadlineNanos) -> {
      FutureTask<String> run =
          new FutureTask<>(() -> handler.run(parameters, dryRun, deadlineNanos));
      Thread thread = Daemons.start("script", run);
      try {
        while (thread.isAlive() && attempt.filter(this::isStopRequested).isEmpty()) {
          thread.join(POLL_MILLIS);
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

  private boolean isStopRequested(Attempt attempt) {
    // An unreadable file is treated as empty; the next poll reads it again.
    return KernelFiles.readAll(file).lines().anyMatch(attempt.text()::equals);
  }
}
