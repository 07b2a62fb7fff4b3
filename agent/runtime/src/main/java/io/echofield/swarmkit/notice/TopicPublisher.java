package io.echofield.swarmkit.notice;

/** Publishes alerts over MQTT for people and other programs. */
@FunctionalInterface
public interface TopicPublisher {
  /**
   * Publishes JSON once, not retained, on every broker that this node is connected to. Returns when
   * all of them have answered, or at the deadline. Thread-safe.
   *
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @throws DeliveryException if no broker accepted the alert
   */
  void publish(String topic, String json, long deadlineNanos) throws DeliveryException;
}
