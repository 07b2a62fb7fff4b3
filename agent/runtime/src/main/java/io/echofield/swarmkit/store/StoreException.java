package io.echofield.swarmkit.store;

/**
 * A store operation failed. The message is one line for an operator: what failed, where, and what
 * to do.
 */
public final class StoreException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The failure categories that callers can handle. */
  public enum Reason {
    /** Another process has locked the folder. */
    HELD,
    /** The folder cannot be created or written. */
    NOT_WRITABLE,
    /** No space left: nothing of the batch was stored; a retry works once there is space. */
    NO_SPACE,
    /** The batch exceeds the store's limit: nothing of it was stored. */
    TOO_LARGE,
    /** The format is newer than this program supports. */
    TOO_NEW,
    /** The store is damaged at a point where it cannot be truncated safely. */
    DAMAGED,
    /** Any other failure of the disk. */
    IO
  }

  private final Reason reason;

  public StoreException(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public StoreException(Reason reason, String message) {
    this(reason, message, null);
  }

  public Reason reason() {
    return reason;
  }
}
