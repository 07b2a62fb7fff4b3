package io.echofield.swarmkit.app.jobs;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.remedy.RemedyException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls external code that may never return, each call on its own thread, and one at a time for
 * each name. Thread-safe.
 */
final class TimedCalls implements Executor {
  private static final Logger LOG = LoggerFactory.getLogger(TimedCalls.class);

  /**
   * Keep-alive time of idle threads. It is short because calls are brief and many seconds apart.
   */
  private static final long IDLE_MILLIS_MAX = 1_000;

  /** Grace period for an interrupted call to terminate its child processes. */
  private static final long TERMINATION_MILLIS_MAX = 2_500;

  private final ThreadPoolExecutor threads;
  private final Map<String, String> lastDefectByName = new ConcurrentHashMap<>();
  private final Map<String, Long> startNanosByName = new ConcurrentHashMap<>();

  TimedCalls(String threadName) {
    threads =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_MILLIS_MAX,
            TimeUnit.MILLISECONDS,
            new SynchronousQueue<>(),
            Daemons.threadFactory(threadName),
            // A health cycle may start another check while the agent stops.
            new ThreadPoolExecutor.DiscardPolicy());
  }

  @Override
  public void execute(Runnable work) {
    threads.execute(work);
  }

  /** Starts a call. It fails immediately if the previous one of this name is still running. */
  <T> Future<T> start(String name, Callable<T> call) {
    long now = System.nanoTime();
    Optional<Long> earlier = Optional.ofNullable(startNanosByName.putIfAbsent(name, now));
    if (earlier.isPresent()) {
      return CompletableFuture.failedFuture(
          new TimeoutException(
              Texts.format(
                  "is still running after %d s and cannot start again until it finishes",
                  secondsSince(earlier.get()))));
    }
    FutureTask<T> task =
        new FutureTask<>(() -> {
          try {
            return call.call();
          } catch (Exception | Error e) {
            if (!isExpected(e)) {
              logDefect(name, e);
            }
            throw e;
          } finally {
            // Free the name before the future completes, so the waiting caller can start the
            // next call.
            startNanosByName.remove(name, now);
          }
        });
    threads.execute(() -> {
      task.run();
      startNanosByName.remove(name, now); // Covers a call that was cancelled before it started.
      if (task.isCancelled()) {
        LOG.info("call=\"{}\" state=ended-late after_s={}", name, secondsSince(now));
      }
    });
    return task;
  }

  /**
   * Logs an unexpected exception, unless the previous one of this call had the same class and
   * location.
   */
  private void logDefect(String name, Throwable defect) {
    String location =
        Stream.of(defect.getStackTrace())
            .filter(frame ->
                frame.getModuleName() == null || !frame.getModuleName().startsWith("java."))
            .findFirst()
            .map(Object::toString)
            .orElse("unknown");
    String kind = defect.getClass().getName() + " at " + location;
    if (!kind.equals(lastDefectByName.put(name, kind))) {
      LOG.warn(
          "call=\"{}\" state=failed exception=\"{}\" at=\"{}\"",
          name,
          defect.toString(),
          location,
          defect);
    }
  }

  /**
   * Returns why a call failed. The message of an unexpected exception says little without its
   * class.
   */
  static String describe(Throwable cause) {
    return isExpected(cause) && cause.getMessage() != null ? cause.getMessage() : cause.toString();
  }

  private static boolean isExpected(Throwable cause) {
    return cause instanceof RemedyException
        || cause instanceof CheckException
        || cause instanceof TimeoutException
        || cause instanceof InterruptedException;
  }

  private static long secondsSince(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos);
  }

  /**
   * Waits for a call, and cancels it at the deadline.
   *
   * @throws ExecutionException with the exception of the call, or a {@link TimeoutException}
   */
  static <T> T await(Future<T> call, long deadlineNanos) throws ExecutionException {
    try {
      return call.get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      call.cancel(true);
      throw new ExecutionException(new TimeoutException("did not end in time, and may still run"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ExecutionException(e);
    }
  }

  /** Waits for running calls, then interrupts them, and abandons those that ignore it. */
  void stop(long graceMillis) {
    Daemons.shutDown(threads, graceMillis);
    if (!Daemons.awaitEnd(threads, TERMINATION_MILLIS_MAX)) {
      LOG.info("stop=left-behind calls={}", startNanosByName.keySet());
    }
  }
}
