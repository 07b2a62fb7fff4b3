package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.function.BiConsumer;

/** A hook that inspects the node after each committed batch, and may submit work to the driver. */
public interface AfterCommitHook {
  /**
   * Runs the hook. Called on the driver thread. May read the node, never blocks, and calls only
   * methods of the driver that return immediately. Not called while the store cannot be read.
   *
   * @return the monotonic time in milliseconds at which to call again, even if nothing happens
   *     until then; {@link Long#MAX_VALUE} if that is not needed
   */
  long afterCommit(NodeDriver driver, SwarmNode node, Now now);

  /** Returns a hook that runs the callback after each batch and never requests a timed call. */
  static AfterCommitHook of(BiConsumer<SwarmNode, Now> callback) {
    return (driver, node, now) -> {
      callback.accept(node, now);
      return Long.MAX_VALUE;
    };
  }
}
