package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.record.RecordTypes;
import io.echofield.swarmkit.core.ledger.Signer;
import java.util.Optional;

/** Port: what only the composition knows. Any thread but the node's. */
public interface RetentionPort {
  /** Returns the authority's key, if this node has it and is a member. */
  Optional<Signer> authority();

  /** Returns the record types of all features. */
  RecordTypes records();
}
