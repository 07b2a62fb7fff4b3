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
 * <p>A busy machine is no dead disk: a thread that used its processor or waited for one is not
 * silent. It counts calls of {@link #look} and reads no clock: while a machine sleeps, or a
 * debugger stops the process, nothing is counted. One thread calls {@link #look}; the watched
 * thread calls the other methods.
 */
public final class StallTimer {
  /** Interval at which {@link #look} must be called. */
  public static final long LOOK_MILLIS = 5_000;

  /**
   * A disk or share that does not answer for longer counts as gone. A sleeping disk needs about 10
   * s to spin up, and Linux itself gives a disk 30 s for a command.
   */
  public static final long SILENT_MILLIS_MAX = 30_000;

  /** A thread that works less between two calls waits for something else than a processor. */
  private static final long WORK_NANOS_MIN = LOOK_MILLIS * 10_000;

  /** Odd while the watched thread is waiting; changes with each answer. */
  private final AtomicLong steps = new AtomicLong();

  // used only by look()
  private long seen;
  private int looks;
  private long workNanos;

  /** Set by the watched thread: no other one can find out where the kernel counts its work. */
  private volatile Watched watched = new Watched(Optional.empty(), Optional.empty());

  /**
   * A thread; empty before the first one.
   *
   * @param work the file with the kernel's count of its work; empty where there is none
   */
  private record Watched(Optional<Thread> thread, Optional<Path> work) {
    private static final Path PROC = Path.of("/proc");

    static Watched ofThisThread() {
      Optional<Path> work = Optional.empty();
      try {
        Path own = Files.readSymbolicLink(PROC.resolve("thread-self")); // PROCESS/task/THREAD
        work = Optional.of(PROC.resolve(own).resolve("schedstat")).filter(Files::isReadable);
      } catch (IOException e) {
        // Not Linux.
      }
      return new Watched(Optional.of(Thread.currentThread()), work);
    }

    /** Returns the time that it worked and waited for a processor; 0 if unknown. */
    long workNanos() {
      if (work.isEmpty()) {
        return 0;
      }
      try {
        String[] times = Files.readString(work.get()).split(" ");
        return Long.parseLong(times[0]) + Long.parseLong(times[1]);
      } catch (IOException e) {
        return 0; // it has ended
      }
    }
  }

  /** The watched thread starts to wait; no effect if it already does. */
  public void begin() {
    if (!watched.thread().equals(Optional.of(Thread.currentThread()))) {
      watched = Watched.ofThisThread();
    }
    if (!isOdd(steps.get())) {
      steps.incrementAndGet();
    }
  }

  /** The watched thread no longer waits; no effect if it did not. */
  public void end() {
    if (isOdd(steps.get())) {
      steps.incrementAndGet();
    }
  }

  /** An answer arrived, and the watched thread waits for the next one. */
  public void answered() {
    steps.addAndGet(2);
  }

  /**
   * Returns for how many milliseconds at least no answer has arrived. Call it every {@link
   * #LOOK_MILLIS}.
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
