package io.echofield.swarmkit.api.call;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A call of the agent's API, with its handler. Its arguments are validated against the signature
 * first. This is the only declaration that a call needs.
 */
public final class Call {
  private final CallSignature signature;
  private final Function<Arguments, ApiAnswer> handler;
  private final boolean isShortRunning;
  private final Optional<DryRun> dryRun;

  /**
   * Creates an instance.
   *
   * @param isShortRunning whether the call is short and never restarts the node, so that a restart
   *     can wait for it
   * @param dryRun if empty, a dry run only names what the call would change
   */
  public Call(
      CallSignature signature,
      Function<Arguments, ApiAnswer> handler,
      boolean isShortRunning,
      Optional<DryRun> dryRun) {
    this.signature = signature;
    this.handler = handler;
    this.isShortRunning = isShortRunning;
    this.dryRun = dryRun;
  }

  public CallSignature signature() {
    return signature;
  }

  public boolean isShortRunning() {
    return isShortRunning;
  }

  public Optional<DryRun> dryRun() {
    return dryRun;
  }

  /** Handles a call. Never invoked on the driver thread. */
  public interface Handler {
    /**
     * Returns the response document, built from {@code Documents.of(NAME)}.
     *
     * @throws CallRefusal with an exit code and the next step
     * @throws IllegalArgumentException if an argument is wrong
     */
    Map<String, Object> answer(Arguments arguments) throws IOException;
  }

  /** A {@link Handler} whose answer is a record. */
  public interface RecordHandler {
    Record answer(Arguments arguments) throws IOException;
  }

  /**
   * Dry run of a call: validates as much as possible through other calls, without changing
   * anything.
   */
  public interface DryRun {
    ApiAnswer answer(
        BiFunction<String, Map<String, Object>, ApiAnswer> calls, Map<String, Object> arguments);
  }

  /** Returns a call that succeeds unless its handler throws. */
  public static Call of(CallSignature signature, Handler handler) {
    return withExitCode(
        signature,
        arguments -> {
          try {
            return new ApiAnswer(Exit.OK, handler.answer(arguments));
          } catch (IOException e) {
            return ApiAnswer.error(Exit.CANNOT_CREATE, e.getMessage(), "");
          }
        });
  }

  /** Returns a call whose answer has the call's schema and the fields of a record. */
  public static Call ofRecord(CallSignature signature, RecordHandler handler) {
    return of(signature, arguments -> Documents.of(signature.name(), handler.answer(arguments)));
  }

  /** Returns a call whose handler chooses the exit code. */
  public static Call withExitCode(CallSignature signature, Function<Arguments, ApiAnswer> handler) {
    return new Call(signature, handler, false, Optional.empty());
  }

  public String name() {
    return signature.name();
  }

  public Call asShortRunning() {
    return new Call(signature, handler, true, dryRun);
  }

  public Call withDryRun(DryRun dryRunHandler) {
    return new Call(signature, handler, isShortRunning, Optional.of(dryRunHandler));
  }

  /** Returns a copy whose dry run invokes the regular handler with this flag set. */
  public Call withDryRun(String flag) {
    return withDryRun((calls, arguments) -> {
      Map<String, Object> more = new TreeMap<>(arguments);
      more.put(flag, true);
      return calls.apply(name(), more);
    });
  }

  /** Invokes the handler, and converts a refusal to an error response. */
  public ApiAnswer answer(Map<String, Object> arguments) {
    try {
      return handler.apply(new Arguments(arguments));
    } catch (CallRefusal e) {
      return e.answer();
    } catch (IllegalArgumentException e) {
      return ApiAnswer.error(Exit.USAGE, e.getMessage(), "");
    }
  }
}
