package io.echofield.swarmkit.app;

import io.echofield.swarmkit.store.StoreException;

/**
 * Thrown if the agent cannot start or carry out a request. The message is one line for an operator;
 * {@link #exit} is the command's exit code.
 */
public final class AgentException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int exit;
  private final String next;

  public AgentException(int exit, String message, String next) {
    this(exit, message, next, null);
  }

  public AgentException(int exit, String message, String next, Throwable cause) {
    super(message, cause);
    this.exit = exit;
    this.next = next;
  }

  public int exit() {
    return exit;
  }

  /**
   * Whether another process, such as an agent that is still starting, has locked the data folder.
   */
  public boolean isHeld() {
    return getCause() instanceof StoreException store
        && store.reason() == StoreException.Reason.HELD;
  }

  /** Returns the suggested next step; empty if the message already contains it. */
  public String next() {
    return next;
  }
}
