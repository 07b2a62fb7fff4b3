package io.echofield.swarmkit.tools.it.campaign;

/** Compares what the operator is told with what happened, and adds to the trial's findings. */
interface Check {
  /** Checks what holds at every moment. Runs after each step, while the machines work. */
  default void always(SeedTrial trial) throws Exception {}

  /** Waits for what connected machines must do, even while scripts hang. */
  default void eventually(SeedTrial trial) throws Exception {}

  /** Checks the fleet after all machines are back and all work has ended. */
  default void atTheEnd(SeedTrial trial) throws Exception {}
}
