package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;

/**
 * A health check that reports details or reasons in addition to its readings, through {@link
 * #look}.
 */
public interface DetailedCheck extends HealthCheck {
  @Override
  Findings look(long deadlineNanos) throws CheckException;

  @Override
  default List<Reading> run(long deadlineNanos) throws CheckException {
    return look(deadlineNanos).readings();
  }
}
