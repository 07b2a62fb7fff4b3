package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.problem.ProblemKind;
import io.echofield.swarmkit.api.problem.Responsible;

/** What can be wrong with the groups of this node. */
enum GroupProblem implements ProblemKind {
  ROLL_STOPPED;

  @Override
  public Responsible who() {
    return Responsible.YOU;
  }
}
