package io.echofield.swarmkit.web;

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
  public static final long PATIENCE_MILLIS = 5_000;

  private static final long IDLE_MILLIS = 10_000;
  private static final long LAST_PATIENCE_NANOS = 1_000_000_000;

  /**
   * Stack size of the pool's threads, as the launcher sets it. Programs that embed an agent have a
   * larger default.
   */
  private static final long STACK_BYTES = 512 * 1_024;

  // Set at construction.
  private final String name;
  private final int callsMax;
  private final long patienceNanos;

  // Guarded by this.
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Set<CallThread> threads = new LinkedHashSet<>();
  private int idle;
  private boolean looks;
  private boolean closed;

  /** Creates a pool whose threads have the given name. */
  public CallThreads(String name) {
    this(name, CALLS_MAX, PATIENCE_MILLIS);
  }

  CallThreads(String name, int callsMax, long patienceMillis) {
    this.name = name;
    this.callsMax = callsMax;
    this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(patienceMillis);
  }

  /**
   * Runs the part of a request in which the node does its own work rather than waiting for the
   * client. This part is never interrupted, because an interrupt would close the files that it
   * reads.
   */
  public static <T> T work(Supplier<T> part) {
    if (!(Thread.currentThread() instanceof CallThread thread)) {
      return part.get();
    }
    boolean outermost = thread.works();
    try {
      return part.get();
    } finally {
      if (outermost) {
        thread.waits();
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
    if (idle == 0 && threads.size() >= callsMax) {
      // Serve the newest request first, so that its wait does not grow with the number of slow
      // clients.
      waiting.addFirst(call);
      makeRoom();
      return;
    }
    waiting.addLast(call);
    if (idle >= waiting.size()) {
      notify();
    } else if (threads.size() < callsMax) {
      startThread();
    } else {
      makeRoom();
    }
  }

  private void startThread() {
    CallThread thread = new CallThread();
    threads.add(thread);
    try {
      thread.start();
    } catch (OutOfMemoryError e) {
      // The system allows no more threads, so make do with the existing ones.
      threads.remove(thread);
      if (threads.isEmpty()) {
        waiting.clear();
        throw e;
      }
      makeRoom();
    }
  }

  /** Aborts up to one slow request for each queued one, and schedules the next check. */
  private synchronized void makeRoom() {
    long now = System.nanoTime();
    List<CallThread> slow =
        threads.stream()
            .filter(thread -> thread.waits)
            .sorted(Comparator.comparingLong(thread -> thread.sinceNanos - now))
            .limit(waiting.size())
            .toList();
    for (CallThread thread : slow) {
      long left = thread.sinceNanos + patienceNanos - now;
      if (left > 0) {
        lookAgain(left);
        return;
      }
      thread.endCall();
    }
    if (!waiting.isEmpty()) {
      lookAgain(patienceNanos);
    }
  }

  private void lookAgain(long nanos) {
    if (!looks) {
      looks = true;
      CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
          .execute(this::look);
    }
  }

  private synchronized void look() {
    looks = false;
    if (!waiting.isEmpty()) {
      makeRoom();
    }
  }

  /** Returns the next call for a thread; empty if the thread is no longer needed. */
  private synchronized Optional<Runnable> next(CallThread thread) {
    thread.waits = false;
    // Clear an interrupt that was meant for the previous request.
    boolean unused = Thread.interrupted();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
    idle++;
    try {
      long left = end - System.nanoTime();
      while (waiting.isEmpty() && !closed && left > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
        left = end - System.nanoTime();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The pool is being closed.
    } finally {
      idle--;
    }
    Optional<Runnable> call = Optional.ofNullable(waiting.poll());
    thread.sinceNanos = System.nanoTime();
    thread.waits = call.isPresent();
    return call;
  }

  private synchronized void ended(CallThread thread) {
    threads.remove(thread);
    if (closed) {
      notifyAll();
    }
    if (!waiting.isEmpty()) {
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
      long slow = System.nanoTime() - LAST_PATIENCE_NANOS;
      threads.stream()
          .filter(thread -> thread.waits && thread.sinceNanos - slow < 0)
          .forEach(CallThread::endCall);
      TimeUnit.NANOSECONDS.timedWait(this, LAST_PATIENCE_NANOS / 10);
    }
    return threads.isEmpty();
  }

  /** Accepts no more calls, and interrupts the current ones. */
  public synchronized void close() {
    closed = true;
    waiting.clear();
    notifyAll();
    threads.forEach(Thread::interrupt);
  }

  /** Returns the number of threads at this moment. */
  synchronized int size() {
    return threads.size();
  }

  private final class CallThread extends Thread {
    // guarded by the pool
    private long sinceNanos;
    private boolean waits;

    CallThread() {
      super(null, null, name, STACK_BYTES);
      setDaemon(true);
    }

    @Override
    public void run() {
      try {
        for (Optional<Runnable> call = next(this); call.isPresent(); call = next(this)) {
          call.get().run();
        }
      } finally {
        ended(this);
      }
    }

    /** Closes the connection that the thread reads or writes. */
    private void endCall() {
      waits = false;
      interrupt();
    }

    /** Marks the thread as working, and returns whether it was waiting for its client until now. */
    private boolean works() {
      synchronized (CallThreads.this) {
        boolean before = waits;
        waits = false;
        // Clear a pending abort: the request has arrived in full, so the client gets its response.
        return Thread.interrupted() || before;
      }
    }

    private void waits() {
      synchronized (CallThreads.this) {
        sinceNanos = System.nanoTime();
        waits = true;
      }
    }
  }
}
