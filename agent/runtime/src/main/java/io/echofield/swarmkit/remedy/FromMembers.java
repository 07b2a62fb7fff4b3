package io.echofield.swarmkit.remedy;

import java.util.Optional;

/**
 * Which actions this node runs for members that are not operators, most restrictive first: the
 * setting {@code accept.from_members}.
 */
public enum FromMembers {
  /** Members may not request any action. */
  NONE("none"),
  /** Members may request actions of class R0, which observe and report. */
  HARMLESS("harmless"),
  /** Members may also request actions of class R1, if {@code remediation.mode} allows them. */
  REPAIRS("repairs");

  /** Name of the setting in the configuration. */
  public static final String SETTING = "accept.from_members";

  private final String word;

  FromMembers(String word) {
    this.word = word;
  }

  /** Returns the word used in the configuration. */
  public String word() {
    return word;
  }

  /** Whether this setting lets a plain member request an action of this class. */
  public boolean allows(RiskClass risk) {
    return minimumFor(risk).filter(least -> compareTo(least) >= 0).isPresent();
  }

  /** Returns the most restrictive value that allows this class; empty if none does. */
  static Optional<FromMembers> minimumFor(RiskClass risk) {
    return switch (risk) {
      case R0 -> Optional.of(HARMLESS);
      case R1 -> Optional.of(REPAIRS);
      case R2, R3 -> Optional.empty();
    };
  }
}
