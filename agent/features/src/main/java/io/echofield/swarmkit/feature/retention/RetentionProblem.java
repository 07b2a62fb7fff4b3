package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** Why a swarm that is to forget old tasks does not, not everywhere, or without a whole archive. */
enum RetentionProblem implements ProblemKind {
  ARCHIVE_FAILS,
  ARCHIVE_INCOMPLETE,
  TOO_MANY_KEPT,
  FLOOR_IGNORED
}
