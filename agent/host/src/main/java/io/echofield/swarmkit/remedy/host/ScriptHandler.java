package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ScriptText;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs a script of a {@link ScriptFolder} or a {@link SharedScript} without arguments, and ends all
 * that it started.
 *
 * <p>The result is the end of its output. After a failure, that follows the reason's line.
 */
public final class ScriptHandler implements RemediationHandler {
  /** The most that {@link #extraNanos} returns. */
  public static final long EXTRA_NANOS_MAX =
      TimeUnit.MILLISECONDS.toNanos(ScriptHeader.TIMEOUT_MILLIS_MAX);

  static final String FILE = "file";
  static final String TIMEOUT = "timeout_ms";

  /** Returns how much longer than other actions this one may take, in nanoseconds. */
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
    long millis = Long.parseLong(Parameters.required(parameters, TIMEOUT));
    long timeout = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    Program.Ended ended =
        MachineCall.within(
            deadlineNanos,
            end -> run(file, parameters.get(SharedScript.TEXT), end - timeout < 0 ? end : timeout));
    String output = ScriptOutput.end(ended.output());
    if (ended.late()) {
      throw new RemedyException(
          "the script was killed after its timeout of " + Spans.text(millis) + "\n" + output);
    } else if (ended.exit() != 0) {
      throw new RemedyException("the script ended with exit code " + ended.exit() + "\n" + output);
    }
    return ended.strays() == 0
        ? output
        : ScriptOutput.end(output + "\n(ended the processes that the script left running)");
  }

  /** {@code text}: null unless the script is a shared one. */
  private static Program.Ended run(String file, String text, long deadlineNanos)
      throws IOException, InterruptedException {
    return text == null
        ? Program.runScript(List.of(file), deadlineNanos)
        : ScriptText.run(file, text, deadlineNanos);
  }
}
