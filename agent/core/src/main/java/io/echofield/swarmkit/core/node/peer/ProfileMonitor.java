package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps this node's profile current, and sends a changed one to the peers. One thread. */
public final class ProfileMonitor {
  /** Shortest time between two looks. The node never wakes for one. */
  private static final long LOOK_MILLIS = 2_000;

  // fixed
  private final Optional<Supplier<NodeProfile>> source;
  private final SyncEngine engine;
  // while the process runs
  private Optional<NodeProfile> profile;
  private long lookMono = Long.MIN_VALUE;

  public ProfileMonitor(
      Optional<NodeProfile> first, Optional<Supplier<NodeProfile>> source, SyncEngine engine) {
    this.profile = first;
    this.source = source;
    this.engine = engine;
  }

  public Optional<NodeProfile> get() {
    return profile;
  }

  public void timePassed(Now now) {
    if (source.isPresent() && now.monoMillis() >= lookMono) {
      lookMono = now.monoMillis() + LOOK_MILLIS;
      Optional<NodeProfile> newer = source.map(Supplier::get);
      if (!newer.equals(profile)) {
        profile = newer;
        engine.announce().profileChanged(now.monoMillis());
      }
    }
  }
}
