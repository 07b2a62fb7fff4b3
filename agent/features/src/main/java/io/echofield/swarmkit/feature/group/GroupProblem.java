package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** What can be wrong with the groups of this node. */
enum GroupProblem implements ProblemKind {
  ROLL_STOPPED
}
