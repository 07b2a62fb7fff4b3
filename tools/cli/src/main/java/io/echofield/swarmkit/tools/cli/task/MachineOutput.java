package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.task.TaskLive;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.RemoteStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Prints the output of one machine's command or script, while it runs and when it has ended. */
public final class MachineOutput {
  private static final long POLL_MILLIS = 250;

  /** Number of times that {@link #printSoFar} polls for more output. */
  private static final int POLLS_MAX = 8;

  private final Globals globals;
  private final TaskWait taskWait;
  private final String prefix;
  private final LiveStream out;
  private final LiveStream errors;
  private final String watcherId = UUID.randomUUID().toString();
  private String attempt = "";
  private long offset;
  private boolean isLimited;

  /** Creates a printer that starts each line with {@code prefix}, which may be empty. */
  MachineOutput(Globals globals, TaskWait taskWait, String prefix) {
    this.globals = globals;
    this.taskWait = taskWait;
    this.prefix = prefix;
    this.out = new LiveStream(RemoteStream.toOut(globals.terminal(), prefix));
    this.errors = new LiveStream(RemoteStream.toErr(globals.terminal(), prefix));
  }

  /** Prints a running script's output so far, waiting up to two seconds for it. */
  public static void printSoFar(Globals globals, AgentCalls agent, String task) {
    MachineOutput output = new MachineOutput(globals, new TaskWait(globals, agent, task), "");
    output.printNew(task);
    for (int polls = 0; polls < POLLS_MAX; polls++) {
      output.taskWait.sleep(POLL_MILLIS);
      output.printNew(task);
    }
  }

  /** Prints the output that has arrived since the last call. */
  void printNew(String task) {
    if (!isLimited) {
      taskWait
          .liveOutput(task, watcherId, offset)
          .filter(live -> offset == 0 || live.attempt().equals(attempt))
          .ifPresent(this::print);
    }
  }

  private void print(TaskLive live) {
    attempt = live.attempt();
    offset = live.offset();
    for (TaskLive.Piece piece : live.pieces()) {
      (piece.stderr() ? errors : out)
          .print(Bytes.copyOf(Base64.getDecoder().decode(piece.base64())));
    }
    isLimited = live.limit().isPresent();
    live.limit().ifPresent(why -> HintPrinter.print(globals, List.of(prefix + why)));
  }

  /**
   * Prints the remaining output and returns the outcome. Reports an error if the live output came
   * from another attempt.
   */
  RunOutcome finish(RunOutcome result) {
    CommandOutput all = result.output();
    boolean continues = out.finish(all.out());
    var _ = errors.finish(Bytes.copyOf(all.errors().getBytes(StandardCharsets.UTF_8)));
    return continues || result.error().isPresent()
        ? result
        : new RunOutcome(
            result.node(),
            result.id(),
            result.status(),
            result.exitCode(),
            new CommandOutput(all.out(), all.errors(), false),
            Optional.of("the first part of the output above is from another attempt"));
  }
}
