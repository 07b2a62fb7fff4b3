package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualNode;

/**
 * Checks one invariant of a simulation. Observes everything in order and changes nothing. An
 * instance belongs to one simulation and is not thread-safe.
 */
public abstract class Checker implements SwarmWatcher {
  private Simulation simulation;

  void attach(Simulation target) {
    simulation = target;
  }

  /** The invariant's name in reports. */
  public final String name() {
    return getClass().getSimpleName();
  }

  /** The invariant's number in PROTOCOL.md, section 9; 0 if it has none. */
  public abstract int invariant();

  /** Called after each statement of the scenario. */
  public void afterStatement() {}

  /** Called after virtual time jumped forward without running any events. */
  public void onTimeJump() {}

  /** Called when all nodes are running, connected and converged. */
  public void onQuiescence() {}

  /** Called when the scenario ends, whether or not the nodes converged. */
  public void onEnd() {}

  /**
   * Called after a run without violations. A checker may let more time pass; the recorded trace,
   * frames, bytes and virtual time do not include it.
   */
  public void afterSuccess() {}

  protected final Simulation simulation() {
    return simulation;
  }

  /** Reports a violation at this node. */
  protected final void reportViolation(VirtualNode node, String text) {
    simulation.report(
        new Violation(
            invariant(), name(), simulation.swarm().nowMillis(), simulation.nameOf(node), text));
  }

  /** Reports a violation by the swarm as a whole. */
  protected final void reportViolation(String text) {
    simulation.report(new Violation(invariant(), name(), simulation.swarm().nowMillis(), "", text));
  }
}
