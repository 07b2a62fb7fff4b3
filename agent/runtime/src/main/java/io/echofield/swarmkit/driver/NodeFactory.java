package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Restored;

/** Builds the core from a store's content and the continuity record beside it. */
public interface NodeFactory {
  SwarmNode create(Restored restored, LedgerReader reader, ContinuityFound found);
}
