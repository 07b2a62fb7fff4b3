package io.echofield.swarmkit.notice;

/** A way by which notices reach people. Any thread; one {@link #send} at a time. */
public interface NoticeSender {
  /**
   * Returns what people know it by, without any secret: {@code ntfy at ntfy.example.org}. At most
   * 80 characters.
   */
  String name();

  /**
   * Sends a notice. Returns once the other side has accepted it.
   *
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @return what the other side answered, in a few words without secrets
   * @throws DeliveryException if it was not accepted, or if nobody knows
   */
  String send(Notice notice, long deadlineNanos) throws DeliveryException;

  /**
   * Returns whether the other side can be reached now, without sending anything. True where only a
   * notice would show it.
   *
   * @param deadlineNanos as for {@link #send}
   */
  default boolean isOpen(long deadlineNanos) {
    return true;
  }

  /** Returns the way to one of the receivers that {@link DeliveryException#deferred} named. */
  default NoticeSender only(String receiver) {
    return this;
  }
}
