package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.problem.ProblemKind;
import io.echofield.swarmkit.api.problem.Responsible;

/** Why a swarm that is to forget old tasks does not, not everywhere, or without a whole archive. */
enum RetentionProblem implements ProblemKind {
  ARCHIVE_FAILS,
  ARCHIVE_INCOMPLETE,
  TOO_MANY_KEPT,
  FLOOR_IGNORED;

  @Override
  public Responsible who() {
    return Responsible.YOU;
  }
}
