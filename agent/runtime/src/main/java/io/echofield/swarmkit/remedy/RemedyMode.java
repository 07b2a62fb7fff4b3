package io.echofield.swarmkit.remedy;

import java.util.Optional;

/**
 * Whether and how this node runs actions, most restrictive first: the setting {@code
 * remediation.mode}.
 */
public enum RemedyMode {
  /** Runs nothing. */
  OFF("off"),
  /** Handlers only report what they would do. */
  DRY_RUN("dry-run"),
  /** Runs an action after an operator has approved the task. */
  APPROVE("approve"),
  /** Runs actions without approval. */
  AUTO("auto");

  private final String word;

  RemedyMode(String word) {
    this.word = word;
  }

  /** Returns the word used in the configuration and in tables. */
  public String word() {
    return word;
  }

  public static Optional<RemedyMode> ofWord(String word) {
    for (RemedyMode mode : values()) {
      if (mode.word.equals(word)) {
        return Optional.of(mode);
      }
    }
    return Optional.empty();
  }

  /** Returns the more restrictive of the two modes. */
  public RemedyMode moreCareful(RemedyMode other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
