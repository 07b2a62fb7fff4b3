package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.problem.ProblemKind;
import io.echofield.swarmkit.api.problem.Responsible;

/** Why a swarm that is to forget old tasks does not, or not everywhere. */
enum RetentionProblem implements ProblemKind {
  ARCHIVE_FAILS,
  TOO_MANY_KEPT,
  FLOOR_IGNORED;

  @Override
  public Responsible who() {
    return Responsible.YOU;
  }
}
