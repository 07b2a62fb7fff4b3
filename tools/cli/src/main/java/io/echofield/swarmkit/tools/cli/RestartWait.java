package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Lets a command that takes long outlast a restart of its agent. */
public final class RestartWait {
  /** How long an agent may be away, unless it is being upgraded. */
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private RestartWait() {}

  /**
   * Repeats a call until the agent answers, and returns the last answer.
   *
   * @param call must be safe to repeat
   */
  public static ApiAnswer repeat(Globals globals, Duration timeout, Supplier<ApiAnswer> call) {
    ApiAnswer answer = call.get();
    if (answer.exit() == Exit.UNAVAILABLE) {
      HintPrinter.print(globals, List.of("The agent does not answer; waiting for it."));
    }
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (answer.exit() == Exit.UNAVAILABLE && System.nanoTime() - end < 0) {
        Thread.sleep(PAUSE);
        answer = call.get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return answer;
  }
}
