package io.echofield.swarmkit.broker;

/** A local broker could not do what was requested. The message is one line for an operator. */
public final class BrokerException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The failure categories that callers can handle. */
  public enum Reason {
    /** The broker package is not installed; the node works without it. */
    NOT_INSTALLED,
    PORT_IN_USE,
    FOLDER_NOT_WRITABLE,
    FAILED
  }

  private final Reason reason;

  public BrokerException(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public BrokerException(Reason reason, String message) {
    this(reason, message, null);
  }

  public Reason reason() {
    return reason;
  }
}
