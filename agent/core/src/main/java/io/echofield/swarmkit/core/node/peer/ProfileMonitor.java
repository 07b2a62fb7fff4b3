package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps this node's profile current, and sends a changed one to the peers. Not thread-safe. */
public final class ProfileMonitor {
  /** Minimum interval between checks of the profile. The node never wakes up just for this. */
  private static final long POLL_INTERVAL_MILLIS = 2_000;

  // Set at construction.
  private final Optional<Supplier<NodeProfile>> source;
  private final SyncEngine engine;
  // In-memory state.
  private Optional<NodeProfile> profile;
  private long nextPollMono = Long.MIN_VALUE;

  public ProfileMonitor(
      Optional<NodeProfile> initial, Optional<Supplier<NodeProfile>> source, SyncEngine engine) {
    this.profile = initial;
    this.source = source;
    this.engine = engine;
  }

  public Optional<NodeProfile> get() {
    return profile;
  }

  public void pollIfDue(Now now) {
    if (source.isPresent() && now.monoMillis() >= nextPollMono) {
      nextPollMono = now.monoMillis() + POLL_INTERVAL_MILLIS;
      Optional<NodeProfile> newer = source.map(Supplier::get);
      if (!newer.equals(profile)) {
        profile = newer;
        engine.announcements().onProfileChanged(now.monoMillis());
      }
    }
  }
}
