package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Delivers arriving payloads in order, and only while the node knows that the link is up.
 *
 * <p>A broker sends retained payloads while the link is still subscribing. They wait here until the
 * link is up: at most {@value #EARLY_FRAMES_MAX} payloads and {@value #EARLY_BYTES_MAX} bytes.
 * Further ones are dropped; peers resend them after they compared digests. Thread-safe.
 */
final class DeliveryGate {
  static final int EARLY_FRAMES_MAX = 4_096;
  static final int EARLY_BYTES_MAX = 4 * 1024 * 1024;

  private enum State {
    BUFFERING,
    OPEN,
    CLOSED
  }

  @GuardedBy("this")
  private final Deque<Runnable> buffered = new ArrayDeque<>();

  @GuardedBy("this")
  private State state = State.BUFFERING;

  @GuardedBy("this")
  private long bufferedBytes;

  /**
   * Runs the delivery now, or when the gate opens, but never after it has closed. Returns false if
   * the buffer is full.
   */
  synchronized boolean deliver(Runnable delivery, int bytes) {
    switch (state) {
      case OPEN -> delivery.run();
      case BUFFERING -> {
        if (buffered.size() >= EARLY_FRAMES_MAX || bufferedBytes + bytes > EARLY_BYTES_MAX) {
          return false;
        }
        buffered.add(delivery);
        bufferedBytes += bytes;
      }
      case CLOSED -> {
        // Drop the delivery, because the node was told that the link is down.
      }
    }
    return true;
  }

  /**
   * Opens the gate: runs {@code onOpen} and then all buffered deliveries. Later deliveries run
   * immediately.
   */
  synchronized void open(Runnable onOpen) {
    onOpen.run();
    state = State.OPEN;
    buffered.forEach(Runnable::run);
    buffered.clear();
  }

  /** Closes the gate; returns whether it was open. */
  synchronized boolean close() {
    boolean wasOpen = state == State.OPEN;
    state = State.CLOSED;
    buffered.clear();
    return wasOpen;
  }
}
