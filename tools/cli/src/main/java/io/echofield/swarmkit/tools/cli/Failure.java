package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Ends a command with a message, a next step and an exit code.
 *
 * <p>Printed as one line; {@code --verbose} adds the stack trace.
 */
public final class Failure extends CallRefusal {
  private static final long serialVersionUID = 1L;

  /**
   * Creates a failure with its cause.
   *
   * @param exit one of {@link io.echofield.swarmkit.api.Exit}, not 0
   * @param message one line: what is wrong, and where
   * @param next the next step; empty if {@code message} contains it
   */
  public Failure(int exit, String message, String next, Throwable cause) {
    super(exit, message, next, cause);
  }

  public Failure(int exit, String message, String next) {
    this(exit, message, next, null);
  }

  /** Returns the failure to read a file. */
  public static Failure cannotRead(int exit, Path file, IOException cause, String next) {
    return new Failure(exit, "cannot read " + file + ": " + FileErrors.of(cause), next, cause);
  }

  /** Returns the failure to write a file. */
  public static Failure cannotWrite(Path file, IOException cause, String next) {
    String reason = FileErrors.of(cause);
    return new Failure(
        Exit.CANNOT_CREATE, "cannot write " + file + " (" + reason + ")", next, cause);
  }

  /** Takes exit code, message and next step from the agent's exception. */
  public Failure(AgentException cause) {
    this(cause.exit(), cause.getMessage(), cause.next(), cause);
  }

  public String message() {
    return getMessage();
  }
}
