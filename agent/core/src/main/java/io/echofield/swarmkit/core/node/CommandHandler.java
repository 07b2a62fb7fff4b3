package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.SettingsTasks;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.context.ResourceLimits;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.peer.PeerTracker;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Executes the commands that operators and programs send to this node, or refuses them with a
 * reason.
 */
final class CommandHandler {
  private final NodeContext node;
  private final LedgerWriter writer;
  private final PeerTracker peers;
  private final HealthReporter reporter;
  private final Consumer<Author> reportListener;
  private final Function<Author, String> names;
  private final Consumer<Command.Shutdown> shutdownHandler;

  CommandHandler(
      NodeContext node,
      LedgerWriter writer,
      PeerTracker peers,
      HealthReporter reporter,
      Consumer<Author> reportListener,
      Function<Author, String> names,
      Consumer<Command.Shutdown> shutdownHandler) {
    this.node = node;
    this.writer = writer;
    this.peers = peers;
    this.reporter = reporter;
    this.reportListener = reportListener;
    this.names = names;
    this.shutdownHandler = shutdownHandler;
  }

  Reply.Result execute(Command command) {
    return switch (command) {
      case Command.AddTask add -> addTask(add);
      case Command.AddTasks add -> addTasks(add);
      case Command.CheckTask check -> checkTask(check);
      case Command.CancelTask cancel -> cancelTask(cancel);
      case Command.RetryTask retry -> retryTask(retry);
      case Command.ReopenTask reopen -> reopenTask(reopen);
      case Command.ApproveTask approve -> approveTask(approve);
      case Command.RecordTask task -> recordTask(task);
      case Command.StartRun start -> startRun(start);
      case Command.PublishRun run -> publishRun(run);
      case Command.RecordRun run -> recordRun(run);
      case Command.AddNote note -> addNote(note);
      case Command.AddFloor floor -> addFloor(floor);
      case Command.EndTransfers ends -> endTransfers(ends);
      case Command.ImportEntries entries -> importEntries(entries);
      case Command.ImportBundle bundle -> importBundle(bundle);
      case Command.ImportReport report -> importReport(report);
      case Command.ForgetPeer forget -> forgetPeer(forget);
      case Command.CheckNow _ -> {
        reporter.checkSoon(node.now);
        yield new Reply.Accepted(Optional.empty());
      }
      case Command.Shutdown shutdown -> {
        shutdownHandler.accept(shutdown);
        yield new Reply.Accepted(Optional.empty());
      }
    };
  }

  private Reply.Result addTask(Command.AddTask add) {
    return validateAndWrite(add, () -> Optional.of(writer.addTask(add)));
  }

  private Reply.Result addTasks(Command.AddTasks add) {
    Optional<TaskView> list = node.ledger.task(add.listingTask());
    if (list.isEmpty()) {
      return taskNotFound(add.listingTask());
    }
    for (Command.AddTask task : add.tasks()) {
      if (checkTask(new Command.CheckTask(task)) instanceof Reply.Refused refused) {
        return refused;
      }
    }
    return write(
        Optional.of(ReserveShare.ORDERS),
        () -> {
          List<TaskKey> keys = new ArrayList<>();
          add.tasks().forEach(task -> keys.add(writer.addTask(task).key()));
          writer.writeOwn(add.listingTask().bytes(), new Body.Note(add.note().apply(keys)));
          return Optional.of(list.get().id());
        });
  }

  private Reply.Result checkTask(Command.CheckTask check) {
    return validateAndWrite(
        check.task(),
        () -> {
          writer.checkTask(check.task());
          return Optional.empty();
        });
  }

  private Reply.Result validateAndWrite(Command.AddTask add, Supplier<Optional<TaskId>> entries) {
    FullDiskPolicy policy = writer.fullDisk();
    Optional<ReserveShare> share =
        policy.shareOf(node.self, add.action(), add.target(), add.spec().parameters());
    Optional<Reply.Refused> refusal =
        validate(add)
            .or(() ->
                share.isPresent() && policy.isSelecting()
                    ? Optional.empty()
                    : checkResourceLimits());
    return policy.hasRoom(share) && refusal.isPresent() ? refusal.get() : write(share, entries);
  }

  /** Returns a refusal for new tasks if the heap or the disk is at its limit. */
  private Optional<Reply.Refused> checkResourceLimits() {
    return node.limits.full().map(this::refusal);
  }

  private Reply.Refused refusal(Usage usage) {
    String prefix = "this node refuses new tasks: ";
    String detail = " (" + usage.detail() + ")";
    return switch (usage.resource()) {
      case HEAP ->
          new Reply.Refused(
              Reply.Refused.Kind.HEAP_FULL,
              prefix
                  + "its heap is full"
                  + detail
                  + ResourceLimits.tasksWorthCancelling(node.ledger)
                      .map(tasks ->
                          "; cancelling some of its " + tasks + " waiting tasks frees memory")
                      .orElse(""));
      case DISK ->
          new Reply.Refused(
              Reply.Refused.Kind.STORE_FULL, prefix + "its ledger fills the disk" + detail);
    };
  }

  /** Returns why a task should not be written, although the ledger would accept it. */
  private static Optional<Reply.Refused> validate(Command.AddTask add) {
    if (add.target().isPresent() && !add.labels().isEmpty()) {
      return Optional.of(
          new Reply.Refused(
              Reply.Refused.Kind.INVALID, "a task cannot have both a node and labels"));
    } else if (add.exclusive() && add.spec().attemptsMax() > 1) {
      return Optional.of(
          new Reply.Refused(
              Reply.Refused.Kind.INVALID,
              "an exclusive task has only one attempt; an operator decides whether to retry it"));
    } else if (add.exclusive() && add.target().isEmpty() && !add.risked()) {
      return Optional.of(
          new Reply.Refused(
              Reply.Refused.Kind.DENIED,
              "two nodes may both run an exclusive any-node task during a partition; choose a node"
                  + " with --on NODE, or accept the risk with --yes"));
    }
    return Optional.empty();
  }

  private Reply.Result cancelTask(Command.CancelTask cancel) {
    return writePrivilegedStep(
        cancel.task(),
        "cancel",
        task -> TaskSteps.cancel(task, cancel.reason()),
        task ->
            "the task is already "
                + task.status().word()
                + (Cancelling.isInProgress(task, node.roster, node.now.wallMillis())
                    ? ", but may still run; see echofield why task"
                    : ""));
  }

  private Reply.Result retryTask(Command.RetryTask retry) {
    return writeRerun(retry.task(), "retry", TaskSteps::retry, this::explainNoRetry);
  }

  private String explainNoRetry(TaskView task) {
    return switch (task.status()) {
      case OPEN, CLAIMED, RUNNING ->
          "the task is " + task.status().word() + "; only a failed task can be retried";
      case FAILED ->
          task.isSettled()
              ? "the task was started " + task.attempts() + " times, which is the limit"
              : Texts.format(
                  "the task is retried automatically: %d of %d attempts are used",
                  task.attempts(), task.spec().attemptsMax());
      case DONE, CANCELLED ->
          "the task is " + task.status().word() + "; to run it again: echofield task reopen";
    };
  }

  private Reply.Result reopenTask(Command.ReopenTask reopen) {
    if (node.ledger
        .task(reopen.task())
        .filter(t -> SettingsTasks.isSettingsTask(t.body()))
        .isPresent()) {
      return new Reply.Refused(
          Reply.Refused.Kind.NOT_LEGAL,
          "this task only carries shared settings; to change them: echofield config share");
    }
    return writeRerun(
        reopen.task(),
        "reopen",
        TaskSteps::reopen,
        task ->
            task.isSettled()
                ? "the task was reopened " + task.gen() + " times, which is the limit"
                : "the task is "
                    + task.status().word()
                    + "; only a task that is done, cancelled or permanently failed can be reopened");
  }

  /** Writes a step that runs an ended task again, unless no node would start it any more. */
  private Reply.Result writeRerun(
      TaskKey key,
      String verb,
      Function<TaskView, Optional<? extends Body>> step,
      Function<TaskView, String> explanation) {
    return writePrivilegedStep(
        key,
        verb,
        task -> isTooLateToRerun(task) ? Optional.empty() : step.apply(task),
        task ->
            isTooLateToRerun(task)
                ? "the task has expired, so no node would start it; add it again"
                : explanation.apply(task));
  }

  private boolean isTooLateToRerun(TaskView task) {
    // Only the creator's clock decides about the expiry.
    return task.isSettled()
        && task.creator().equals(node.self)
        && task.spec().isExpired(node.now.wallMillis());
  }

  private Reply.Result approveTask(Command.ApproveTask approve) {
    Optional<TaskView> peerTask =
        node.ledger
            .task(approve.task())
            .filter(task ->
                !node.ledger.mayManage(node.self, task) && !task.isSettled() && !task.approved())
            .filter(task -> task.target().filter(target -> !target.equals(node.self)).isEmpty());
    if (peerTask.isPresent() && writer.runner().approveLocally(peerTask.get())) {
      return new Reply.Accepted(Optional.of(peerTask.get().id()));
    }
    return writePrivilegedStep(
        approve.task(),
        "approve",
        TaskSteps::approve,
        task ->
            task.isSettled()
                ? "the task is already " + task.status().word()
                : "the task is already approved; to see what it waits for: echofield why task");
  }

  private Reply.Result recordTask(Command.RecordTask command) {
    return write(
        writer
            .fullDisk()
            .shareOf(node.self, command.action(), Optional.empty(), command.parameters()),
        () -> Optional.of(writer.recordTask(command)));
  }

  private Reply.Result startRun(Command.StartRun start) {
    return writer.runner().startWithoutTask(start)
        ? new Reply.Accepted(Optional.empty())
        : new Reply.Refused(Reply.Refused.Kind.NOT_LEGAL, start.action() + " cannot start now");
  }

  private Reply.Result publishRun(Command.PublishRun show) {
    return write(() -> writer.runner().runningActions().ensureTask(show, writer));
  }

  private Reply.Result recordRun(Command.RecordRun run) {
    return write(() -> Optional.of(writer.recordRun(run)));
  }

  private Reply.Result addNote(Command.AddNote note) {
    Optional<TaskView> task = node.ledger.task(note.task());
    String text = Utf8.clip(note.text(), Body.TEXT_BYTES_MAX);
    return task.isEmpty() ? taskNotFound(note.task()) : writeTo(task.get(), new Body.Note(text));
  }

  private Reply.Result addFloor(Command.AddFloor floor) {
    return write(() -> {
      floor
          .notes()
          .forEach(note -> writer.writeOwn(note.key().bytes(), new Body.Note(note.text())));
      return Optional.empty();
    });
  }

  private Reply.Result endTransfers(Command.EndTransfers command) {
    return write(
        Optional.of(ReserveShare.ORDERS),
        () -> {
          for (Command.EndTransfers.End end : command.ends()) {
            if (node.ledger.task(end.task()).filter(task -> isEndedBy(task, end)).isPresent()) {
              writer.writeEnd(end.task(), end.gen(), end.term(), end.done(), end.text());
            }
          }
          return Optional.empty();
        });
  }

  /**
   * Whether a result applies to the running attempt of a transfer to this node. A stored file
   * completes the task even if it has been cancelled since.
   */
  private boolean isEndedBy(TaskView task, Command.EndTransfers.End end) {
    return TransferKind.of(task).isPresent()
        && task.target().equals(Optional.of(node.self))
        && task.phase() == Phase.RUNNING
        && (end.done() || task.status() == TaskStatus.RUNNING)
        && task.gen() == end.gen()
        && task.term() == end.term();
  }

  private Reply.Result writeTo(TaskView task, Body body) {
    return write(
        writer.fullDisk().shareOf(task, node.self, body),
        () -> {
          writer.writeOwn(task.id().bytes(), body);
          return Optional.of(task.id());
        });
  }

  private Reply.Result write(Supplier<Optional<TaskId>> entries) {
    return write(Optional.empty(), entries);
  }

  /** Writes entries; on a full disk only if they have a share of the reserve. */
  private Reply.Result write(Optional<ReserveShare> share, Supplier<Optional<TaskId>> entries) {
    if (!writer.fullDisk().hasRoom(share)) {
      return readOnlyRefusal();
    }
    try {
      return new Reply.Accepted(entries.get());
    } catch (IllegalArgumentException e) {
      return new Reply.Refused(Reply.Refused.Kind.INVALID, e.getMessage());
    }
  }

  private static Reply.Refused taskNotFound(TaskKey key) {
    return new Reply.Refused(Reply.Refused.Kind.NOT_FOUND, "no task " + key + " in this ledger");
  }

  /**
   * Writes a step that only the task's creator or an operator may write.
   *
   * @param step returns the step; empty if it is not possible now
   * @param explanation explains why the step is not possible
   */
  private Reply.Result writePrivilegedStep(
      TaskKey key,
      String verb,
      Function<TaskView, Optional<? extends Body>> step,
      Function<TaskView, String> explanation) {
    Optional<TaskView> found = node.ledger.task(key);
    if (found.isEmpty()) {
      return taskNotFound(key);
    }
    TaskView task = found.get();
    if (!node.ledger.mayManage(node.self, task)) {
      String creatorName = names.apply(task.creator());
      return new Reply.Refused(
          Reply.Refused.Kind.DENIED,
          "only its creator "
              + creatorName
              + " or an operator may "
              + verb
              + " this task; run the command there");
    }
    Optional<? extends Body> body = step.apply(task);
    if (body.isEmpty()) {
      return new Reply.Refused(Reply.Refused.Kind.NOT_LEGAL, explanation.apply(task));
    }
    return writeTo(task, body.get());
  }

  private Reply.Result importEntries(Command.ImportEntries entries) {
    return mergeFile(entries.entries(), entries.proofs(), () -> writer.mergeImported(entries));
  }

  private Reply.Result importBundle(Command.ImportBundle carried) {
    return mergeFile(carried.entries(), carried.proofs(), () -> writer.mergeBundle(carried));
  }

  /** Merges the entries and proofs of a file, if the store can take all of them. */
  private Reply.Result mergeFile(List<Entry> entries, List<HeadSig> proofs, Runnable merge) {
    if (!node.storeMode.writable() && containsNew(entries, proofs)) {
      return readOnlyRefusal();
    }
    if (!admits(entries)) {
      return checkResourceLimits().orElseGet(this::readOnlyRefusal);
    }
    merge.run();
    return new Reply.Accepted(Optional.empty());
  }

  private boolean admits(List<Entry> entries) {
    return entries.stream().allMatch(writer.fullDisk()::admits);
  }

  /** Whether any of these entries or signatures is new to the ledger. */
  private boolean containsNew(List<Entry> entries, List<HeadSig> proofs) {
    return !entries.stream().allMatch(node.ledger::knows)
        || proofs.stream().anyMatch(sig -> node.ledger.log(sig.log()).isOlderThan(sig));
  }

  /** Returns the refusal for a command that arrives while the store is read-only. */
  private Reply.Refused readOnlyRefusal() {
    ReadOnly why = node.storeMode.readOnly().orElseThrow();
    return switch (why.cause()) {
      case FULL -> new Reply.Refused(Reply.Refused.Kind.STORE_FULL, why.reason());
      case FAILED -> new Reply.Refused(Reply.Refused.Kind.STORE_FAILED, why.reason());
    };
  }

  private Reply.Result importReport(Command.ImportReport report) {
    if (node.storeMode.readOnly().isPresent()) {
      return readOnlyRefusal();
    }
    Author author = report.station().author();
    Optional<Member> station = node.roster.member(author);
    if (station.isPresent() && !author.equals(node.self)) {
      peers.onCarriedReport(station.get(), report.station());
      reportListener.accept(author);
    }
    return new Reply.Accepted(Optional.empty());
  }

  private Reply.Result forgetPeer(Command.ForgetPeer forgetPeer) {
    if (node.storeMode.readOnly().isPresent()) {
      return readOnlyRefusal();
    }
    return peers.forget(forgetPeer.peer())
        ? new Reply.Accepted(Optional.empty())
        : new Reply.Refused(
            Reply.Refused.Kind.NOT_FOUND,
            "no other node with key " + forgetPeer.peer() + " is known here");
  }
}
