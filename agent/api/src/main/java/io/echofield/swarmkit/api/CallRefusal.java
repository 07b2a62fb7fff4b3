package io.echofield.swarmkit.api;

/** Ends a call with an error. The caller gets it as the answer. */
public class CallRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exit;
  private final String next;

  public CallRefusal(int exit, String error, String next) {
    this(exit, error, next, null);
  }

  public CallRefusal(int exit, String error, String next, Throwable cause) {
    super(error, cause);
    this.exit = exit;
    this.next = next;
  }

  public int exit() {
    return exit;
  }

  /** Returns the suggested next step for the user; may be empty. */
  public String next() {
    return next;
  }

  public ApiAnswer answer() {
    return ApiAnswer.error(exit, getMessage(), next);
  }
}
