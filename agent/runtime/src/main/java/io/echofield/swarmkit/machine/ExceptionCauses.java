package io.echofield.swarmkit.machine;

/** Searches the cause chain of an exception, since libraries wrap the original one. */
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
