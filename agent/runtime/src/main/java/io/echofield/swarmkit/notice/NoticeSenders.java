package io.echofield.swarmkit.notice;

/** Creates a destination's sender. */
@FunctionalInterface
public interface NoticeSenders {
  /** Never fails: an unusable sender reports why when it should send. */
  NoticeSender to(Destination destination);
}
