package io.echofield.swarmkit.notice;

/** Creates a destination's sender. */
@FunctionalInterface
public interface AlertSenders {
  /** Never fails: an unusable sender reports why when it should send. */
  AlertSender to(Destination destination);
}
