package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;

/** A check that finds details or reasons besides its readings, so it implements {@link #look}. */
public interface DetailedCheck extends HealthCheck {
  @Override
  Findings look(long deadlineNanos) throws CheckException;

  @Override
  default List<Reading> run(long deadlineNanos) throws CheckException {
    return look(deadlineNanos).readings();
  }
}
