package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.util.List;

/** Stops a node's retained renewals after this time. */
record BeaconsEnd(long afterMillis) implements Tamper {
  @Override
  public Outcome outcome(VirtualNode node, Event event, Outcome o) {
    List<Send> sends =
        event.now().monoMillis() < afterMillis
            ? o.sends()
            : o.sends().stream()
                .filter(s -> !(s instanceof Send.OfFrame f) || !f.channel().ofBeacons())
                .toList();
    return new Outcome(
        o.writes(), o.continuity(), sends, o.replies(), o.jobs(), o.wakeAtMonoMillis());
  }
}
