package io.echofield.swarmkit.link;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The daemon thread on which a link connects, sends and reconnects until the link is stopped. It
 * sleeps between its tasks, and any thread may wake it.
 */
public final class LinkThread {
  private final LinkStatusRecorder recorder;
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile Thread thread;
  private volatile boolean stopping;
  private volatile long graceEndMillis;

  /** The main loop of a link's thread. */
  public interface Work {
    /** Runs the link. Must return soon after {@link #isStopping} becomes true. */
    void run() throws InterruptedException;
  }

  /**
   * @param recorder the link's status recorder, which is set to stopped when the thread ends
   */
  public LinkThread(LinkStatusRecorder recorder) {
    this.recorder = recorder;
  }

  /**
   * Starts the thread.
   *
   * @throws IllegalStateException if it was started already
   */
  public void start(Work work) {
    start(Thread.currentThread().getThreadGroup(), work);
  }

  /**
   * Starts the thread in a group of its own, which the threads that it creates inherit.
   *
   * @param groups creates the group from its name
   */
  public void startInOwnGroup(Function<String, ThreadGroup> groups, Work work) {
    start(groups.apply(threadName()), work);
  }

  private void start(ThreadGroup group, Work work) {
    if (thread != null) {
      throw new IllegalStateException("link " + recorder.name() + " was started already");
    }
    Thread created = new Thread(group, () -> run(work), threadName());
    created.setDaemon(true);
    thread = created;
    created.start();
  }

  private String threadName() {
    return "link-" + recorder.name();
  }

  private void run(Work work) {
    try {
      work.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // only the end of the process interrupts this thread
    } finally {
      recorder.markStopped();
    }
  }

  /** Ends the current or next {@link #sleep}. Thread-safe. */
  public void wake() {
    wakeUps.release();
  }

  /**
   * Returns after {@code millis}, or earlier if {@link #wake} is called or was called since the
   * last sleep.
   *
   * @return whether it was woken
   */
  public boolean sleep(long millis) throws InterruptedException {
    boolean woken = wakeUps.tryAcquire(millis, TimeUnit.MILLISECONDS);
    if (woken) {
      wakeUps.drainPermits();
    }
    return woken;
  }

  /** Returns after {@code millis}, or earlier if the link is being stopped. */
  public void pause(long millis) throws InterruptedException {
    long endMillis = monoMillis() + millis;
    for (long left = millis; left > 0 && !stopping; left = endMillis - monoMillis()) {
      sleep(left);
    }
  }

  /** Asks the thread to end; it may still send for {@code graceMillis}. Thread-safe. */
  public void requestStop(long graceMillis) {
    graceEndMillis = monoMillis() + graceMillis;
    stopping = true;
    wake();
  }

  /** Returns when the thread has ended, or after {@code millis}. */
  public void awaitEnd(long millis) {
    Thread running = thread;
    try {
      if (running != null) {
        running.join(millis);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether {@link #requestStop} was called. */
  public boolean isStopping() {
    return stopping;
  }

  /** Whether the thread is stopping and must not send any more. */
  public boolean isGraceOver() {
    return stopping && monoMillis() >= graceEndMillis;
  }

  /** Returns the monotonic time in milliseconds. */
  public static long monoMillis() {
    return System.nanoTime() / 1_000_000;
  }
}
