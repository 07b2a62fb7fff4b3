package io.echofield.swarmkit.notice;

/** Makes the way to a destination. */
@FunctionalInterface
public interface NoticeSenders {
  /** Never fails: a way that cannot be used says why when it should send. */
  NoticeSender to(Destination destination);
}
