package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.problem.ProblemKind;

/**
 * Errors in reading this node's pauses. The code for a pause itself is in the API module, because
 * peers report it too.
 */
enum PauseProblem implements ProblemKind {
  PAUSES_UNREADABLE
}
