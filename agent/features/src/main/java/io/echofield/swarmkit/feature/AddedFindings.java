package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.node.event.Event;

/** Adds the findings of a feature to a health cycle. */
public final class AddedFindings {
  private AddedFindings() {}

  /** Returns the end of a cycle with further findings. */
  public static Event to(Event.CheckFinished checked, Findings added) {
    return new Event.CheckFinished(
        checked.now(),
        checked.findings().and(added),
        checked.late() ? checked.newFindings() : checked.newFindings().and(added),
        checked.checkErrors(),
        checked.late(),
        checked.startMono(),
        checked.complete());
  }
}
