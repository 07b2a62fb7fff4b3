package io.echofield.swarmkit.store;

import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import java.io.IOException;

/**
 * Persists the continuity record outside the store, so that a starting node can detect that one of
 * the two was replaced. Called on the driver thread while the store is open.
 */
public interface ContinuityStore {
  /** Returns the record as it is now; an unreadable one is reported as damaged. Never throws. */
  ContinuityFound load();

  /**
   * Replaces the record durably and atomically.
   *
   * @throws IOException if the new record is not durable; the old one may still be there
   */
  void save(Continuity record) throws IOException;
}
