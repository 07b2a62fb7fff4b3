package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.feature.transfer.answers.FileCheck;
import io.echofield.swarmkit.feature.transfer.answers.TaskOutput;
import io.echofield.swarmkit.feature.transfer.answers.TransferRoute;
import io.echofield.swarmkit.feature.transfer.answers.TransferRow;
import io.echofield.swarmkit.feature.transfer.answers.TransferRow.Obstacle;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.remedy.ScriptEnd;
import io.echofield.swarmkit.remedy.host.CommandOrder;
import io.echofield.swarmkit.remedy.host.OneLine;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.show.Lists;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Collects the output of one machine's command: from the ledger if the task's result has all of it,
 * otherwise by a transfer.
 */
final class RunOutput {
  private static final long POLL_MILLIS = 100;

  /** Maximum number of polls for a task's result, which may arrive after its final status. */
  private static final int RESULT_POLLS_MAX = 50;

  /**
   * Maximum wait for a machine that appears offline. After a restart, its result may arrive before
   * its first beacon.
   */
  private static final long RECONNECT_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);

  private final long startNanos = System.nanoTime();
  private final TaskWait taskWait;
  private final TaskRow task;
  private final SilenceReport silence;
  private TaskOutput latestOutput;
  private Optional<String> transferId = Optional.empty();

  /** Whether the machine seemed away when its output was requested. */
  private boolean wasAway;

  /** Whether the request stays open, so that a van or drive can bring the output. */
  private boolean awaitsCarrier;

  /** The reason why the output cannot be transferred, if any. */
  private Obstacle blockReason = Obstacle.UNKNOWN;

  /** Asks the machine for the output of a task that has ended, if that is needed. */
  RunOutput(Globals globals, TaskWait taskWait, TaskRow task, boolean keepsRequest) {
    this.silence = new SilenceReport(globals, () -> {});
    this.taskWait = taskWait;
    this.task = task;
    latestOutput = queryOutput(task.id());
    for (int polls = 0; lacksResult() && polls < RESULT_POLLS_MAX; polls++) {
      taskWait.sleep(POLL_MILLIS);
      latestOutput = queryOutput(task.id());
    }
    if (!latestOutput.stored() && latestOutput.text().startsWith(OneLine.TRUNCATION_MARKER)) {
      requestTransfer(globals.isYes(), keepsRequest);
    }
  }

  private boolean lacksResult() {
    return exitCode().isPresent() && latestOutput.text().isEmpty();
  }

  private void requestTransfer(boolean costAccepted, boolean keepsRequest) {
    Row fetch =
        new Row()
            .with("action", TransferKind.OUTPUT.action().text())
            .with("on", latestOutput.node().orElse(""))
            .with(
                "params",
                new Row()
                    .with(Transfer.TASK, task.id())
                    .withNonEmpty(Transfer.PAID, costAccepted ? "true" : ""));
    FileCheck checked = taskWait.query("file.check", fetch).as(FileCheck.class);
    FileCheck.Machine machine = checked.machines().getFirst();
    TransferRoute way = machine.way();
    wasAway = way == TransferRoute.AWAY;
    awaitsCarrier = keepsRequest && (wasAway || way == TransferRoute.NARROW);
    if (awaitsCarrier && checked.same().isPresent()) {
      transferId = checked.same();
    } else if (way == TransferRoute.NARROW && !awaitsCarrier) {
      blockReason = Obstacle.NARROW;
    } else {
      try {
        transferId =
            taskWait.query("task.add", fetch.with("unchecked", true)).as(TaskAdded.class).id();
      } catch (Failure e) {
        if (e.exit() != Exit.CANNOT_CREATE) {
          throw e;
        }
        blockReason = Obstacle.FULL;
      }
    }
  }

  private TaskOutput queryOutput(String id) {
    return taskWait.query("task.output", Map.of("id", id)).as(TaskOutput.class);
  }

  private Optional<Integer> exitCode() {
    return task.status() == ReportedStatus.DONE
        ? Optional.of(0)
        : ScriptEnd.exitCode(task.reason()).map(Integer::valueOf);
  }

  /** Whether {@link #result} would return without blocking. */
  boolean isReady() {
    return transferId.map(this::queryOutput).filter(this::checkProgress).isEmpty();
  }

  private boolean checkProgress(TaskOutput fetched) {
    Optional<Obstacle> waitReason = fetched.transfer().flatMap(TransferRow::waits);
    boolean isAway = waitReason.equals(Optional.of(Obstacle.AWAY));
    boolean mayReturn =
        isAway
            && !(awaitsCarrier && hasEndedLongAgo())
            && System.nanoTime() - startNanos < RECONNECT_NANOS_MAX;
    boolean isProgressing = fetched.isOpenTransfer() && (waitReason.isEmpty() || mayReturn);
    // Report no change for a machine that seemed offline at first: its return was already
    // announced.
    if (!wasAway && (isProgressing || fetched.stored())) {
      silence.update(latestOutput.node().orElse(""), !isAway);
    }
    if (waitReason.isPresent()) {
      // A van unloads the output a moment after the result.
      latestOutput = queryOutput(task.id());
    }
    return isProgressing && !(waitReason.isPresent() && latestOutput.stored());
  }

  private boolean hasEndedLongAgo() {
    return Instant.parse(task.updated()).plusNanos(RECONNECT_NANOS_MAX).isBefore(Instant.now());
  }

  /** Waits for the transfer while it can make progress, and cancels it otherwise. */
  private void await(String id) {
    TaskOutput fetched = queryOutput(id);
    while (checkProgress(fetched)) {
      taskWait.sleep(POLL_MILLIS);
      fetched = queryOutput(id);
    }
    blockReason = fetched.transfer().flatMap(TransferRow::waits).orElse(Obstacle.UNKNOWN);
    if (fetched.stored() && !TransferTexts.isNotKept(fetched.text())) {
      latestOutput = fetched;
    } else if (fetched.isOpenTransfer() && (!awaitsCarrier || latestOutput.stored())) {
      var _ = taskWait.query("task.cancel", Map.of("id", id, "reason", "nobody waits for it"));
    }
  }

  RunOutcome result() {
    transferId.ifPresent(this::await);
    CommandOutput output = collected();
    Optional<String> error = Optional.empty();
    if (exitCode().isEmpty()) {
      error = Optional.of(whyNoExitCode());
    } else if (!output.complete()) {
      error = Optional.of("the output is incomplete: " + whyIncomplete());
    }
    return new RunOutcome(
        task.holder().orElse(task.target()),
        Optional.of(task.id()),
        task.isExpired() ? ReportedStatus.EXPIRED : task.status(),
        exitCode(),
        output,
        error);
  }

  private CommandOutput collected() {
    if (latestOutput.stored()) {
      return CommandOutput.parse(latestOutput.text());
    }
    return lacksResult()
        ? CommandOutput.plain("", false)
        : CommandOrder.ofResult(latestOutput.text());
  }

  private String whyNoExitCode() {
    return FailureText.read(task.reason()).is(FailureText.Kind.UNSUPPORTED)
        ? "it does not accept commands; on that machine, run:"
            + " sudo echofield config accept scripts"
        : task.why();
  }

  private String whyIncomplete() {
    String fetch = "echofield task output " + Lists.shortId(task.id());
    if (awaitsCarrier
        && !latestOutput.stored()
        && (blockReason == Obstacle.AWAY || blockReason == Obstacle.NARROW)) {
      return "the rest comes by the next link, van or USB drive; then run: " + fetch;
    }
    return latestOutput.stored()
        ? "it exceeds 1 MB, so the middle was omitted; write it to a file, and use echofield"
            + " file get"
        : switch (blockReason) {
          case NARROW ->
              "a radio, folder or USB drive has brought only its end; to ask for the rest: "
                  + fetch;
          case FULL -> "a disk is full, so only its end has arrived";
          case METERED -> "the link is metered; to fetch it anyway: " + fetch + " --yes";
          default -> "the machine has not sent it; try: " + fetch;
        };
  }
}
