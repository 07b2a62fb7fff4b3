package io.echofield.swarmkit.tools.demo;

/** Ends a demo. The message is one line for people. */
public final class DemoException extends Exception {
  private static final long serialVersionUID = 1L;

  /** True if nothing progressed within the limit, false after an error. */
  private final boolean late;

  DemoException(String message, boolean late) {
    super(message);
    this.late = late;
  }

  DemoException(String message, Throwable cause) {
    super(message, cause);
    this.late = false;
  }

  public boolean isLate() {
    return late;
  }
}
