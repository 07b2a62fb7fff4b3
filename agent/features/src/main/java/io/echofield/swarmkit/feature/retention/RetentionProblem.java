package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** Problems that prevent old tasks from being deleted, or that leave the archive incomplete. */
enum RetentionProblem implements ProblemKind {
  ARCHIVE_FAILS,
  ARCHIVE_INCOMPLETE,
  TOO_MANY_KEPT
}
