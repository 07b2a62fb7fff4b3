package io.echofield.swarmkit.core.sync.engine;

/**
 * Schedules and sends one kind of message on one link. Not thread-safe. Times are monotonic
 * milliseconds.
 */
public interface MessageSender {
  long NEVER = Long.MAX_VALUE;

  /** Resets the sender after the link has come up. */
  void linkUp(long nowMono);

  /** Returns when there is something to send, or {@link #NEVER}. */
  long dueMono();

  /**
   * Sends due messages: all of them on a LAN, one frame on a radio link. Called only when this
   * sender is due and the link's share allows a frame. Afterwards {@link #dueMono} is later or less
   * is left to send.
   */
  void sendDue(long nowMono);
}
