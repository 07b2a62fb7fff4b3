package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.text.Reason;

/**
 * A kind of problem. An enum implements it, and {@code problems.properties} in the enum's package
 * has the messages. Programs and alerts use the codes, so released codes must not be renamed.
 */
public interface ProblemKind extends Reason.Code {
  /** Returns who must act on the problem. */
  default Responsible responsible() {
    return Responsible.YOU;
  }

  /** Returns the state, which selects the problem's icon and its position in the list. */
  default String state() {
    return responsible() == Responsible.NOBODY ? "running" : "degraded";
  }

  /** Returns what the problem blocks, for the JSON field {@code stuck}, or an empty string. */
  default String blockedKind() {
    return "";
  }
}
