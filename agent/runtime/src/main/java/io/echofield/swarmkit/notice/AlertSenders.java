package io.echofield.swarmkit.notice;

/** Creates a destination's sender. */
@FunctionalInterface
public interface AlertSenders {
  /**
   * Returns the sender for a destination. Never fails: an unusable sender reports its error when it
   * is used.
   */
  AlertSender senderFor(Destination destination);
}
