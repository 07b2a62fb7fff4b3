package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** Problems that prevent this node from sending alerts or heartbeats. */
enum AlertProblem implements ProblemKind {
  NOTICES_WAIT,
  NOTICES_REFUSED,
  ALIVE_MISSED,
  ALIVE_REFUSED
}
