package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.machine.process.CommandOutput;
import java.util.Base64;
import java.util.Optional;

/**
 * How a command of {@code echofield run} has ended on one machine.
 *
 * @param id the task ID; empty if the rollout has not reached the machine
 * @param exitCode the exit code; empty unless the command ran and exited on its own
 * @param error why the command has no exit code, or why its output is incomplete
 */
record RunOutcome(
    String node,
    Optional<String> id,
    ReportedStatus status,
    Optional<Integer> exitCode,
    CommandOutput output,
    Optional<String> error) {

  /** Whether the command is still waiting or running, as on an offline machine. */
  boolean isOpen() {
    return status == ReportedStatus.WAITING || status == ReportedStatus.RUNNING;
  }

  boolean isSuccess() {
    return exitCode.equals(Optional.of(0)) && output.complete();
  }

  Row toJson() {
    return new Row()
        .with("node", node)
        .with("id", id)
        .with("status", status.word())
        .with("exit_code", exitCode)
        .with("stdout", output.outText())
        .withNonEmpty(
            "stdout_base64",
            output.isBinary() ? Base64.getEncoder().encodeToString(output.out().toArray()) : "")
        .with("stderr", output.errors())
        .with("complete", output.complete())
        .with("error", error);
  }
}
