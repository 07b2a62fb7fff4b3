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
 * The threads that serve the calls to one HTTP port. Any thread.
 *
 * <p>The JDK's server reads a call and writes its answer on one thread, at the caller's pace, and
 * so does the TLS handshake. Callers that send half a call occupy threads, but never the last one:
 * if all are taken, the call that has waited longest for its caller ends, and its connection with
 * it.
 */
public final class CallThreads implements Executor {
  /** Calls that one port serves at once. Further ones wait; connections bound their number. */
  public static final int CALLS_MAX = 128;

  /** How long a call may wait for its caller while others wait for a thread. */
  public static final long PATIENCE_MILLIS = 5_000;

  private static final long IDLE_MILLIS = 10_000;
  private static final long LAST_PATIENCE_NANOS = 1_000_000_000;

  /** As the launcher sets it; programs that contain an agent have larger ones. */
  private static final long STACK_BYTES = 512 * 1_024;

  // fixed
  private final String name;
  private final int callsMax;
  private final long patienceNanos;

  // guarded by this
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Set<CallThread> threads = new LinkedHashSet<>();
  private int idle;
  private boolean looks;
  private boolean closed;

  /** {@code name}: of the threads. */
  public CallThreads(String name) {
    this(name, CALLS_MAX, PATIENCE_MILLIS);
  }

  CallThreads(String name, int callsMax, long patienceMillis) {
    this.name = name;
    this.callsMax = callsMax;
    this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(patienceMillis);
  }

  /**
   * Runs a part of a call in which the node works and does not wait for the caller. Such a part is
   * never interrupted, because an interrupt would close the files that it reads.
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
   * Runs a call soon, without blocking.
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
      waiting.addFirst(call); // so that its wait does not grow with the number of slow callers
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
      // The system allows no more threads, so those that run must do.
      threads.remove(thread);
      if (threads.isEmpty()) {
        waiting.clear();
        throw e;
      }
      makeRoom();
    }
  }

  /** Ends as many slow calls as others wait, and looks again when the next one is due. */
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
    boolean unused = Thread.interrupted(); // meant for the call that has just ended
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
    idle++;
    try {
      long left = end - System.nanoTime();
      while (waiting.isEmpty() && !closed && left > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
        left = end - System.nanoTime();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // by close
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
      startThread(); // a call failed with an error
    }
  }

  /**
   * Accepts no more calls, and waits until the current ones have ended. Those that wait for their
   * callers end after a second.
   *
   * @return whether all did in time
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

    /** Returns whether it did not work before. */
    private boolean works() {
      synchronized (CallThreads.this) {
        boolean before = waits;
        waits = false;
        // The call is complete after all. Its caller gets an answer.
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
