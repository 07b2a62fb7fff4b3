package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.feature.GroupHook;
import java.util.Map;
import java.util.Optional;

/** Makes a roll of reboots wait until each machine has reported that it is back. */
final class RebootRolls implements GroupHook {
  /** Minimum uptime at which a machine reboots. */
  private static final long REBOOT_AFTER_SECONDS = 600;

  @Override
  public boolean handles(ActionName action, Map<String, String> parameters, boolean isRoll) {
    return isRoll && RebootReport.isRequested(action, parameters);
  }

  @Override
  public Proof proof() {
    return Proof.REPORT; // the reboot may end the process that was to write the result
  }

  @Override
  public Optional<Entry> report(TaskView task) {
    return RebootReport.confirmation(task);
  }

  @Override
  public Describer describer() {
    return (core, task, stage) ->
        switch (stage) {
          case NOT_STARTED ->
              hasJustStarted(core, task)
                  ? Optional.of("waits for 10 min of uptime before rebooting")
                  : Optional.empty();
          case RUNNING -> Optional.empty();
          case UNCONFIRMED -> Optional.of("rebooting");
          case CONFIRMED -> Optional.of("back after the reboot");
        };
  }

  /** Whether the task's agent started recently, which usually means that its machine booted. */
  private static boolean hasJustStarted(SwarmNode core, TaskView task) {
    return task.target()
        .flatMap(core.board()::peer)
        .flatMap(Peer::report)
        .filter(report -> report.uptimeSeconds() < REBOOT_AFTER_SECONDS)
        .isPresent();
  }

  @Override
  public String missingProof() {
    return "did not report a reboot";
  }
}
