package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.feature.transfer.FileCheck;
import io.echofield.swarmkit.feature.transfer.TaskOutput;
import io.echofield.swarmkit.feature.transfer.Transfer;
import io.echofield.swarmkit.feature.transfer.TransferRoute;
import io.echofield.swarmkit.feature.transfer.TransferRow;
import io.echofield.swarmkit.feature.transfer.TransferRow.Obstacle;
import io.echofield.swarmkit.feature.transfer.TransferTexts;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.remedy.ScriptEnd;
import io.echofield.swarmkit.remedy.host.CommandOrder;
import io.echofield.swarmkit.remedy.host.OneLine;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Lists;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Collects the output of one machine's command: from the ledger if the task's result has all of it,
 * otherwise by a transfer.
 */
final class RunOutput {
  private static final long PAUSE_MILLIS = 100;

  /** Maximum number of polls for a task's result, which may arrive after its final status. */
  private static final int RESULT_LOOKS_MAX = 50;

  /**
   * Maximum wait for a machine that appears offline. After a restart, its result may arrive before
   * its first beacon.
   */
  private static final long RETURN_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);

  private final long startNanos = System.nanoTime();
  private final TaskWait calls;
  private final TaskRow task;
  private final SilenceReport silence;
  private TaskOutput known;
  private Optional<String> transfer = Optional.empty();

  /** Whether the machine seemed away when its output was requested. */
  private boolean wasAway;

  /** The reason why the output cannot be transferred, if any. */
  private Obstacle obstacle = Obstacle.UNKNOWN;

  /** Asks the machine for the output of a task that has ended, if that is needed. */
  RunOutput(Globals globals, TaskWait calls, TaskRow task) {
    this.silence = new SilenceReport(globals, () -> {});
    this.calls = calls;
    this.task = task;
    known = output(task.id());
    for (int looks = 0; lacksResult() && looks < RESULT_LOOKS_MAX; looks++) {
      calls.sleep(PAUSE_MILLIS);
      known = output(task.id());
    }
    if (!known.stored() && known.text().startsWith(OneLine.CUT)) {
      ask(globals.isYes());
    }
  }

  private boolean lacksResult() {
    return exitCode().isPresent() && known.text().isEmpty();
  }

  private void ask(boolean paid) {
    Row fetch =
        new Row()
            .with("action", TransferKind.OUTPUT.action().text())
            .with("on", known.node().orElse(""))
            .with(
                "params",
                new Row()
                    .with(Transfer.TASK, task.id())
                    .withNonEmpty(Transfer.PAID, paid ? "true" : ""));
    TransferRoute way = calls.ask("file.check", fetch).as(FileCheck.class).machines().get(0).way();
    wasAway = way == TransferRoute.AWAY;
    if (way == TransferRoute.NARROW) {
      obstacle = Obstacle.NARROW;
    } else {
      transfer = calls.ask("task.add", fetch.with("unchecked", true)).as(TaskAdded.class).id();
    }
  }

  private TaskOutput output(String id) {
    return calls.ask("task.output", Map.of("id", id)).as(TaskOutput.class);
  }

  private Optional<Integer> exitCode() {
    return task.status() == ReportedStatus.DONE
        ? Optional.of(0)
        : ScriptEnd.exitCode(task.reason()).map(Integer::valueOf);
  }

  /** Whether {@link #result} would not have to wait. */
  boolean isReady() {
    return transfer.map(this::output).filter(this::moves).isEmpty();
  }

  private boolean moves(TaskOutput fetched) {
    Optional<Obstacle> waits = fetched.transfer().flatMap(TransferRow::waits);
    boolean isAway = waits.equals(Optional.of(Obstacle.AWAY));
    boolean mayReturn = isAway && System.nanoTime() - startNanos < RETURN_NANOS_MAX;
    boolean moves = fetched.isOpenTransfer() && (waits.isEmpty() || mayReturn);
    // Report no change for a machine that seemed offline at first: its return was already
    // announced.
    if (!wasAway && (moves || fetched.stored())) {
      silence.update(known.node().orElse(""), !isAway);
    }
    return moves;
  }

  /** Waits for the transfer while it can make progress, and cancels it otherwise. */
  private void await(String id) {
    TaskOutput fetched = output(id);
    while (moves(fetched)) {
      calls.sleep(PAUSE_MILLIS);
      fetched = output(id);
    }
    obstacle = fetched.transfer().flatMap(TransferRow::waits).orElse(Obstacle.UNKNOWN);
    if (fetched.stored() && !TransferTexts.isNotKept(fetched.text())) {
      known = fetched;
    } else if (fetched.isOpenTransfer()) {
      AnswerFields unused =
          calls.ask("task.cancel", Map.of("id", id, "reason", "nobody waits for it"));
    }
  }

  RunOutcome result() {
    transfer.ifPresent(this::await);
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
    if (known.stored()) {
      return CommandOutput.read(known.text());
    }
    return lacksResult() ? CommandOutput.plain("", false) : CommandOrder.ofResult(known.text());
  }

  private String whyNoExitCode() {
    return FailureText.read(task.reason()).is(FailureText.Kind.UNSUPPORTED)
        ? "it does not accept commands, or has an earlier release; on that machine, run:"
            + " sudo echofield config accept scripts"
        : task.why();
  }

  private String whyIncomplete() {
    String fetch = "echofield task output " + Lists.shortId(task.id());
    return known.stored()
        ? "it exceeds 1 MB, so the middle was omitted; write it to a file, and use echofield"
            + " file get"
        : switch (obstacle) {
          case NARROW ->
              "a radio, folder or USB drive carries only its end; over a broker or HTTP link: "
                  + fetch;
          case METERED -> "the link is metered; to fetch it anyway: " + fetch + " --yes";
          default -> "the machine has not sent it; try: " + fetch;
        };
  }
}
