package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** Why alerts or heartbeats do not leave this node. */
enum AlertProblem implements ProblemKind {
  NOTICES_WAIT,
  NOTICES_REFUSED,
  ALIVE_MISSED,
  ALIVE_REFUSED
}
