package io.echofield.swarmkit.testing;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionEvaluationListener;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.EvaluatedCondition;
import org.awaitility.core.IgnoredException;
import org.awaitility.core.StartEvaluationEvent;

/**
 * Waits that end on their condition, or when the test makes no progress. Each {@code idleMax} is an
 * {@link IdleTimeout}: choose it by the timers that the scenario waits for, not by the work it
 * does.
 */
public final class Waits {
  private static final Duration IDLE_MAX = Duration.ofSeconds(10);
  private static final long SAMPLE_MILLIS = IdleTimeout.SAMPLE_INTERVAL.toMillis();

  private Waits() {}

  /** Begins a wait that may be idle for 10 s. */
  public static ConditionFactory await() {
    return await(IDLE_MAX);
  }

  /** Begins a named wait that may be idle for 10 s. */
  public static ConditionFactory await(String what) {
    return await(what, IDLE_MAX);
  }

  /** Begins a wait that fails once the test has been idle for {@code idleMax}. */
  public static ConditionFactory await(Duration idleMax) {
    return withIdleTimeout(Awaitility.await(), idleMax);
  }

  /** Begins a named wait. It fails with Awaitility's {@code TerminalFailureException}. */
  public static ConditionFactory await(String what, Duration idleMax) {
    return withIdleTimeout(Awaitility.await(what), idleMax);
  }

  /** Waits for the process to exit; returns false on timeout. */
  public static boolean awaitExit(Process process, Duration idleMax) throws InterruptedException {
    return poll(() -> process.waitFor(SAMPLE_MILLIS, MILLISECONDS), idleMax);
  }

  /** Waits for the latch to reach zero; returns false on timeout. */
  public static boolean awaitLatch(CountDownLatch latch, Duration idleMax)
      throws InterruptedException {
    return poll(() -> latch.await(SAMPLE_MILLIS, MILLISECONDS), idleMax);
  }

  /** Returns the result of a future, as its {@code get} does. */
  public static <T> T resultOf(Future<T> future, Duration idleMax)
      throws InterruptedException, ExecutionException, TimeoutException {
    IdleTimeout timeout = new IdleTimeout(idleMax);
    while (true) {
      try {
        return future.get(SAMPLE_MILLIS, MILLISECONDS);
      } catch (TimeoutException notYet) {
        if (timeout.hasExpired() && !future.isDone()) {
          throw new TimeoutException("no result; " + timeout);
        }
      }
    }
  }

  /**
   * Returns a timeout long enough never to expire, for APIs that require one in tests that are not
   * about timeouts.
   */
  public static Duration ampleTimeout() {
    return IdleTimeout.hardLimit(Duration.ZERO);
  }

  /** Returns {@link #ampleTimeout} as a deadline of {@link System#nanoTime}. */
  public static long ampleDeadlineNanos() {
    return System.nanoTime() + ampleTimeout().toNanos();
  }

  private static boolean poll(ShortWait wait, Duration idleMax) throws InterruptedException {
    IdleTimeout timeout = new IdleTimeout(idleMax);
    while (!wait.succeeds()) {
      if (timeout.hasExpired()) {
        // The sample may have found the test idle because the work has just ended.
        return wait.succeeds();
      }
    }
    return true;
  }

  private static ConditionFactory withIdleTimeout(ConditionFactory wait, Duration idleMax) {
    ProgressListener watch = new ProgressListener(idleMax);
    // Awaitility's own timeout ends a condition that never returns.
    return wait.atMost(IdleTimeout.hardLimit(idleMax))
        .conditionEvaluationListener(watch)
        .failFast(watch::pauseOrFail);
  }

  private interface ShortWait {
    boolean succeeds() throws InterruptedException;
  }

  /**
   * Keeps the last mismatch for the message of a wait that fails, and pauses after an expensive
   * condition, which would take the CPU from what the test is waiting for.
   */
  private static final class ProgressListener implements ConditionEvaluationListener<Object> {
    private static final long PAUSE_NANOS_MAX = Duration.ofMillis(500).toNanos();

    private final Duration idleMax;
    private IdleTimeout timeout;
    private volatile String lastMismatch = "";
    private volatile long evaluationStartNanos;
    private volatile long costNanos;

    ProgressListener(Duration idleMax) {
      this.idleMax = idleMax;
    }

    @Override
    public void beforeEvaluation(StartEvaluationEvent<Object> start) {
      timeout = new IdleTimeout(idleMax);
    }

    @Override
    public void conditionEvaluated(EvaluatedCondition<Object> condition) {
      lastMismatch =
          (condition.hasAlias() ? condition.getAlias() + ": " : "") + condition.getDescription();
      costNanos = System.nanoTime() - evaluationStartNanos;
    }

    @Override
    public void exceptionIgnored(IgnoredException ignored) {
      if (!(ignored.getThrowable() instanceof AssertionError)) {
        lastMismatch = ignored.getThrowable().toString();
      }
    }

    /** Awaitility calls this before each evaluation. */
    void pauseOrFail() throws InterruptedException {
      if (timeout.hasExpired()) {
        throw new AssertionError("no progress, " + timeout + ". " + lastMismatch);
      }
      NANOSECONDS.sleep(Math.min(2 * costNanos, PAUSE_NANOS_MAX));
      evaluationStartNanos = System.nanoTime();
    }
  }
}
