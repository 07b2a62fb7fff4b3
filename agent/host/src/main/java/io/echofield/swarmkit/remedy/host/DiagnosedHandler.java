package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the state of the machine before another handler acts, because a restart removes the
 * traces of the cause.
 */
public final class DiagnosedHandler implements RemediationHandler {
  private final RemediationHandler handler;
  private final RemediationHandler diagnostics;

  /**
   * Creates an instance.
   *
   * @param diagnostics called without parameters; the action continues if it fails
   */
  public DiagnosedHandler(RemediationHandler handler, RemediationHandler diagnostics) {
    this.handler = handler;
    this.diagnostics = diagnostics;
  }

  @Override
  public String run(SortedMap<String, String> parameters, boolean dryRun, long deadlineNanos)
      throws RemedyException {
    if (dryRun) {
      return handler.run(parameters, true, deadlineNanos);
    }
    requireTarget(parameters, deadlineNanos);
    String traces = diagnose(deadlineNanos);
    return OneLine.result(handler.run(parameters, false, deadlineNanos) + "; " + traces);
  }

  /** Fails if the action's target does not exist. */
  private void requireTarget(SortedMap<String, String> parameters, long deadlineNanos)
      throws RemedyException {
    try {
      handler.run(parameters, true, deadlineNanos);
    } catch (RemedyException e) {
      if (e.isUntried()) {
        throw e;
      }
      // Ignore other failures: this user may lack permission for the dry run, while the real run is
      // made as root.
    }
  }

  private String diagnose(long deadlineNanos) {
    try {
      return "before that " + diagnostics.run(new TreeMap<>(), false, deadlineNanos);
    } catch (RemedyException e) {
      return "no diagnostics: " + e.getMessage();
    }
  }
}
