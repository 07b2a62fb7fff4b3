package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.tools.show.ProgressLine;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Shows the progress of long work on the terminal, unless {@code --quiet} is set. */
public final class ProgressDisplay {
  private static final long TICK_MILLIS = 250;

  private ProgressDisplay() {}

  /** Returns a line to which work reports its progress. */
  public static ProgressLine line(Globals globals) {
    return new ProgressLine(globals.terminal().err(), isShown(globals), System::nanoTime);
  }

  private static boolean isShown(Globals globals) {
    return globals.terminal().errIsTerminal() && !globals.isQuiet();
  }

  /**
   * Calls an agent and shows progress while waiting.
   *
   * @param progressText returns the progress text, which may change; called every {@value
   *     #TICK_MILLIS} ms
   */
  public static ApiAnswer call(
      Globals globals,
      AgentCalls agent,
      String command,
      Map<String, Object> arguments,
      Supplier<String> progressText) {
    if (!isShown(globals)) {
      return agent.call(command, arguments);
    }
    CompletableFuture<ApiAnswer> answer =
        CompletableFuture.supplyAsync(() -> agent.call(command, arguments));
    long start = System.nanoTime();
    try (ProgressLine line = line(globals)) {
      while (true) {
        try {
          return answer.get(TICK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          line.showElapsed(
              progressText.get(), TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
        }
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the agent", e);
    }
  }
}
