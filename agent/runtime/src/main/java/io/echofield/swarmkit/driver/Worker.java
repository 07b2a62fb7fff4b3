package io.echofield.swarmkit.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.HangGuard;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does background work on one thread: a step that runs whenever it is scheduled, and single tasks
 * between the steps. The thread exists only while work is pending. Thread-safe; only {@link #call}
 * and {@link #stop} block.
 */
public final class Worker implements Executor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  /** Delay of the step that follows a failure. */
  public static final long RETRY_MILLIS = 10_000;

  /** How long the thread waits for further work before it ends. */
  private static final long LINGER_MILLIS = 10_000;

  private static final long STOP_MILLIS_MAX = 2_000;
  private static final long NEVER = Long.MAX_VALUE;

  private final String name;
  private final Work step;
  private final Optional<Runnable> cleanUp;
  private final long pauseMillis;
  private final HangGuard guard = new HangGuard(this);

  @GuardedBy("this")
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  @GuardedBy("this")
  private Optional<Thread> thread = Optional.empty();

  @GuardedBy("this")
  private long dueMillis = NEVER;

  private volatile boolean closed;

  // Confined to the worker's thread.
  private boolean stepRanLast;
  private String lastFailure = "";

  /** A step. If it throws, the exception is logged, and the step runs again later. */
  public interface Work {
    void run() throws Exception;
  }

  public Worker(String name, Work step) {
    this(name, step, Optional.empty(), NEVER);
  }

  /** {@code cleanUp} runs on the worker's thread once it is closed, after all other work. */
  public Worker(String name, Work step, Runnable cleanUp) {
    this(name, step, Optional.of(cleanUp), NEVER);
  }

  private Worker(String name, Work step, Optional<Runnable> cleanUp, long pauseMillis) {
    this.name = name;
    this.step = step;
    this.cleanUp = cleanUp;
    this.pauseMillis = pauseMillis;
  }

  /** Returns a worker that, once scheduled, repeats its step with a pause after each run. */
  public static Worker periodic(String name, long pauseMillis, Work step) {
    return new Worker(name, step, Optional.empty(), pauseMillis);
  }

  /**
   * Schedules the step after a delay, unless it is due earlier. {@code Long.MAX_VALUE} is never.
   */
  public synchronized void schedule(long millis) {
    // The clock rounds down, and a step that starts early would find nothing due.
    long due = millis > NEVER / 2 ? NEVER : LinkThread.monoMillis() + (millis > 0 ? millis + 1 : 0);
    if (due < dueMillis && !closed) {
      dueMillis = due;
      wakeThread();
    }
  }

  /** Returns a hook that schedules the step whenever entries arrive and the condition holds. */
  public AfterCommitHook onEntries(long millis, BooleanSupplier condition) {
    AtomicLong lastArrivals = new AtomicLong(-1);
    return (driver, node, now) -> {
      long arrivals = node.ledger().arrivals();
      if (lastArrivals.getAndSet(arrivals) != arrivals && condition.getAsBoolean()) {
        schedule(millis);
      }
      return Long.MAX_VALUE;
    };
  }

  /** Queues a task. A closed worker drops it, and cancels it if it is a {@link Future}. */
  @Override
  public synchronized void execute(Runnable task) {
    if (!closed) {
      tasks.add(task);
      wakeThread();
    } else if (task instanceof Future<?> awaited) {
      awaited.cancel(false);
    }
  }

  /**
   * Runs a task and waits for it, without hanging with the worker's disk. A step follows it.
   *
   * @throws IOException with {@code busyReason} after the timeout, and immediately while an earlier
   *     call still hangs
   */
  public <T> T call(Callable<T> task, long timeoutMillis, String busyReason) throws IOException {
    try {
      return guard.call(
          () -> runCalled(task), System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    } catch (TimeoutException e) {
      throw new IOException(busyReason, e);
    } catch (CancellationException e) {
      throw new IOException(name + " is stopping", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private <T> T runCalled(Callable<T> task) throws Exception {
    schedule(0);
    try {
      return task.call();
    } catch (RuntimeException e) {
      log(e);
      throw e;
    }
  }

  @GuardedBy("this")
  private void wakeThread() {
    if (thread.isEmpty()) {
      thread = Optional.of(Daemons.start(name, this::run));
    }
    notifyAll();
  }

  private void run() {
    for (Optional<Work> work = awaitWork(); work.isPresent(); work = awaitWork()) {
      attempt(work.get());
    }
    if (mustCleanUp()) {
      cleanUp.ifPresent(Runnable::run);
    }
  }

  private synchronized boolean mustCleanUp() {
    // A pending interrupt would close the files that the clean-up writes.
    var _ = Thread.interrupted();
    return thread.equals(Optional.of(Thread.currentThread()));
  }

  /** Returns the next work; empty if the thread must end. Steps and tasks take turns. */
  private synchronized Optional<Work> awaitWork() {
    long idleEndMillis = LinkThread.monoMillis() + LINGER_MILLIS;
    while (!closed) {
      var _ = Thread.interrupted();
      long now = LinkThread.monoMillis();
      stepRanLast = now >= dueMillis && (tasks.isEmpty() || !stepRanLast);
      if (stepRanLast) {
        dueMillis = NEVER;
        return Optional.of(step);
      } else if (!tasks.isEmpty()) {
        Runnable task = tasks.remove();
        return Optional.of(task::run);
      } else if (dueMillis == NEVER && now >= idleEndMillis) {
        thread = Optional.empty();
        break;
      }
      try {
        wait((dueMillis == NEVER ? idleEndMillis : dueMillis) - now);
      } catch (InterruptedException e) {
        // The loop checks whether the worker was closed.
      }
    }
    return Optional.empty();
  }

  private void attempt(Work work) {
    try {
      work.run();
      lastFailure = "";
      schedule(pauseMillis);
    } catch (Exception | Error e) {
      log(e);
      schedule(pauseMillis == NEVER ? RETRY_MILLIS : pauseMillis);
    }
  }

  private void log(Throwable failure) {
    // A repeated failure would fill the log. Only a bug needs its stack trace.
    if (!closed && !failure.toString().equals(lastFailure)) {
      Throwable bug = failure instanceof IOException ? null : failure;
      LOG.warn("timer=" + name + " state=failed reason=\"" + failure + "\"", bug);
    }
    lastFailure = failure.toString();
  }

  public boolean isClosed() {
    return closed;
  }

  /**
   * Closes the worker, waits briefly, and returns whether it has ended. A hung disk prevents that.
   */
  public boolean stop() {
    Optional<Thread> last;
    synchronized (this) {
      close();
      last = thread;
    }
    last.ifPresent(running -> Daemons.awaitEnd(running, STOP_MILLIS_MAX));
    return last.filter(Thread::isAlive).isEmpty();
  }

  /**
   * Stops the workers of a map's outdated entries, and removes those that have ended. Returns false
   * while one still runs; a later call removes it, even if it is wanted again. Blocks like {@link
   * #stop}.
   */
  public static <K, V> boolean stopOutdated(
      Map<K, V> running, Function<V, Worker> workerOf, Predicate<K> isOutdated) {
    running
        .entrySet()
        .removeIf(entry -> {
          Worker worker = workerOf.apply(entry.getValue());
          return (isOutdated.test(entry.getKey()) || worker.isClosed()) && worker.stop();
        });
    return running.values().stream().map(workerOf).noneMatch(Worker::isClosed);
  }

  /** Drops the queued tasks and interrupts work in progress, without waiting for it. */
  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      while (!tasks.isEmpty()) {
        execute(tasks.remove());
      }
      thread.ifPresent(Thread::interrupt);
      if (cleanUp.isPresent()) {
        wakeThread();
      }
    }
  }
}
