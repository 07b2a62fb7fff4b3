package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** A failure of this node's pauses. A pause itself has a code of the API: peers report it too. */
enum PauseProblem implements ProblemKind {
  PAUSES_UNREADABLE
}
