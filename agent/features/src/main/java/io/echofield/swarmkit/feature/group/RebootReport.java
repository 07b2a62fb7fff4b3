package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Confirms in a reboot task that this machine is back, if the task requests it. A file records the
 * attempt and the boot in which it ran, so a restart of the agent alone reports nothing.
 */
final class RebootReport implements ExecutionHook {
  /** Prefix of the note that confirms a reboot. Released nodes match this text. */
  private static final String CONFIRMATION_PREFIX = "back after the reboot, attempt ";

  private static final int FILE_BYTES_MAX = 256;

  private final FeatureContext context;

  RebootReport(FeatureContext context) {
    this.context = context;
  }

  static boolean isRequested(ActionName action, Map<String, String> parameters) {
    return action.text().equals(Orders.REBOOT) && isRequested(parameters);
  }

  private static boolean isRequested(Map<String, String> parameters) {
    return "true".equals(parameters.get(Orders.CONFIRM));
  }

  /** Returns the note in which the task's machine confirmed its reboot. */
  static Optional<Entry> confirmation(TaskView task) {
    return task.remarks().stream()
        .filter(remark -> task.target().equals(Optional.of(remark.author())))
        .filter(remark -> remark.body().equals(new Body.Note(CONFIRMATION_PREFIX + task.term())))
        .findFirst();
  }

  @Override
  public RemediationHandler handler(Action action, RemediationHandler handler) {
    if (!action.handler().equals(Orders.REBOOT)) {
      return handler;
    }
    return (parameters, dryRun, deadlineNanos) -> {
      if (!dryRun && isRequested(parameters)) {
        savePendingReboot(action.name());
      }
      return handler.run(parameters, dryRun, deadlineNanos);
    };
  }

  private void savePendingReboot(ActionName action) throws RemedyException {
    NodeClient client = context.client();
    client.repeatUntilDone(node -> node.ledger().index().advanceRecent());
    TaskView task =
        client
            .query(node -> runningTask(node, action))
            .orElseThrow(() -> RemedyException.untried("its task was cancelled"));
    try {
      PrivateText.write(file(), task.id().key() + " " + task.term() + " " + ProcessTable.bootId());
    } catch (IOException e) {
      throw new RemedyException("cannot write " + file() + ": " + FileErrors.of(e), e);
    }
  }

  private static Optional<TaskView> runningTask(SwarmNode node, ActionName action) {
    TaskFilter own = TaskFilter.of(action).withStatus(TaskStatus.RUNNING).withNode(node.self());
    return node.ledger().index().page(own, Optional.empty(), 1).stream()
        .flatMap(place -> node.ledger().task(place.task()).stream())
        .findFirst();
  }

  /** Whether a reboot was begun and is not reported yet. */
  boolean isDue() {
    return Files.exists(file());
  }

  /**
   * Writes the confirmation note if the machine has booted since the task ran. Call after the agent
   * starts.
   */
  void report() throws IOException {
    String[] words = PrivateText.read(file(), FILE_BYTES_MAX).strip().split(" ", 3);
    if (words.length == 3 && words[2].equals(ProcessTable.bootId())) {
      return;
    }
    if (words.length == 3 && words[0].matches("[0-9a-f]{16}")) {
      TaskKey key = new TaskKey(Bytes.ofHex(words[0]));
      // If the task's reboot was refused, something else restarted the machine.
      if (context
          .client()
          .query(node -> node.ledger().task(key))
          .filter(task ->
              task.status() != TaskStatus.FAILED
                  || FailureText.read(task.reason()).is(FailureText.Kind.INTERRUPTED))
          .isPresent()) {
        context.client().write(new Command.AddNote(key, CONFIRMATION_PREFIX + words[1]));
      }
    }
    AtomicFile.delete(file());
  }

  private Path file() {
    return context.dataDir().resolve("reboot");
  }
}
