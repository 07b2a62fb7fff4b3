package io.echofield.swarmkit.broker;

/**
 * Messages that the embedded broker has dropped although a subscriber had asked for their topics.
 *
 * @param other the number of those that {@code tooLarge} does not count
 * @param tooLarge the number of those that are known to have more than 64 KiB
 * @param topic the topic of the latest one
 */
public record MissedMessages(long other, long tooLarge, String topic) {
  /** Returns the sum of these and later messages. */
  public MissedMessages plus(MissedMessages later) {
    return new MissedMessages(other + later.other, tooLarge + later.tooLarge, later.topic);
  }
}
