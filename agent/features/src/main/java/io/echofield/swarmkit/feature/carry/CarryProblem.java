package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** What can be wrong with a drive that was plugged in. */
enum CarryProblem implements ProblemKind {
  DRIVE_NOT_FILLED
}
