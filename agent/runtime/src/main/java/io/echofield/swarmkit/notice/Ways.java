package io.echofield.swarmkit.notice;

/** Makes the way to a destination. */
@FunctionalInterface
public interface Ways {
  /** Never fails: a way that cannot be used says why when it should send. */
  Way to(Destination destination);
}
