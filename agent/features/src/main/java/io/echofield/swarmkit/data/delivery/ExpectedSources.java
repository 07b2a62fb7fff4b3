package io.echofield.swarmkit.data.delivery;

import java.util.Set;

/** The sources that shared settings give to absent machines. */
public interface ExpectedSources {
  /** Reads them from the ledger. Must not be called on the driver thread. */
  Set<SourceKey> read();
}
