package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.text.Reason;

/**
 * A kind of problem. An enum implements it, and {@code problems.properties} in the enum's package
 * has the messages. Programs and alerts use the codes, so a released one keeps its name.
 */
public interface ProblemKind extends Reason.Code {
  /** Returns who must act on it. */
  default Responsible who() {
    return Responsible.YOU;
  }

  /** Returns the state that selects the symbol in front of it, and its place in the list. */
  default String state() {
    return who() == Responsible.NOBODY ? "running" : "degraded";
  }

  /** Returns what cannot continue because of it, for the JSON field {@code stuck}; or empty. */
  default String stuck() {
    return "";
  }
}
