package io.echofield.swarmkit.link.mqtt;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Speeds up Paho's threads while a client connects, and ends those that a closed client leaves
 * behind.
 *
 * <p>Paho's sender checks whether it should stop, and then waits for work without checking again.
 * If it is stopped in between, it waits for ever: one thread in some hundred connections, on a link
 * that reconnects thousands of times a year. It ends when it is woken after its client was closed.
 * Paho starts its threads from the link's thread, so they belong to that link's thread group and
 * can be told from those of other links.
 */
final class PahoThreads {
  /** Maximum time to wait for Paho's sender threads to exit before reconnecting. */
  static final long END_MILLIS_MAX = 1_000;

  private static final String SENDER_NAME = "MQTT Snd";
  private static final String CONNECTOR_NAME = "MQTT Con";

  /**
   * How long Paho's connect thread keeps being woken: slightly longer than it would sleep in total.
   */
  private static final long HURRY_MILLIS_MAX = 350;

  private static final long HURRY_EVERY_NANOS = 2_000_000;
  private static final long WAKE_EVERY_MILLIS = 20;

  private PahoThreads() {}

  /**
   * Returns a thread group for a thread that creates Paho clients.
   *
   * <p>Paho 1.2.5 closes a client without waiting for its threads, and sets their fields to null. A
   * thread that is in the middle of a packet then ends with a NullPointerException. It was to end
   * anyway, so the group keeps that out of the log. It reports every other failure.
   */
  static ThreadGroup group(String name) {
    return new ThreadGroup(name) {
      @Override
      public void uncaughtException(Thread thread, Throwable failure) {
        if (!outlivedItsClient(thread, failure)) {
          super.uncaughtException(thread, failure);
        }
      }
    };
  }

  private static boolean outlivedItsClient(Thread thread, Throwable failure) {
    // Java leaves out the stack trace of an exception that compiled code has thrown often.
    StackTraceElement[] stack = failure.getStackTrace();
    return thread.getName().startsWith("MQTT ")
        && failure instanceof NullPointerException
        && (stack.length == 0 || stack[0].getClassName().startsWith("org.eclipse.paho."));
  }

  /**
   * Shortens Paho's sleeps while it connects: it starts three threads one after the other and
   * sleeps for 100 ms after each before it checks whether that thread runs. An interrupt only ends
   * such a sleep; Paho checks again and sleeps again if necessary.
   *
   * @param connected whether the attempt is over
   */
  static void hurryConnector(BooleanSupplier connected) {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HURRY_MILLIS_MAX);
    while (!connected.getAsBoolean() && System.nanoTime() < endNanos) {
      for (Thread connector : threadsWithPrefix(CONNECTOR_NAME)) {
        if (connector.getState() == Thread.State.TIMED_WAITING) {
          connector.interrupt();
        }
      }
      LockSupport.parkNanos(HURRY_EVERY_NANOS);
    }
  }

  /**
   * Wakes the senders in this thread's group until they have ended, for at most {@value
   * #END_MILLIS_MAX} ms. The next call handles those that are left. Other threads are not touched,
   * because a callback may be running the node's code.
   */
  static void stopSenders() throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(END_MILLIS_MAX);
    for (List<Thread> left = threadsWithPrefix(SENDER_NAME);
        !left.isEmpty() && System.nanoTime() < endNanos;
        left = threadsWithPrefix(SENDER_NAME)) {
      for (Thread sender : left) {
        sender.interrupt();
        sender.join(WAKE_EVERY_MILLIS);
      }
    }
  }

  private static List<Thread> threadsWithPrefix(String prefix) {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    // The count is only an estimate, and more threads may start.
    Thread[] threads = new Thread[group.activeCount() * 2 + 8];
    int count = group.enumerate(threads, false);
    return Arrays.stream(threads, 0, count)
        .filter(thread -> thread.getName().startsWith(prefix))
        .toList();
  }
}
