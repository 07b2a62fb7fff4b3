package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.machine.process.CommandOutput;
import java.util.Base64;
import java.util.Optional;

/**
 * How a command of {@code echofield run} has ended on one machine.
 *
 * @param id of its task; empty if a roll has not come to the machine
 * @param exitCode empty unless the command ran and ended by itself
 * @param error why it has no exit code, or why its output is incomplete
 */
record RunOutcome(
    String node,
    Optional<String> id,
    ReportedStatus status,
    Optional<Integer> exitCode,
    CommandOutput output,
    Optional<String> error) {

  /** Whether it may still run, because its machine is away. */
  boolean isOpen() {
    return status == ReportedStatus.WAITING || status == ReportedStatus.RUNNING;
  }

  boolean isGood() {
    return exitCode.equals(Optional.of(0)) && output.complete();
  }

  Row json() {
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
