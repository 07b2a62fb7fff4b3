package io.echofield.swarmkit.api;

/** Ends a call with an error. {@link AgentApi} turns it into the answer. */
final class CallRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exit;
  private final String next;

  CallRefusal(int exit, String error, String next) {
    super(error);
    this.exit = exit;
    this.next = next;
  }

  ApiAnswer answer() {
    return ApiAnswer.error(exit, getMessage(), next);
  }
}
