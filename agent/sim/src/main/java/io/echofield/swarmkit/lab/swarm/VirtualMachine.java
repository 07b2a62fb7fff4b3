package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.node.event.Job;
import java.util.List;

/** The simulated host of a node: supplies health readings and the results of actions. */
public interface VirtualMachine {
  /** Always healthy; only the action {@code broken} fails. */
  VirtualMachine HEALTHY = () -> Findings.of(List.of(new Reading("load1", 420, HealthState.OK)));

  Findings runChecks();

  /** Carries out an action; returns false if it failed. */
  default boolean execute(Job.RunAction job) {
    return !job.action().text().equals("broken");
  }
}
