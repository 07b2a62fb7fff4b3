package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.problem.ProblemKind;

/** Why schedules do not start. A run that fails is a reading, which all nodes see. */
enum ScheduleProblem implements ProblemKind {
  SCHEDULES_NEED_CLOCK,
  SCHEDULES_NOT_RECORDED
}
