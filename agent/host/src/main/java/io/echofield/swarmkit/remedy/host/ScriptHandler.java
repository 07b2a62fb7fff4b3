package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ScriptStreams;
import io.echofield.swarmkit.machine.process.ScriptText;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.remedy.ScriptEnd;
import io.echofield.swarmkit.remedy.ScriptTimeout;
import io.echofield.swarmkit.remedy.TimeSpan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs a script of a {@link ScriptFolder} or a {@link SharedScript} without arguments, or the
 * command of a {@link CommandOrder}, and kills any processes that it leaves behind.
 *
 * <p>The result is the end of the script's output. After a failure, a line with the reason precedes
 * it.
 */
public final class ScriptHandler implements RemediationHandler {
  static final String FILE = "file";
  static final String TIMEOUT = ScriptTimeout.PARAMETER;

  /** Name of the parameter that holds the argument for a script shipped in the package. */
  public static final String ARGUMENT = "argument";

  private final Consumer<String> fullOutputSink;
  private final ScriptStreams streams;

  /**
   * Creates a handler; {@code fullOutputSink} receives the full output whenever the result is
   * truncated.
   */
  public ScriptHandler(Consumer<String> fullOutputSink) {
    this(fullOutputSink, ScriptStreams.NONE);
  }

  /** Creates a handler with standard input or live output. */
  public ScriptHandler(Consumer<String> fullOutputSink, ScriptStreams streams) {
    this.fullOutputSink = fullOutputSink;
    this.streams = streams;
  }

  /** Returns an order that runs a script of the package as root, with one argument. */
  public static Action ofPackage(String name, String file, String argument, Duration timeout) {
    Map<String, String> fixed =
        Map.of(
            FILE,
            file,
            ARGUMENT,
            argument,
            TIMEOUT,
            Long.toString(timeout.toMillis()),
            ProgramHandler.RUN_AS,
            ProgramHandler.ROOT);
    return Action.of(name, Orders.SCRIPT, RiskClass.R2, fixed, List.of());
  }

  /** Returns the extra time that this action gets beyond the standard timeout, in nanoseconds. */
  public static long extraNanos(Action action) {
    return action.handler().equals(Orders.SCRIPT) && action.fixed().containsKey(TIMEOUT)
        ? TimeUnit.MILLISECONDS.toNanos(Long.parseLong(action.fixed().get(TIMEOUT)))
        : 0;
  }

  @Override
  public String run(SortedMap<String, String> parameters, boolean dryRun, long deadlineNanos)
      throws RemedyException {
    String file = Parameters.required(parameters, FILE);
    if (dryRun) {
      return OneLine.result("would run " + file);
    }
    boolean isCommand = parameters.containsKey(RemoteCommands.COMMAND);
    long millis =
        isCommand
            ? TimeSpan.millis(Parameters.required(parameters, RemoteCommands.MAX_TIME))
                .orElseThrow()
            : Long.parseLong(Parameters.required(parameters, TIMEOUT));
    long timeout = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    Program.Result result;
    try {
      result =
          MachineCall.runWithin(
              deadlineNanos, end -> run(file, parameters, end - timeout < 0 ? end : timeout));
    } catch (RemedyException e) {
      throw e.getCause() instanceof Program.StoppedException stopped
          ? new RemedyException(
              "the script was stopped\n" + truncateOutput(stopped.output(), isCommand), e)
          : e;
    }
    String output = truncateOutput(appendStrayNotice(result, isCommand), isCommand);
    if (result.timedOut()) {
      throw new RemedyException(ScriptEnd.timeoutReason(Spans.text(millis)) + "\n" + output);
    } else if (result.exit() != 0) {
      throw new RemedyException(ScriptEnd.exitReason(result.exit()) + "\n" + output);
    }
    return output;
  }

  /** Returns the output, with a last line about the processes that were stopped. */
  private static String appendStrayNotice(Program.Result result, boolean isCommand) {
    if (result.strays().isEmpty()) {
      return result.output();
    }
    if (!isCommand) {
      return withLine(result.output(), ScriptEnd.straysLine(result.strays()));
    }
    String notice = ScriptEnd.describeStrays(result.strays());
    CommandOutput output = CommandOutput.parse(result.output());
    return new CommandOutput(
            output.out(), withLine(output.errors(), "echofield: " + notice), output.complete())
        .text();
  }

  private static String withLine(String text, String line) {
    return text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + line + "\n";
  }

  /**
   * Returns the tail of the output. If that truncates it, also passes the full output to the sink.
   */
  private String truncateOutput(String output, boolean isCommand) {
    String end =
        isCommand ? CommandOrder.result(CommandOutput.parse(output)) : ScriptOutput.tail(output);
    if (end.startsWith(OneLine.TRUNCATION_MARKER)) {
      fullOutputSink.accept(output);
    }
    return end;
  }

  private Program.Result run(String file, Map<String, String> parameters, long deadlineNanos)
      throws IOException, InterruptedException {
    if (parameters.containsKey(RemoteCommands.COMMAND)) {
      if (CommandInput.isRequired(parameters) && streams.input().isEmpty()) {
        throw new IOException("the input of the command is missing");
      }
      return ScriptText.run(
          file, "exec " + parameters.get(RemoteCommands.COMMAND), true, streams, deadlineNanos);
    } else if (parameters.containsKey(SharedScript.TEXT)) {
      return ScriptText.run(file, parameters.get(SharedScript.TEXT), false, streams, deadlineNanos);
    }
    return Program.runVerboseScript(
        parameters.containsKey(ARGUMENT) ? List.of(file, parameters.get(ARGUMENT)) : List.of(file),
        false,
        streams.live(),
        deadlineNanos);
  }
}
