package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.record.RecordTypes;
import io.echofield.swarmkit.core.ledger.Signer;
import java.util.Optional;

/**
 * Provides the authority key and the record types that retention needs from the application. Must
 * not be called on the driver thread.
 */
public interface RetentionPort {
  /** Returns the authority's key, if this node has it and is a member. */
  Optional<Signer> authority();

  /** Returns the record types of all features. */
  RecordTypes records();
}
