package io.echofield.swarmkit.testkit;

import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.store.ContinuityStore;
import java.io.IOException;
import java.util.Optional;

/** A record beside the store, in heap, on a disk that fails when asked to. */
public final class MemoryKeeper implements ContinuityStore {
  public volatile boolean failing;
  private volatile Optional<Continuity> record = Optional.empty();

  @Override
  public ContinuityFound load() {
    return record
        .map(kept -> new ContinuityFound(false, Optional.of(kept), ContinuityFound.Place.SAME, ""))
        .orElseGet(ContinuityFound::none);
  }

  @Override
  public void save(Continuity kept) throws IOException {
    if (failing) {
      throw new IOException("planted: cannot write the record");
    }
    record = Optional.of(kept);
  }

  public Optional<Continuity> record() {
    return record;
  }
}
