package io.echofield.swarmkit.remedy;

/** An action failed or was refused. The message is one line and becomes the reason of the task. */
public final class RemedyException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean untried;

  public RemedyException(String message, Throwable cause) {
    super(message, cause);
    this.untried = false;
  }

  public RemedyException(String message) {
    this(message, false);
  }

  private RemedyException(String message, boolean untried) {
    super(message);
    this.untried = untried;
  }

  /**
   * Returns an exception for an action that names something missing, such as an unknown service.
   * Nothing was tried, so a rule does not continue with its next step: a misspelt name must not
   * lead to a reboot.
   */
  public static RemedyException untried(String message) {
    return new RemedyException(message, true);
  }

  /** Whether the action was not attempted because its target does not exist. */
  public boolean isUntried() {
    return untried;
  }
}
