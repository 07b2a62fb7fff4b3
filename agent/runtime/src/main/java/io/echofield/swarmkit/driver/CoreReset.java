package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.store.StoreException;
import java.util.Optional;

/**
 * A store failure after which the core must be rebuilt from the durable state.
 *
 * @param restored the durable state; empty while the store cannot be read
 * @param writesDurable whether the writes were persisted despite the failure
 */
record CoreReset(StoreException cause, Optional<Restored> restored, boolean writesDurable) {}
