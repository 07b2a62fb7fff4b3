package io.echofield.swarmkit.notice;

import java.util.Optional;

/** Takes notices that must arrive even if the network is down now. Any thread. */
@FunctionalInterface
public interface NoticeSink {
  /**
   * Sends a notice, or keeps it and sends it when its way is open.
   *
   * @param action the action that wrote it
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @return why the notice waits; empty if it was accepted
   * @throws DeliveryException if a person has to correct something first; the notice is not kept
   */
  Optional<String> send(Destination to, Notice notice, String action, long deadlineNanos)
      throws DeliveryException;
}
