package io.echofield.swarmkit.core.ledger;

/**
 * The rights that a roster gives a member over other nodes. R0 to R3 are classes of actions, from
 * observing to destructive.
 */
public enum Capability {
  R0,
  R1,
  R2,
  R3,
  /** May cancel, reopen and edit the tasks of others. */
  OPERATOR
}
