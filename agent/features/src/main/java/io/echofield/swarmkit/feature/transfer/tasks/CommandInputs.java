package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.Spool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Holds each command back until its input has arrived in the {@link Spool} (Y-8). Thread-safe. */
public final class CommandInputs {
  private final Path dataDir;

  /** The failure reason for each open command whose input cannot be delivered. */
  private final Map<TaskKey, String> failureByTask = new ConcurrentHashMap<>();

  CommandInputs(Path dataDir) {
    this.dataDir = dataDir;
  }

  /** Returns where the complete input of a command is stored; empty if it has none. */
  public static Optional<Path> file(Path dataDir, TaskId task, Map<String, String> parameters) {
    return CommandInput.of(parameters).map(input -> new Spool(dataDir).input(task, input));
  }

  /** Returns why a command that requires input cannot start; empty if it can. */
  public Optional<ExecutionGate.Verdict> checkInput(TaskView command) {
    Optional<Path> file = file(dataDir, command.id(), command.spec().parameters());
    String failure = failureByTask.get(command.id().key());
    if (file.isEmpty()) {
      return Optional.of(
          new ExecutionGate.Refuse(
              FailureText.parameter(CommandInput.PARAMETER, "must be set by run --stdin")));
    } else if (failure != null) {
      return Optional.of(new ExecutionGate.Refuse("its input did not arrive: " + failure));
    }
    return Files.exists(file.get())
        ? Optional.empty()
        : Optional.of(new ExecutionGate.Wait(WaitCode.WAIT_INPUT.reason()));
  }

  void recordFailure(TaskKey command, String reason) {
    failureByTask.put(command, reason);
  }

  /**
   * Keeps only the failures of the given open transfers, so that a retried command fetches its
   * input again.
   */
  void retainOnly(List<Transfer> open) {
    failureByTask.keySet().removeIf(key -> open.stream().noneMatch(one -> one.key().equals(key)));
  }
}
