package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.feature.ExecutionHook;
import java.util.Optional;

/** Keeps paused checks from running, and actions from starting while the node is paused. */
public final class PauseHook implements ExecutionHook {
  private final Pauses pauses;

  public PauseHook(Pauses pauses) {
    this.pauses = pauses;
  }

  @Override
  public HealthCheck check(String name, HealthCheck check) {
    return new PausableCheck(Optional.of(name), check, pauses);
  }

  @Override
  public Optional<String> pauseReason() {
    return pauses.nodePause().map(pause -> pause.describe("actions are paused here", pauses.now()));
  }
}
