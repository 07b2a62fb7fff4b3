package io.echofield.swarmkit.machine;

/** Finds out why a call failed: libraries wrap the exception that says it. */
public final class ExceptionCauses {
  private ExceptionCauses() {}

  /** Whether a failure is of this kind, or one of its causes is. */
  public static boolean has(Throwable failure, Class<? extends Throwable> kind) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (kind.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }
}
