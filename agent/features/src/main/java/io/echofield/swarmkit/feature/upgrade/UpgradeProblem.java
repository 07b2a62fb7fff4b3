package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.api.problem.ProblemKind;
import io.echofield.swarmkit.api.problem.Responsible;

/** An upgrade that has failed, or that is overdue. */
enum UpgradeProblem implements ProblemKind {
  ROLLBACK_FAILED,
  RELEASE_TOO_OLD;

  @Override
  public Responsible responsible() {
    return this == RELEASE_TOO_OLD ? Responsible.OPERATOR : Responsible.YOU;
  }
}
