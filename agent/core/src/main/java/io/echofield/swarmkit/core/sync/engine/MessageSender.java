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
   * Sends what is due, as much as the link takes now: on a LAN all of it, by radio one frame.
   * Called only when it is due and the link's share allows a frame. Afterwards {@link #dueMono} is
   * later or less is left to send.
   */
  void sendDue(long nowMono);
}
