package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** Problems with this node's task groups. */
enum GroupProblem implements ProblemKind {
  ROLL_STOPPED
}
