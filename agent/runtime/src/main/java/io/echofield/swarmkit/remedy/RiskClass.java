package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.ledger.Capability;

/** How much harm an action can do, least first. */
public enum RiskClass {
  /** Only observes and reports. */
  R0(Capability.R0, "harmless actions"),
  /**
   * Makes a repeatable, non-disruptive local change, such as cleaning the node's temporary folder.
   */
  R1(Capability.R1, "repairs"),
  /** Disturbs a service, for example by restarting it or a network interface. */
  R2(Capability.R2, "disruptive actions"),
  /** Deletes data or changes configuration. */
  R3(Capability.R3, "destructive actions");

  private final Capability capability;
  private final String description;

  RiskClass(Capability capability, String description) {
    this.capability = capability;
    this.description = description;
  }

  /** Returns the term that messages use for actions of this class. */
  String description() {
    return description;
  }

  /** Returns the capability that a member needs to request such an action on another node. */
  public Capability capability() {
    return capability;
  }

  /** Whether only operators may request actions of this class on other nodes. */
  public boolean needsOperator() {
    return compareTo(R2) >= 0;
  }
}
