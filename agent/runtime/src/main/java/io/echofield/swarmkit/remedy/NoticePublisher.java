package io.echofield.swarmkit.remedy;

/** Port: publishes notices over MQTT for people and other programs. */
public interface NoticePublisher {
  /**
   * Publishes JSON once, not retained, on every broker that this node is connected to. Returns when
   * all of them have answered, or at the deadline. Called from worker threads.
   *
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @throws RemedyException if no broker accepted the notice; the message gives the reason and what
   *     to do
   */
  void publish(String topic, String json, long deadlineNanos) throws RemedyException;
}
