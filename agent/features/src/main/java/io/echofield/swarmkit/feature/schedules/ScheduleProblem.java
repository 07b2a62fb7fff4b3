package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.problem.ProblemKind;

/**
 * Problems that prevent schedules from starting. A failed run is instead reported as a reading,
 * which all nodes see.
 */
enum ScheduleProblem implements ProblemKind {
  SCHEDULES_NEED_CLOCK,
  SCHEDULES_NOT_RECORDED
}
