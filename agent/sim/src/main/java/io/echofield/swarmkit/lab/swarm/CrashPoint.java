package io.echofield.swarmkit.lab.swarm;

import java.util.Arrays;
import java.util.Optional;

/** The step at which a node crashes, between an event and its consequences. */
public enum CrashPoint {
  /** The outcome's writes are lost, and the node sends nothing. */
  BEFORE_COMMIT("before commit"),

  /** The outcome's writes are durable, and the node sends nothing. */
  AFTER_COMMIT("after commit"),

  /**
   * The outcome is durable, but the continuity record outside the store is still the previous one.
   */
  BEFORE_KEEP("before keep"),

  /** The start of an action is durable, but the action does not start. */
  AT_START("at start");

  private final String text;

  CrashPoint(String text) {
    this.text = text;
  }

  /** Returns the crash point with this name, as used in scenarios. */
  public static Optional<CrashPoint> of(String text) {
    return Arrays.stream(values()).filter(point -> point.text.equals(text)).findFirst();
  }
}
