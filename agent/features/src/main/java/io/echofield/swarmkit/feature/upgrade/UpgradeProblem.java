package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** What can be wrong after an upgrade. */
enum UpgradeProblem implements ProblemKind {
  ROLLBACK_FAILED
}
