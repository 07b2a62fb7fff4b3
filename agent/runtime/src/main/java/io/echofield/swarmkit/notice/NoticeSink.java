package io.echofield.swarmkit.notice;

import java.util.Optional;

/** Accepts notices that must arrive even if the network is down now. Any thread. */
@FunctionalInterface
public interface NoticeSink {
  /**
   * Sends a notice, or queues it until it can be delivered.
   *
   * @param action the action that wrote it
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @return why the notice is queued; empty if it was accepted
   * @throws DeliveryException if a person has to correct something first; the notice is not queued
   */
  Optional<String> send(Destination to, Notice notice, String action, long deadlineNanos)
      throws DeliveryException;
}
