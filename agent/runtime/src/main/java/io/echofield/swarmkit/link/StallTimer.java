package io.echofield.swarmkit.link;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how long a thread has been waiting for one answer. Calls to a dead disk or network share
 * neither fail nor return.
 *
 * <p>A thread that was running or waiting for a CPU is not stalled, so a busy machine is not
 * mistaken for a dead disk. The timer counts calls of {@link #check} instead of reading a clock, so
 * no time passes while the machine sleeps or a debugger stops the process. One thread calls {@link
 * #check}; the watched thread calls the other methods.
 */
public final class StallTimer {
  /** Interval at which {@link #check} must be called. */
  public static final long CHECK_INTERVAL_MILLIS = 5_000;

  /**
   * Time without a response after which a disk or network share is considered dead. A sleeping disk
   * needs about 10 s to spin up, and Linux itself gives a disk 30 s for a command.
   */
  public static final long STALL_MILLIS_MAX = 30_000;

  /**
   * Minimum time spent running or waiting for a CPU between two checks. A thread with less is
   * blocked on something else.
   */
  private static final long RUNNABLE_NANOS_MIN = CHECK_INTERVAL_MILLIS * 10_000;

  /** Progress counter: odd while the watched thread is waiting, and advanced by each response. */
  private final AtomicLong progress = new AtomicLong();

  // used only by the checking thread
  private long lastProgress;
  private int stalledChecks;
  private long lastRunnableNanos;

  /**
   * The watched thread. It sets this field itself, because no other thread can find its {@code
   * schedstat} file.
   */
  private volatile WatchedThread watchedThread =
      new WatchedThread(Optional.empty(), Optional.empty());

  /**
   * The watched thread, if there is one yet, and its scheduler statistics.
   *
   * @param schedstat the thread's {@code schedstat} file; empty if the system has none
   */
  private record WatchedThread(Optional<Thread> thread, Optional<Path> schedstat) {
    private static final Path PROC = Path.of("/proc");

    static WatchedThread ofThisThread() {
      Optional<Path> schedstat = Optional.empty();
      try {
        // The link's target is PID/task/TID.
        Path own = Files.readSymbolicLink(PROC.resolve("thread-self"));
        schedstat = Optional.of(PROC.resolve(own).resolve("schedstat")).filter(Files::isReadable);
      } catch (IOException e) {
        // Only Linux has /proc/thread-self.
      }
      return new WatchedThread(Optional.of(Thread.currentThread()), schedstat);
    }

    /** Returns the time that the thread spent running or waiting for a CPU; 0 if unknown. */
    long runnableNanos() {
      if (schedstat.isEmpty()) {
        return 0;
      }
      try {
        String[] times = Files.readString(schedstat.get()).split(" ");
        return Long.parseLong(times[0]) + Long.parseLong(times[1]);
      } catch (IOException e) {
        return 0; // The thread has ended.
      }
    }
  }

  /** Records that the calling thread starts to wait. Has no effect if it is already waiting. */
  public void begin() {
    if (!watchedThread.thread().equals(Optional.of(Thread.currentThread()))) {
      watchedThread = WatchedThread.ofThisThread();
    }
    if (!isOdd(progress.get())) {
      progress.incrementAndGet();
    }
  }

  /** Records that the watched thread has stopped waiting. Has no effect if it was not waiting. */
  public void end() {
    if (isOdd(progress.get())) {
      progress.incrementAndGet();
    }
  }

  /** Records that a response arrived and the watched thread is waiting for the next one. */
  public void recordProgress() {
    progress.addAndGet(2);
  }

  /**
   * Returns a lower bound for the duration of the current stall, in milliseconds. Call it every
   * {@link #CHECK_INTERVAL_MILLIS}.
   */
  public long check() {
    long now = progress.get();
    long runnableNow = watchedThread.runnableNanos();
    boolean wasRunnable = runnableNow - lastRunnableNanos >= RUNNABLE_NANOS_MIN;
    stalledChecks = now == lastProgress && isOdd(now) && !wasRunnable ? stalledChecks + 1 : 0;
    lastRunnableNanos = runnableNow;
    lastProgress = now;
    return stalledChecks * CHECK_INTERVAL_MILLIS;
  }

  /**
   * Runs {@code check} on this thread every {@link #CHECK_INTERVAL_MILLIS}, until a link has
   * stopped.
   */
  public static void watch(CountDownLatch stopped, Runnable check) {
    try {
      while (!stopped.await(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        check.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // only the end of the process interrupts this thread
    }
  }

  private static boolean isOdd(long number) {
    return number % 2 != 0;
  }
}
