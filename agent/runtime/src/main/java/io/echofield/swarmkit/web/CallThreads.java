package io.echofield.swarmkit.web;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The thread pool that serves the requests to one HTTP port. Thread-safe.
 *
 * <p>The JDK's server performs the TLS handshake, reads the request and writes the response on one
 * thread, at the client's pace. Slow clients therefore occupy threads, but cannot exhaust the pool:
 * if all threads are busy, the request that has waited longest for its client is aborted and its
 * connection closed.
 */
public final class CallThreads implements Executor {
  /**
   * Maximum number of concurrent requests per port. Further ones are queued, bounded by the
   * connection limit.
   */
  public static final int CALLS_MAX = 128;

  /** How long a request may wait for its client while other requests wait for a thread. */
  public static final long SLOW_CLIENT_TIMEOUT_MILLIS = 5_000;

  private static final long IDLE_MILLIS = 10_000;
  private static final long SHUTDOWN_CLIENT_TIMEOUT_NANOS = 1_000_000_000;

  /**
   * Stack size of the pool's threads, as the launcher sets it. Programs that embed an agent have a
   * larger default.
   */
  private static final long STACK_BYTES = 512 * 1_024;

  // Set at construction.
  private final String name;
  private final int callsMax;
  private final long slowClientTimeoutNanos;

  /**
   * Threads would inherit the system's loader from the JDK's server. A reload would then lose the
   * plugins of a program that embeds an agent.
   */
  private final ClassLoader contextLoader = Thread.currentThread().getContextClassLoader();

  @GuardedBy("this")
  private final Deque<Runnable> queue = new ArrayDeque<>();

  @GuardedBy("this")
  private final Set<CallThread> threads = new LinkedHashSet<>();

  @GuardedBy("this")
  private int idleThreads;

  @GuardedBy("this")
  private boolean checkScheduled;

  @GuardedBy("this")
  private boolean closed;

  /** Creates a pool whose threads have the given name. */
  public CallThreads(String name) {
    this(name, CALLS_MAX, SLOW_CLIENT_TIMEOUT_MILLIS);
  }

  CallThreads(String name, int callsMax, long slowClientTimeoutMillis) {
    this.name = name;
    this.callsMax = callsMax;
    this.slowClientTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(slowClientTimeoutMillis);
  }

  /**
   * Runs the part of a request in which the node does its own work rather than waiting for the
   * client. This part is never interrupted, because an interrupt would close the files that it
   * reads.
   */
  public static <T> T runUninterrupted(Supplier<T> part) {
    if (!(Thread.currentThread() instanceof CallThread thread)) {
      return part.get();
    }
    boolean outermost = thread.markWorking();
    try {
      return part.get();
    } finally {
      if (outermost) {
        thread.markWaiting();
      }
    }
  }

  /**
   * Queues a request without blocking.
   *
   * @throws RejectedExecutionException after {@link #finish}; the JDK's server then closes the
   *     connection
   */
  @Override
  public synchronized void execute(Runnable call) {
    if (closed) {
      throw new RejectedExecutionException("the port is closed");
    }
    if (idleThreads == 0 && threads.size() >= callsMax) {
      // Serve the newest request first, so that its wait does not grow with the number of slow
      // clients.
      queue.addFirst(call);
      abortSlowCalls();
      return;
    }
    queue.addLast(call);
    if (idleThreads >= queue.size()) {
      notify();
    } else if (threads.size() < callsMax) {
      startThread();
    } else {
      abortSlowCalls();
    }
  }

  @GuardedBy("this")
  private void startThread() {
    CallThread thread = new CallThread();
    threads.add(thread);
    try {
      thread.start();
    } catch (OutOfMemoryError e) {
      // The system allows no more threads, so make do with the existing ones.
      threads.remove(thread);
      if (threads.isEmpty()) {
        queue.clear();
        throw e;
      }
      abortSlowCalls();
    }
  }

  /** Aborts up to one slow request for each queued one, and schedules the next check. */
  private synchronized void abortSlowCalls() {
    long now = System.nanoTime();
    List<CallThread> slow =
        threads.stream()
            .filter(thread -> thread.waitingForClient)
            .sorted(Comparator.comparingLong(thread -> thread.waitStartNanos - now))
            .limit(queue.size())
            .toList();
    for (CallThread thread : slow) {
      long left = thread.waitStartNanos + slowClientTimeoutNanos - now;
      if (left > 0) {
        scheduleCheck(left);
        return;
      }
      thread.abortCall();
    }
    if (!queue.isEmpty()) {
      scheduleCheck(slowClientTimeoutNanos);
    }
  }

  @GuardedBy("this")
  private void scheduleCheck(long nanos) {
    if (!checkScheduled) {
      checkScheduled = true;
      CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
          .execute(this::runCheck);
    }
  }

  private synchronized void runCheck() {
    checkScheduled = false;
    if (!queue.isEmpty()) {
      abortSlowCalls();
    }
  }

  /** Returns the next call for a thread; empty if the thread is no longer needed. */
  private synchronized Optional<Runnable> next(CallThread thread) {
    thread.waitingForClient = false;
    // Clear an interrupt that was meant for the previous request.
    var _ = Thread.interrupted();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
    idleThreads++;
    try {
      long left = end - System.nanoTime();
      while (queue.isEmpty() && !closed && left > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
        left = end - System.nanoTime();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The pool is being closed.
    } finally {
      idleThreads--;
    }
    Optional<Runnable> call = Optional.ofNullable(queue.poll());
    thread.waitStartNanos = System.nanoTime();
    thread.waitingForClient = call.isPresent();
    return call;
  }

  private synchronized void onThreadExit(CallThread thread) {
    threads.remove(thread);
    if (closed) {
      notifyAll();
    }
    if (!queue.isEmpty()) {
      startThread(); // Replace a thread that died from an exception.
    }
  }

  /**
   * Stops accepting requests and waits for the current ones to finish. Those that are waiting for
   * their client are aborted after a second.
   *
   * @return whether all requests finished in time
   */
  public synchronized boolean finish(long millis) throws InterruptedException {
    closed = true;
    notifyAll();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (!threads.isEmpty() && System.nanoTime() - end < 0) {
      long slow = System.nanoTime() - SHUTDOWN_CLIENT_TIMEOUT_NANOS;
      threads.stream()
          .filter(thread -> thread.waitingForClient && thread.waitStartNanos - slow < 0)
          .forEach(CallThread::abortCall);
      TimeUnit.NANOSECONDS.timedWait(this, SHUTDOWN_CLIENT_TIMEOUT_NANOS / 10);
    }
    return threads.isEmpty();
  }

  /** Accepts no more calls, and interrupts the current ones. */
  public synchronized void close() {
    closed = true;
    queue.clear();
    notifyAll();
    threads.forEach(Thread::interrupt);
  }

  /** Returns the number of threads at this moment. */
  synchronized int size() {
    return threads.size();
  }

  private final class CallThread extends Thread {
    // guarded by the pool
    private long waitStartNanos;
    private boolean waitingForClient;

    CallThread() {
      super(null, null, name, STACK_BYTES);
      setDaemon(true);
      setContextClassLoader(contextLoader);
    }

    @Override
    public void run() {
      try {
        for (Optional<Runnable> call = next(this); call.isPresent(); call = next(this)) {
          call.get().run();
        }
      } finally {
        onThreadExit(this);
      }
    }

    /** Closes the connection that the thread reads or writes. */
    private void abortCall() {
      waitingForClient = false;
      interrupt();
    }

    /** Marks the thread as working, and returns whether it was waiting for its client until now. */
    private boolean markWorking() {
      synchronized (CallThreads.this) {
        boolean before = waitingForClient;
        waitingForClient = false;
        // Clear a pending abort: the request has arrived in full, so the client gets its response.
        return Thread.interrupted() || before;
      }
    }

    private void markWaiting() {
      synchronized (CallThreads.this) {
        waitStartNanos = System.nanoTime();
        waitingForClient = true;
      }
    }
  }
}
