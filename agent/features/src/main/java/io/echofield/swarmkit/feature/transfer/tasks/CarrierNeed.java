package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.driver.NodeDriver;

/** Decides whether a further question from a member would cost a journey. */
public final class CarrierNeed {
  private CarrierNeed() {}

  /**
   * Whether no lasting link carries packets to a member. A neighbour may be a van that is about to
   * leave. Call on the driver thread.
   */
  public static boolean exists(Author member, SwarmNode core, NodeDriver driver) {
    return !member.equals(core.self())
        && TransferRouter.hop(member, core, driver)
            .filter(hop -> !OwnLinks.isFallback(hop.link()))
            .isEmpty();
  }
}
