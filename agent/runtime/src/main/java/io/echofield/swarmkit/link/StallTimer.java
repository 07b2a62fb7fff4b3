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
 * mistaken for a dead disk. The timer counts calls of {@link #look} instead of reading a clock, so
 * no time passes while the machine sleeps or a debugger stops the process. One thread calls {@link
 * #look}; the watched thread calls the other methods.
 */
public final class StallTimer {
  /** Interval at which {@link #look} must be called. */
  public static final long LOOK_MILLIS = 5_000;

  /**
   * Time without a response after which a disk or network share is considered dead. A sleeping disk
   * needs about 10 s to spin up, and Linux itself gives a disk 30 s for a command.
   */
  public static final long SILENT_MILLIS_MAX = 30_000;

  /**
   * Minimum time spent running or waiting for a CPU between two checks. A thread with less is
   * blocked on something else.
   */
  private static final long WORK_NANOS_MIN = LOOK_MILLIS * 10_000;

  /** Odd while the watched thread is waiting; changes with each answer. */
  private final AtomicLong steps = new AtomicLong();

  // used only by the checking thread
  private long seen;
  private int looks;
  private long workNanos;

  /**
   * The watched thread. It sets this field itself, because no other thread can find its {@code
   * schedstat} file.
   */
  private volatile Watched watched = new Watched(Optional.empty(), Optional.empty());

  /**
   * The watched thread, if there is one yet, and its scheduler statistics.
   *
   * @param work the thread's {@code schedstat} file; empty if the system has none
   */
  private record Watched(Optional<Thread> thread, Optional<Path> work) {
    private static final Path PROC = Path.of("/proc");

    static Watched ofThisThread() {
      Optional<Path> work = Optional.empty();
      try {
        // The link's target is PID/task/TID.
        Path own = Files.readSymbolicLink(PROC.resolve("thread-self"));
        work = Optional.of(PROC.resolve(own).resolve("schedstat")).filter(Files::isReadable);
      } catch (IOException e) {
        // Only Linux has /proc/thread-self.
      }
      return new Watched(Optional.of(Thread.currentThread()), work);
    }

    /** Returns the time that the thread spent running or waiting for a CPU; 0 if unknown. */
    long workNanos() {
      if (work.isEmpty()) {
        return 0;
      }
      try {
        String[] times = Files.readString(work.get()).split(" ");
        return Long.parseLong(times[0]) + Long.parseLong(times[1]);
      } catch (IOException e) {
        return 0; // The thread has ended.
      }
    }
  }

  /** Records that the calling thread starts to wait. Has no effect if it is already waiting. */
  public void begin() {
    if (!watched.thread().equals(Optional.of(Thread.currentThread()))) {
      watched = Watched.ofThisThread();
    }
    if (!isOdd(steps.get())) {
      steps.incrementAndGet();
    }
  }

  /** Records that the watched thread has stopped waiting. Has no effect if it was not waiting. */
  public void end() {
    if (isOdd(steps.get())) {
      steps.incrementAndGet();
    }
  }

  /** Records that a response arrived and the watched thread is waiting for the next one. */
  public void answered() {
    steps.addAndGet(2);
  }

  /**
   * Returns a lower bound for the duration of the current stall, in milliseconds. Call it every
   * {@link #LOOK_MILLIS}.
   */
  public long look() {
    long now = steps.get();
    long workNow = watched.workNanos();
    boolean works = workNow - workNanos >= WORK_NANOS_MIN;
    looks = now == seen && isOdd(now) && !works ? looks + 1 : 0;
    workNanos = workNow;
    seen = now;
    return looks * LOOK_MILLIS;
  }

  /** Runs {@code look} on this thread every {@link #LOOK_MILLIS}, until a link has stopped. */
  public static void watch(CountDownLatch stopped, Runnable look) {
    try {
      while (!stopped.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        look.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // only the end of the process interrupts this thread
    }
  }

  private static boolean isOdd(long number) {
    return number % 2 != 0;
  }
}
