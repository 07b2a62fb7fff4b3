package io.echofield.swarmkit.notice;

import java.util.Optional;

/** Accepts alerts that must arrive even if the network is down now. Thread-safe. */
@FunctionalInterface
public interface AlertSink {
  /**
   * Sends an alert, or queues it until it can be delivered.
   *
   * @param action the action that created the alert
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @return why the alert is queued; empty if it was accepted
   * @throws DeliveryException if a person has to correct something first; the alert is not queued
   */
  Optional<String> send(Destination destination, Alert alert, String action, long deadlineNanos)
      throws DeliveryException;
}
