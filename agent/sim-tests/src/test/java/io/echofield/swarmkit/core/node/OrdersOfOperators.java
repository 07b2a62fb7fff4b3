package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Roster;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.lab.swarm.NodePartsBuilder;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;

/** Gives each node a gate for which every action is a script that only operators may order. */
final class OrdersOfOperators implements Tamper, ExecutionGate {
  @Override
  public boolean isOrder(TaskView task) {
    return true;
  }

  @Override
  public Verdict judge(Request asked, Author self, Roster roster, long wallMillis) {
    return roster.member(asked.task().creator()).orElseThrow().hasCapability(Capability.OPERATOR)
        ? new Run(asked.parameters(), false, true)
        : new Refuse("no operator");
  }

  /** Returns three started nodes on one link; the first is the operator. */
  static VirtualSwarm swarm() {
    VirtualSwarm swarm = VirtualSwarm.closed(1);
    swarm.tamper(new OrdersOfOperators());
    VirtualCell cell = swarm.cell("lan");
    for (int i = 0; i < 3; i++) {
      swarm.node(cell).remedyMillis = 10 * SwarmTasks.MINUTE;
    }
    swarm.startAll();
    swarm.run(SwarmTasks.MINUTE);
    return swarm;
  }

  @Override
  public NodeParts parts(VirtualNode node, NodeParts parts) {
    return new NodePartsBuilder(parts).gate(this).build();
  }
}
