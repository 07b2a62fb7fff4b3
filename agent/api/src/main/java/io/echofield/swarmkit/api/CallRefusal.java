package io.echofield.swarmkit.api;

/** Ends a call with an error. {@code AgentApi} turns it into the answer. */
public final class CallRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exit;
  private final String next;

  public CallRefusal(int exit, String error, String next) {
    super(error);
    this.exit = exit;
    this.next = next;
  }

  public ApiAnswer answer() {
    return ApiAnswer.error(exit, getMessage(), next);
  }
}
