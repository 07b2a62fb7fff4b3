package io.echofield.swarmkit.api;

/** Thrown to fail an API call. The caller receives an error response. */
public class CallRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exit;
  private final String nextStep;

  public CallRefusal(int exit, String error, String nextStep) {
    this(exit, error, nextStep, null);
  }

  public CallRefusal(int exit, String error, String nextStep, Throwable cause) {
    super(error, cause);
    this.exit = exit;
    this.nextStep = nextStep;
  }

  public int exit() {
    return exit;
  }

  /** Returns the suggested next step for the user; may be empty. */
  public String next() {
    return nextStep;
  }

  public ApiAnswer answer() {
    return ApiAnswer.error(exit, getMessage(), nextStep);
  }
}
