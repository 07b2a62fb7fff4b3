package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;

/** The core never throws an exception, whatever its input. */
final class CoreStaysUp extends Checker {
  @Override
  public int invariant() {
    return 0;
  }

  @Override
  public void onCoreFailure(VirtualNode node, Event event, RuntimeException why) {
    StackTraceElement[] stack = why.getStackTrace();
    String where = stack.length > 0 ? " in " + stack[0] : "";
    reportViolation(node, event.getClass().getSimpleName() + " led to " + why + where);
  }
}
