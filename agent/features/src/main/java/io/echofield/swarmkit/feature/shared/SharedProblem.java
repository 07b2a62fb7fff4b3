package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.problem.ProblemKind;
import io.echofield.swarmkit.api.problem.Responsible;

/** Why a node does not run with the newest shared settings. */
enum SharedProblem implements ProblemKind {
  SHARED_SETTINGS_REFUSED,
  SHARED_SETTINGS_MISSING;

  @Override
  public Responsible responsible() {
    return Responsible.OPERATOR;
  }
}
