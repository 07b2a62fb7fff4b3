package io.echofield.swarmkit.core.ledger;

/** Phase of an attempt, in ascending order. */
public enum Phase {
  OPEN(0),
  CLAIMED(1),
  RUNNING(2),
  FAILED(3),
  DONE(4);

  private final int number;

  Phase(int number) {
    this.number = number;
  }

  /** Returns this phase's number in the wire schema. Later phases have higher numbers. */
  public int number() {
    return number;
  }

  /** Returns whether the attempt was started: RUNNING, FAILED or DONE. */
  public boolean isStarted() {
    return number >= RUNNING.number;
  }
}
