package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;

/** V-15: no frame exceeds the limit of its link. */
final class FramesFit extends Checker {
  @Override
  public int invariant() {
    return 15;
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    if (frame.size() > cell.limits().frameBytesMax()) {
      reportViolation(
          node,
          Texts.format(
              "sent %d bytes on %s of %s, whose frame limit is %d",
              frame.size(), channel, cell.name(), cell.limits().frameBytesMax()));
    }
  }
}
