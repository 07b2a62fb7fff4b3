package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.task.ActionList;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskChanged;
import io.echofield.swarmkit.api.task.TaskHistory;
import io.echofield.swarmkit.api.task.TaskList;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.PagedCommand;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.ActionFormatter;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.TaskFormatter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that list, explain and change tasks. */
public final class TaskCommands {
  private TaskCommands() {}

  @Command(
      customSynopsis = {
        "echofield task list [--status STATUS] [--on NODE] [--action ACTION]",
        "                         [--search WORDS] [--all] [--archived]"
      },
      description = "Lists tasks and their states: open ones first, then the newest.",
      footer = {
        "  echofield task list --status open --on van-2",
        "  echofield task list --search pump",
        "  echofield task list -o jsonl > tasks.jsonl"
      })
  public static final class Listing extends PagedCommand {
    @Option(
        names = "--status",
        paramLabel = "STATUS",
        completionCandidates = Statuses.class,
        description = "only open, claimed, running, failed, done or cancelled tasks")
    private String status;

    @Option(
        names = {"--on", "--node"},
        paramLabel = "NODE",
        description = "only tasks for this node, or started by it")
    private String node;

    @Option(names = "--action", paramLabel = "ACTION", description = "only tasks with this action")
    private String action;

    @Option(
        names = "--search",
        paramLabel = "WORDS",
        description = "only tasks with these words in action, node, parameters or ID")
    private String search;

    @Option(
        names = "--all",
        description = "include internal tasks, such as alerts, and each task of a group")
    private boolean all;

    @Option(names = "--archived", description = "list archived tasks instead (only on the base)")
    private boolean archived;

    /**
     * IDs of listed tasks that were not finished. Such a task may change and appear on a later page
     * again.
     */
    private final Set<String> unfinishedIds = new HashSet<>();

    /** Values that a shell completes for {@code --status}. */
    static final class Statuses implements Iterable<String> {
      @Override
      public Iterator<String> iterator() {
        return Stream.of(TaskStatus.values()).map(TaskStatus::word).iterator();
      }
    }

    @Override
    public Integer call() {
      AgentRequest request =
          request("task.list")
              .with("status", status)
              .with("node", node)
              .with("action", action)
              .with("search", search)
              .withIf(archived, "archived", true)
              .withIf(hidesInternal(), "hide_internal", true);
      return printPages(request, "tasks", this::lines);
    }

    /**
     * Whether to hide internal tasks. JSON output, {@code --all} and {@code --action} include them.
     */
    private boolean hidesInternal() {
      return globals.format() == Format.TABLE && !all && action == null;
    }

    @Override
    protected List<?> newRows(List<?> rows) {
      return rows.stream()
          .filter(row ->
              row instanceof Map<?, ?> task && isShown(JsonRecords.read(TaskRow.class, task)))
          .toList();
    }

    /**
     * Whether to list a task. Hides the tasks that have fetched output, because most remote
     * commands add one.
     */
    private boolean isShown(TaskRow task) {
      boolean isFetched =
          task.action().equals(TransferKind.OUTPUT.action().text())
              && task.status() == ReportedStatus.DONE
              && task.parameters().containsKey(Transfer.TASK);
      return isNew(task) && !(hidesInternal() && isFetched);
    }

    private boolean isNew(TaskRow task) {
      boolean isFinished = task.status().isDoneOrCancelled();
      // The tasks of a group may be on several pages.
      return (isFinished && !task.isGroup())
          ? !unfinishedIds.contains(task.id())
          : unfinishedIds.add(task.id());
    }

    private List<String> lines(AnswerFields answer, Colours colours, Instant now) {
      TaskList list = answer.as(TaskList.class);
      boolean filtered = status != null || node != null || action != null || search != null;
      if (archived && list.tasks().isEmpty()) {
        return TaskFormatter.formatEmptyArchive(list);
      }
      return list.tasks().isEmpty() && filtered
          ? List.of("no matching tasks; to see all: echofield task list --all")
          : TaskFormatter.list(list, colours, now);
    }
  }

  @Command(
      customSynopsis = "echofield task actions [NODE] [-o json]",
      description = {
        "Lists the actions that a node can run, each with an example to copy.",
        "The default is this node. Other nodes report theirs in a closed swarm."
      },
      footer = {"  echofield task actions", "  echofield task actions van-2"})
  public static final class Actions extends Subcommand {
    @Parameters(paramLabel = "NODE", arity = "0..1", description = "a node's name")
    private String node;

    @Override
    public Integer call() {
      return request("task.actions")
          .with("node", node)
          .print(
              "actions",
              (doc, colours, now) -> ActionFormatter.lines(doc.as(ActionList.class), colours));
    }
  }

  /** A command about one task. */
  abstract static class SingleTaskCommand extends Subcommand {
    @Parameters(paramLabel = "ID", description = "the task ID, or at least its first 4 digits")
    private String id;

    /** Waits for the end of the task or group, and returns the exit code. */
    final int awaitEnd() {
      try (AgentCalls agent = globals.agent(AgentRequirement.RUNNING)) {
        TaskShow found = taskRequest("task.show").sendChecked(agent).as(TaskShow.class);
        return new TaskWait(globals, agent, found.row().id()).awaitEnd();
      }
    }

    final AgentRequest taskRequest(String call) {
      return request(call).with("id", id);
    }

    /**
     * Changes the task.
     *
     * @param change the verb for {@code --dry-run}, such as {@code cancel}
     * @param resultText text for the result, which precedes the ID
     */
    final int change(AgentRequest request, String change, String resultText) {
      return request
          .withDryRunText(change + " task " + id)
          .print((doc, colours, now) ->
              TaskFormatter.formatChanged(resultText, doc.as(TaskChanged.class), id));
    }
  }

  @Command(
      customSynopsis = "echofield task show ID [--wait] [-o json]",
      description = "Shows everything about one task, or each machine of a group.",
      footer = "  echofield task show 3f2a")
  public static final class Show extends SingleTaskCommand {
    @Option(names = "--wait", description = "wait until it finishes, as task add --wait does")
    private boolean waits;

    @Override
    public Integer call() {
      return waits
          ? awaitEnd()
          : taskRequest("task.show")
              .print(
                  "machines",
                  (doc, colours, now) -> TaskFormatter.show(doc.as(TaskShow.class), colours, now));
    }
  }

  @Command(
      customSynopsis = "echofield task history ID [--limit N] [-o json|jsonl]",
      description = "Lists every entry of one task: author, time and change.",
      footer = "  echofield task history 3f2a")
  public static final class History extends PagedCommand {
    @Parameters(paramLabel = "ID", description = "the task ID, or at least its first 4 digits")
    private String id;

    @Override
    public Integer call() {
      return printPages(
          request("task.history").with("id", id),
          "entries",
          (doc, colours, now) -> TaskFormatter.history(doc.as(TaskHistory.class), colours));
    }

    @Override
    protected Object parseCursor(String typed) {
      try {
        return Long.valueOf(typed);
      } catch (NumberFormatException e) {
        throw new Failure(
            Exit.USAGE, "--after must be the number that an earlier list ended with", "", e);
      }
    }
  }

  @Command(
      customSynopsis = "echofield task cancel ID [--reason TEXT] [--wait]",
      description = {
        "Cancels a task, or all tasks of a group. Completed work is not undone.",
        "A running script gets TERM, and KILL after 5 s; a package installation is finished",
        "first. The task shows as \"cancelling\" until its machine confirms the end."
      },
      footer = "  echofield task cancel 3f2a --reason \"typed twice\"")
  public static final class Cancel extends SingleTaskCommand {
    @Option(names = "--reason", paramLabel = "TEXT", description = "stored in the task's history")
    private String reason;

    @Option(names = "--wait", description = "wait until it has stopped")
    private boolean waits;

    @Override
    public Integer call() {
      AgentRequest request = taskRequest("task.cancel").with("reason", reason);
      if (!waits || globals.isDryRun()) {
        return request
            .withDryRunText("cancel task " + super.id)
            .print((doc, colours, now) -> lines(doc.as(TaskChanged.class)));
      }
      try (AgentCalls agent = globals.agent(AgentRequirement.RUNNING)) {
        String task = request.sendChecked(agent).as(TaskChanged.class).id();
        return print(
            new TaskWait(globals, agent, task).awaitStopped(),
            (doc, colours, now) ->
                List.of(doc.as(TaskShow.class).row().status().word() + " " + task));
      }
    }

    private List<String> lines(TaskChanged answer) {
      boolean isStillRunning = answer.cancelling().orElse(false);
      if (!isStillRunning && answer.group().filter(group -> group.tasks() == 0).isPresent()) {
        // A roll has no open task while its packages travel.
        return List.of("cancelled " + answer.id());
      }
      Optional<Object> unaware = answer.state().map(state -> state.fields().get("unaware"));
      List<String> lines =
          new ArrayList<>(
              TaskFormatter.formatChanged(
                  isStillRunning ? "cancelling" : "cancelled", answer, super.id));
      if (isStillRunning) {
        lines.addAll(Paragraph.lines(answer.why().orElse("")));
        lines.add(
            "To wait until it stops: echofield task show "
                + answer.id().substring(0, 8)
                + " --wait");
      } else if (unaware.isPresent()) {
        HintPrinter.print(
            globals,
            Paragraph.lines(
                unaware.get() + " has not reported a start or received the cancellation yet."));
      }
      return List.copyOf(lines);
    }
  }

  @Command(
      customSynopsis = "echofield task approve ID",
      description = {
        "Approves a task for a node that requires approval.",
        "Such a node has \"remediation: {mode: approve}\" in its configuration. The task's creator and",
        "every operator may approve. \"task list --status open\" lists tasks that wait for approval. A",
        "reopened task needs approval again. For a group, this also approves its later batches."
      },
      footer = "  echofield task approve 3f2a")
  public static final class Approve extends SingleTaskCommand {
    @Override
    public Integer call() {
      return change(taskRequest("task.approve"), "approve", "approved");
    }
  }

  @Command(
      customSynopsis = "echofield task retry ID [--wait]",
      description = {
        "Gives a failed task, or the failed tasks of a group, one more attempt.",
        "A stopped roll then continues, skipping machines that are silent or whose task was"
            + " cancelled."
      },
      footer = "  echofield task retry 3f2a")
  public static final class Retry extends SingleTaskCommand {
    @Option(names = "--wait", description = "wait until it finishes, as task add --wait does")
    private boolean waits;

    @Override
    public Integer call() {
      if (!waits || globals.isDryRun()) {
        return change(taskRequest("task.retry"), "retry", "one more attempt for");
      }
      taskRequest("task.retry").require(AgentRequirement.RUNNING).sendChecked();
      return awaitEnd();
    }
  }

  @Command(
      customSynopsis = "echofield task reopen ID",
      description = {
        "Reopens a task that is done, cancelled or permanently failed.",
        "Its history stays."
      },
      footer = "  echofield task reopen 3f2a")
  public static final class Reopen extends SingleTaskCommand {
    @Override
    public Integer call() {
      return change(taskRequest("task.reopen"), "reopen", "reopened");
    }
  }
}
