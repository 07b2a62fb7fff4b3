package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.problem.ProblemKind;
import io.echofield.swarmkit.api.problem.Responsible;

/** Why this node does not run with the newest shared settings. */
enum SharedProblem implements ProblemKind {
  SHARED_SETTINGS_REFUSED;

  @Override
  public Responsible responsible() {
    return Responsible.OPERATOR;
  }
}
