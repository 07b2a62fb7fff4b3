package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.util.Map;

/**
 * A call of the agent's API, and what answers it. Its arguments are checked against the signature
 * first.
 *
 * @param isBrief whether it only reads and ends soon, so that a restart of the node waits for it
 * @param dryRunFlag the argument with which the handler makes a dry run itself; if empty, a dry run
 *     only names what the call would change
 */
public record Call(CallSignature signature, Handler handler, boolean isBrief, String dryRunFlag) {
  /** Answers a call, on any thread but the node's. */
  public interface Handler {
    /**
     * Returns the document of the answer, which begins as {@code Documents.of(NAME)}.
     *
     * @throws CallRefusal with an exit code and the next step
     * @throws IllegalArgumentException if an argument is wrong
     */
    Map<String, Object> answer(Arguments arguments) throws IOException, KeyException;
  }

  public static Call of(CallSignature signature, Handler handler) {
    return new Call(signature, handler, false, "");
  }

  /** Returns one of the calls that {@code SupportedCalls} promises to programs. */
  public static Call supported(String name, Handler handler) {
    return of(CallSignature.named(name).orElseThrow(), handler);
  }

  public Call brief() {
    return new Call(signature, handler, true, dryRunFlag);
  }

  public Call withDryRun(String flag) {
    return new Call(signature, handler, isBrief, flag);
  }
}
