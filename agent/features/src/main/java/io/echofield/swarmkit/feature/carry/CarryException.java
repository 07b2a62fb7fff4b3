package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.ApiAnswer;
import java.io.IOException;

/** A carried file that cannot be written or imported, with the reason and what to do. */
public final class CarryException extends IOException {
  private static final long serialVersionUID = 1;

  private final int exit;
  private final String next;

  /**
   * Creates a failure.
   *
   * @param exit the exit code of a command that fails with it
   * @param next what to do; may be empty
   */
  public CarryException(int exit, String message, String next, Throwable cause) {
    super(message, cause);
    this.exit = exit;
    this.next = next;
  }

  /** Returns the failure for a call that the agent refused. */
  static CarryException of(ApiAnswer refusal) {
    Object next = refusal.document().get("next");
    return new CarryException(
        refusal.exit(), refusal.text("error"), next == null ? "" : next.toString(), null);
  }

  public int exit() {
    return exit;
  }

  public String next() {
    return next;
  }
}
