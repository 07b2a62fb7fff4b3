package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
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
final class CommandHandler implements Command.Visitor {
  private final NodeContext node;
  private final LedgerWriter writer;
  private final PeerTracker peers;
  private final HealthReporter reporter;
  private final Function<Author, String> names;
  private final Consumer<Command.Goodbye> leave;

  CommandHandler(
      NodeContext node,
      LedgerWriter writer,
      PeerTracker peers,
      HealthReporter reporter,
      Function<Author, String> names,
      Consumer<Command.Goodbye> leave) {
    this.node = node;
    this.writer = writer;
    this.peers = peers;
    this.reporter = reporter;
    this.names = names;
    this.leave = leave;
  }

  @Override
  public Reply.Result addTask(Command.AddTask add) {
    return fit(add, () -> Optional.of(writer.addTask(add)));
  }

  @Override
  public Reply.Result addTasks(Command.AddTasks add) {
    Optional<TaskView> list = node.ledger.task(add.listedOn());
    if (list.isEmpty()) {
      return unknown(add.listedOn());
    }
    for (Command.AddTask task : add.tasks()) {
      if (checkTask(new Command.CheckTask(task)) instanceof Reply.Refused refused) {
        return refused;
      }
    }
    return write(
        () -> {
          List<TaskKey> keys = new ArrayList<>();
          add.tasks().forEach(task -> keys.add(writer.addTask(task).key()));
          writer.writeOwn(add.listedOn().bytes(), new Body.Note(add.note().apply(keys)));
          return Optional.of(list.get().id());
        });
  }

  @Override
  public Reply.Result checkTask(Command.CheckTask check) {
    return fit(
        check.task(),
        () -> {
          writer.checkTask(check.task());
          return Optional.empty();
        });
  }

  private Reply.Result fit(Command.AddTask add, Supplier<Optional<TaskId>> entries) {
    Optional<Reply.Refused> refusal = unfit(add).or(this::atLimit);
    return node.mode.writable() && refusal.isPresent() ? refusal.get() : write(entries);
  }

  /** Returns a refusal for new tasks if the heap or the disk is at its limit. */
  private Optional<Reply.Refused> atLimit() {
    return node.limits.full().map(this::refusal);
  }

  private Reply.Refused refusal(Usage usage) {
    String refuses = "this node refuses new tasks: ";
    String detail = " (" + usage.detail() + ")";
    return switch (usage.resource()) {
      case HEAP ->
          new Reply.Refused(
              Reply.Refused.Kind.HEAP_FULL,
              refuses
                  + "its heap is full"
                  + detail
                  + ResourceLimits.tasksWorthCancelling(node.ledger)
                      .map(
                          tasks ->
                              "; cancelling some of its " + tasks + " waiting tasks makes room")
                      .orElse(""));
      case DISK ->
          new Reply.Refused(
              Reply.Refused.Kind.STORE_FULL, refuses + "its ledger fills the disk" + detail);
    };
  }

  /** Returns why a task should not be written, although the ledger would accept it. */
  private static Optional<Reply.Refused> unfit(Command.AddTask add) {
    if (add.target().isPresent() && !add.labels().isEmpty()) {
      return Optional.of(
          new Reply.Refused(
              Reply.Refused.Kind.INVALID, "a task cannot have both a node and labels"));
    } else if (add.exclusive() && add.spec().attemptsMax() > 1) {
      return Optional.of(
          new Reply.Refused(
              Reply.Refused.Kind.INVALID,
              "an exclusive task has only one attempt; an operator decides what happens after it"));
    } else if (add.exclusive() && add.target().isEmpty() && !add.risked()) {
      return Optional.of(
          new Reply.Refused(
              Reply.Refused.Kind.DENIED,
              "two nodes may both run an exclusive any-node task during a partition; choose a node"
                  + " with --on NODE, or accept the risk with --yes"));
    }
    return Optional.empty();
  }

  @Override
  public Reply.Result cancelTask(Command.CancelTask cancel) {
    return govern(
        cancel.task(),
        "cancel",
        task -> TaskSteps.cancel(task, cancel.reason()),
        task ->
            "the task is already "
                + task.status().word()
                + (Cancelling.is(task, node.roster, node.now.wallMillis())
                    ? ", but may still run; see echofield why task"
                    : ""));
  }

  @Override
  public Reply.Result retryTask(Command.RetryTask retry) {
    return govern(retry.task(), "retry", TaskSteps::retry, this::noRetry);
  }

  private String noRetry(TaskView task) {
    return switch (task.status()) {
      case OPEN, CLAIMED, RUNNING ->
          "the task is " + task.status().word() + "; only a failed task can be retried";
      case FAILED ->
          task.settled()
              ? "the task was started " + task.attempts() + " times, which is the limit"
              : Texts.format(
                  "the task is retried automatically: %d of %d attempts are used",
                  task.attempts(), task.spec().attemptsMax());
      case DONE, CANCELLED ->
          "the task is " + task.status().word() + "; to run it again: echofield task reopen";
    };
  }

  @Override
  public Reply.Result reopenTask(Command.ReopenTask reopen) {
    if (node.ledger.task(reopen.task()).filter(t -> SettingsTasks.has(t.body())).isPresent()) {
      return new Reply.Refused(
          Reply.Refused.Kind.NOT_LEGAL,
          "this task only carries shared settings; to change them: echofield config share");
    }
    return govern(
        reopen.task(),
        "reopen",
        TaskSteps::reopen,
        task ->
            task.settled()
                ? "the task was reopened " + task.gen() + " times, which is the limit"
                : "the task is "
                    + task.status().word()
                    + "; only a task that is done, cancelled or finally failed can be reopened");
  }

  @Override
  public Reply.Result approveTask(Command.ApproveTask approve) {
    Optional<TaskView> others =
        node.ledger
            .task(approve.task())
            .filter(
                task ->
                    !node.ledger.governs(node.self, task) && !task.settled() && !task.approved())
            .filter(task -> task.target().filter(target -> !target.equals(node.self)).isEmpty());
    if (others.isPresent() && writer.runner().approveHere(others.get())) {
      return new Reply.Accepted(Optional.of(others.get().id()));
    }
    return govern(
        approve.task(),
        "approve",
        TaskSteps::approve,
        task ->
            task.settled()
                ? "the task is already " + task.status().word()
                : "the task is already approved; to see what it waits for: echofield why task");
  }

  @Override
  public Reply.Result recordTask(Command.RecordTask fact) {
    return write(() -> Optional.of(writer.recordTask(fact)));
  }

  @Override
  public Reply.Result startRun(Command.StartRun start) {
    return writer.runner().startOwn(start)
        ? new Reply.Accepted(Optional.empty())
        : new Reply.Refused(Reply.Refused.Kind.NOT_LEGAL, start.action() + " cannot start now");
  }

  @Override
  public Reply.Result showRun(Command.ShowRun show) {
    return write(() -> writer.runner().running().show(show, writer));
  }

  @Override
  public Reply.Result recordRun(Command.RecordRun run) {
    return write(() -> Optional.of(writer.recordRun(run)));
  }

  @Override
  public Reply.Result addNote(Command.AddNote note) {
    Optional<TaskView> task = node.ledger.task(note.task());
    String text = Utf8.clip(note.text(), Body.TEXT_BYTES_MAX);
    return task.isEmpty() ? unknown(note.task()) : writeTo(task.get(), new Body.Note(text));
  }

  @Override
  public Reply.Result addFloor(Command.AddFloor floor) {
    return write(
        () -> {
          floor
              .notes()
              .forEach(note -> writer.writeOwn(note.key().bytes(), new Body.Note(note.text())));
          return Optional.empty();
        });
  }

  @Override
  public Reply.Result endTransfers(Command.EndTransfers command) {
    return write(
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
        () -> {
          writer.writeOwn(task.id().bytes(), body);
          return Optional.of(task.id());
        });
  }

  private Reply.Result write(Supplier<Optional<TaskId>> entries) {
    if (!node.mode.writable()) {
      return refused();
    }
    try {
      return new Reply.Accepted(entries.get());
    } catch (IllegalArgumentException e) {
      return new Reply.Refused(Reply.Refused.Kind.INVALID, e.getMessage());
    }
  }

  private static Reply.Refused unknown(TaskKey key) {
    return new Reply.Refused(Reply.Refused.Kind.NOT_FOUND, "no task " + key + " in this ledger");
  }

  /**
   * Writes a step that only the task's creator or an operator may write.
   *
   * @param step returns the step; empty if it is not possible now
   * @param why explains why the step is not possible
   */
  private Reply.Result govern(
      TaskKey key,
      String verb,
      Function<TaskView, Optional<? extends Body>> step,
      Function<TaskView, String> why) {
    Optional<TaskView> found = node.ledger.task(key);
    if (found.isEmpty()) {
      return unknown(key);
    }
    TaskView task = found.get();
    if (!node.ledger.governs(node.self, task)) {
      String who = names.apply(task.creator());
      return new Reply.Refused(
          Reply.Refused.Kind.DENIED,
          "only its creator "
              + who
              + " or an operator may "
              + verb
              + " this task; run the command there");
    }
    Optional<? extends Body> body = step.apply(task);
    if (body.isEmpty()) {
      return new Reply.Refused(Reply.Refused.Kind.NOT_LEGAL, why.apply(task));
    }
    return writeTo(task, body.get());
  }

  @Override
  public Reply.Result importEntries(Command.ImportEntries entries) {
    return take(entries.entries(), entries.proofs(), () -> writer.takeImported(entries));
  }

  @Override
  public Reply.Result takeCarried(Command.TakeCarried carried) {
    return take(carried.entries(), carried.proofs(), () -> writer.takeCarried(carried));
  }

  /** Merges the entries and proofs of a file, if the store can take all of them. */
  private Reply.Result take(List<Entry> entries, List<HeadSig> proofs, Runnable merge) {
    if (!node.mode.writable() && brings(entries, proofs)) {
      return refused();
    }
    if (!admits(entries)) {
      return atLimit().orElseThrow();
    }
    merge.run();
    return new Reply.Accepted(Optional.empty());
  }

  private boolean admits(List<Entry> entries) {
    return entries.stream().allMatch(entry -> node.limits.admits(entry, node.ledger));
  }

  /** Whether any of these entries or signatures is new to the ledger. */
  private boolean brings(List<Entry> entries, List<HeadSig> proofs) {
    return !entries.stream().allMatch(node.ledger::knows)
        || proofs.stream().anyMatch(sig -> node.ledger.log(sig.log()).surpassedBy(sig));
  }

  /** Returns the refusal for a command that arrives while the store is read-only. */
  private Reply.Refused refused() {
    ReadOnly why = node.mode.readOnly().orElseThrow();
    return switch (why.cause()) {
      case FULL -> new Reply.Refused(Reply.Refused.Kind.STORE_FULL, why.reason());
      case FAILED -> new Reply.Refused(Reply.Refused.Kind.STORE_FAILED, why.reason());
    };
  }

  @Override
  public Reply.Result forgetPeer(Command.ForgetPeer forgetPeer) {
    if (!node.mode.writable()) {
      return refused();
    }
    return peers.forget(forgetPeer.peer())
        ? new Reply.Accepted(Optional.empty())
        : new Reply.Refused(
            Reply.Refused.Kind.NOT_FOUND,
            "no other node with key " + forgetPeer.peer() + " is known here");
  }

  @Override
  public Reply.Result checkNow(Command.CheckNow checkNow) {
    reporter.checkSoon(node.now);
    return new Reply.Accepted(Optional.empty());
  }

  @Override
  public Reply.Result goodbye(Command.Goodbye goodbye) {
    leave.accept(goodbye);
    return new Reply.Accepted(Optional.empty());
  }
}
