package io.echofield.swarmkit.check;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;

/**
 * Measures one aspect of the machine's health, such as free disk space.
 *
 * <p>The node runs all its checks in parallel, on worker threads, and calls one check again only
 * after the previous call has returned. A check may block until its deadline. After that it is
 * interrupted and counts as failed.
 */
public interface HealthCheck {
  /**
   * Runs the check.
   *
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @return the readings; empty if this machine does not have what the check measures, such as a
   *     thermometer
   * @throws CheckException if the measurement failed; the node then shows a degraded reading with
   *     the message
   */
  List<Reading> run(long deadlineNanos) throws CheckException;

  /**
   * Runs the check and may add details that only this node uses. The node calls this method; by
   * default it returns the readings of {@link #run}.
   */
  default Findings look(long deadlineNanos) throws CheckException {
    return Findings.of(run(deadlineNanos));
  }
}
