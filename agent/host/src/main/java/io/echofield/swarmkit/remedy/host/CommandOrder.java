package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RiskClass;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The action that implements {@code echofield run}. It runs a command as the only line of a shared
 * script, so with exactly the same rights.
 */
public final class CommandOrder {
  private static final long TIMEOUT_MILLIS_MAX = TimeUnit.HOURS.toMillis(12);

  public static final Action ACTION =
      Action.of(
              RemoteCommands.ACTION.text(),
              Orders.SCRIPT,
              RiskClass.R2,
              Map.of(
                  ScriptHandler.FILE,
                  "run",
                  ScriptHandler.TIMEOUT,
                  Long.toString(TIMEOUT_MILLIS_MAX)),
              List.of(
                  Parameter.required(RemoteCommands.COMMAND, new Parameter.Anything()),
                  Parameter.optional(
                      RemoteCommands.MAX_TIME,
                      new Parameter.Span(1_000, TIMEOUT_MILLIS_MAX),
                      "10m"),
                  Parameter.optional(
                      CommandInput.PARAMETER, new Parameter.Anything(), CommandInput.NONE)))
          .withHelp("for echofield run");

  private CommandOrder() {}

  /**
   * Reconstructs a command's output from a task result. It is complete unless the result is marked
   * as truncated.
   */
  public static CommandOutput ofResult(String result) {
    boolean isEmpty = result.isEmpty() || result.equals(ScriptOutput.NO_OUTPUT);
    return CommandOutput.plain(
        isEmpty ? "" : result + "\n", !result.startsWith(OneLine.TRUNCATION_MARKER));
  }

  /**
   * Converts a command's output to a task result, marked as truncated unless {@link #ofResult}
   * restores it exactly.
   */
  static String result(CommandOutput output) {
    String printed =
        (output.isBinary() && output.complete() ? "(binary output)\n" : output.outText())
            + output.errors();
    String end = ScriptOutput.tail(printed);
    boolean isCut = end.startsWith(OneLine.TRUNCATION_MARKER);
    return isCut || ofResult(end).equals(output)
        ? end
        : ScriptOutput.tail(OneLine.TRUNCATION_MARKER + end);
  }
}
