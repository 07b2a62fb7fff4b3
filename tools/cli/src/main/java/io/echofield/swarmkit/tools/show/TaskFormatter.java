package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.task.EntryRow;
import io.echofield.swarmkit.api.task.Remark;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.api.task.TaskChanged;
import io.echofield.swarmkit.api.task.TaskCode;
import io.echofield.swarmkit.api.task.TaskHistory;
import io.echofield.swarmkit.api.task.TaskList;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.api.task.TaskShow.Execution;
import io.echofield.swarmkit.api.task.TaskWhy;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats tasks. */
public final class TaskFormatter {
  private static final String NODE_LABEL = "node=";

  private static final int ATTEMPTS_SHOWN = 5;

  /** Width of the first parameter in a list. If rows would not fit, the narrow width applies. */
  private static final int PARAMETER_COLUMNS = 40;

  private static final int PARAMETER_COLUMNS_NARROW = 16;

  /** Parameters that identify a task best, and are shown in preference to its first one. */
  private static final List<String> SUBJECT_PARAMETERS = List.of(Transfer.PATH, Transfer.LOG);

  private TaskFormatter() {}

  /** Reports a new task. The line ends with the ID, so that users can copy it. */
  public static List<String> formatAdded(TaskAdded task) {
    return List.of(
        (task.addedBefore().orElse(false) ? "already added " : "added ") + task.id().orElse(""));
  }

  /**
   * Explains that an earlier, unanswered command may already have added the task.
   *
   * @param unansweredAt when an earlier, unanswered run of the command ended; empty if there was
   *     none
   */
  public static List<String> explainRetry(TaskAdded task, String unansweredAt, Instant now) {
    return !unansweredAt.isEmpty() && task.addedBefore().orElse(false)
        ? List.of(
            "The command that got no answer at " + TimeText.clock(unansweredAt, now) + " added it.",
            "To add another one, run the command again.")
        : List.of();
  }

  /** Reports a changed task. The line ends with the ID. */
  public static List<String> formatChanged(String what, TaskChanged task, String typed) {
    String id = task.id().isEmpty() ? typed : task.id();
    if (task.group()
        .filter(group -> group.tasks() == 0 && group.continued().orElse(false))
        .isPresent()) {
      return List.of("continued " + id);
    }
    String tasks = task.group().map(group -> Plural.of(group.tasks(), "task") + " of ").orElse("");
    return List.of(what + " " + tasks + id);
  }

  /** Lists tasks, and how to see more. */
  public static List<String> list(TaskList list, Colours colours, Instant now) {
    List<TaskRow> tasks = list.tasks();
    if (tasks.isEmpty()) {
      return List.of("no tasks; add one: echofield task add notify --param text=hello");
    }
    List<String> lines = rows(tasks, PARAMETER_COLUMNS, colours, now);
    if (lines.size() > tasks.size() + 1) {
      lines = rows(tasks, PARAMETER_COLUMNS_NARROW, colours, now);
    }
    return new Lines().addAll(lines).addAll(nextPageHint(list.next())).toList();
  }

  /** Returns a hint on how to see the rest, if a list has a next page. */
  private static List<String> nextPageHint(Optional<?> next) {
    return next.stream()
        .map(cursor -> "more: repeat the command with --after " + cursor + "; all: -o jsonl")
        .toList();
  }

  private static List<String> rows(List<TaskRow> tasks, int columns, Colours colours, Instant now) {
    Table table = new Table(colours, "ID", "~ACTION", "STATUS", "~NODE", "~FROM", ">AGE", "REMARK");
    for (TaskRow task : tasks) {
      table.row(
          Lists.shortId(task.id()),
          (task.action() + "  " + parameter(task, columns)).strip(),
          status(task),
          displayNode(task),
          task.creator(),
          age(task, now),
          remark(task));
    }
    return table.lines();
  }

  /** Returns the parameter that distinguishes tasks with the same action. */
  static String parameter(TaskRow task, int columns) {
    Map<String, String> all = parameters(task);
    return Stream.concat(
            SUBJECT_PARAMETERS.stream().filter(all::containsKey).map(all::get),
            all.values().stream())
        .findFirst()
        .map(value -> Columns.cutAtEnd(Table.printable(value), columns))
        .orElse("");
  }

  /** Returns the parameters to show; none for an internal task, whose summary explains them. */
  private static Map<String, String> parameters(TaskRow task) {
    return task.summary().isPresent() ? Map.of() : task.parameters();
  }

  /** Returns the cell of the column AGE. */
  static String age(TaskRow task, Instant now) {
    return task.isAgeUnknown() ? "-" : TimeText.age(task.created(), now);
  }

  /** Returns the node that holds or ran the task, or else the task's target node. */
  static String displayNode(TaskRow task) {
    return task.holder().orElse(targetNode(task));
  }

  private static String remark(TaskRow task) {
    List<String> remarks = new ArrayList<>();
    if (task.isGroup()) {
      return task.why();
    }
    if (attempts(task) > 1) {
      remarks.add(attempts(task) + " attempts");
    }
    if (task.code().equals(TaskCode.TASK_RETRIES.word()) || task.status() == ReportedStatus.OPEN) {
      remarks.add(TimeText.reformatTimestamps(task.why()));
      return String.join("; ", remarks);
    }
    Stream.of(task.summary(), Optional.of(task.reason()), task.remark(), task.blocked())
        .map(text -> RepairNote.toDisplayText(text.orElse("")))
        .filter(text -> !text.isEmpty())
        .forEach(remarks::add);
    if (isUnverified(task)) {
      remarks.add("not verified, so no node acts on it");
    }
    if (ranTwice(task)) {
      remarks.add("ran on two nodes");
    }
    return String.join("; ", remarks);
  }

  private static int attempts(TaskRow task) {
    return task.attempts().map(TaskRow.Attempts::attempts).orElse(0);
  }

  private static boolean isUnverified(TaskRow task) {
    return task.findings().filter(found -> !found.proven()).isPresent();
  }

  private static boolean ranTwice(TaskRow task) {
    return task.findings().filter(TaskRow.Findings::doubleRun).isPresent();
  }

  /** Shows one task: a sentence first, then the details. */
  public static List<String> show(TaskShow shown, Colours colours, Instant now) {
    if (shown.machines().isPresent()) {
      return GroupFormatter.show(shown, colours, now);
    }
    TaskRow task = shown.row();
    Execution run =
        shown.task().execution().orElseGet(() -> JsonRecords.read(Execution.class, Map.of()));
    String state = colours.bold(task.action()) + " is " + colours.state(status(task));
    String age =
        task.isAgeUnknown()
            ? "by a clock that may be wrong"
            : TimeText.age(task.updated(), now) + " ago";
    String blocked = task.blocked().map(": "::concat).orElse("");
    String unverified = ", not verified as a member, so no node acts on it";
    Lines lines =
        new Lines()
            .addFormatted(state + reason(task))
            .addLabelled("  says      ", task.summary().orElse(""))
            .add("  id        " + task.id())
            .addIf(shown.archived().orElse(false), "  archived  the swarm has forgotten it")
            .add("  for       " + target(task))
            .add("  added by  " + task.creator() + (isUnverified(task) ? unverified : ""))
            .addLabelled("  group     ", shown.task().group().orElse(""))
            .addLabelled("  ", task.holder().map(name -> holder(task, name, run)).orElse(""))
            .add("  created   " + TimeText.exact(task.created()))
            .add("  updated   " + TimeText.exact(task.updated()) + ", " + age)
            .addLabelled("  expires   ", run.expires().map(TimeText::exact).orElse(""))
            .addLabelled("  after     ", run.after().map(id -> id + blocked).orElse(""))
            .addIf(run.exclusive(), "  exclusive: never repeated automatically once started")
            .add("  priority  " + task.priority())
            .add(
                "  attempts  "
                    + attempts(task)
                    + " of "
                    + run.attemptsMax()
                    + doubleRunNote(task, run));
    parameters(task).forEach((name, value) -> lines.add("  " + name + " = " + value));
    return lines.addAll(remarks(shown.task().remarks(), colours)).fit(colours);
  }

  /** Returns the reason as a sentence. */
  private static String reason(TaskRow task) {
    return task.why().isEmpty()
        ? "."
        : ": " + Table.printable(TimeText.reformatTimestamps(task.why()));
  }

  /** Returns the status, or why no node will start an open task. */
  static String status(TaskRow task) {
    ReportedStatus status = task.isWaitingGroup() ? ReportedStatus.WAITING : task.status();
    return status(
            task.blocked().isPresent() ? ReportedStatus.BLOCKED : status,
            task.isCancelling(),
            task.isExpired())
        .word();
  }

  private static ReportedStatus status(
      ReportedStatus baseStatus, boolean isCancelling, boolean isExpired) {
    if (isCancelling) {
      return ReportedStatus.CANCELLING;
    }
    return isExpired ? ReportedStatus.EXPIRED : baseStatus;
  }

  /**
   * Returns the node that the task is for, or {@code any}. A node that was unknown when the task
   * was added is stored as a label.
   */
  private static String targetNode(TaskRow task) {
    List<String> labels = task.labels();
    return labels.size() == 1 && labels.getFirst().startsWith(NODE_LABEL)
        ? labels.getFirst().substring(NODE_LABEL.length())
        : task.target();
  }

  private static String target(TaskRow task) {
    String node = targetNode(task);
    String labels = String.join(" and ", task.labels());
    return node.equals("any") && !labels.isEmpty() ? "any node with " + labels : node;
  }

  /** Names the node that claimed, runs or ran the task. */
  private static String holder(TaskRow task, String name, Execution run) {
    String how =
        switch (task.status()) {
          case DONE -> "done by   ";
          case FAILED -> "tried by  ";
          case CANCELLED -> attempts(task) > 0 ? "run by    " : "held by   ";
          default -> "held by   ";
        };
    return how
        + name
        + run.leaseUntil().map(end -> ", lease until " + TimeText.exact(end)).orElse("");
  }

  private static String doubleRunNote(TaskRow task, Execution run) {
    String nodes = String.join(" and ", run.starters());
    String where = nodes.isEmpty() ? "two nodes" : nodes;
    return ranTwice(task) ? ", ran on " + where : "";
  }

  private static List<String> remarks(List<Remark> remarks, Colours colours) {
    Table table = new Table(colours, "TIME", "AUTHOR", "KIND", "TEXT");
    Lines outputs = new Lines();
    for (Remark remark : remarks) {
      String time = TimeText.exact(remark.time());
      if (isOutput(remark)) {
        outputs.add("", remark.author() + " reported at " + time + ":");
        remark.text().lines().forEach(line -> outputs.add("  " + line));
      } else {
        table.row(time, remark.author(), remark.kind(), remark.plainText());
      }
    }
    return new Lines().addSection(table.linesOr()).addAll(outputs.toList()).toList();
  }

  /** Whether a remark is multi-line script output, which is printed below the table. */
  private static boolean isOutput(Remark remark) {
    return remark.kind().equals("result") && remark.text().contains("\n");
  }

  /** Lists the entries of a task, each as a sentence. */
  public static List<String> history(TaskHistory history, Colours colours) {
    Table table = new Table(colours, "TIME", "WHAT HAPPENED");
    for (EntryRow entry : history.entries()) {
      Remark remark = entry.remark();
      String sentence =
          entry.sentence().orElse(remark.author() + " " + remark.kind() + ": " + remark.text());
      String note = entry.proven() ? "" : " (not verified yet)";
      table.row(TimeText.exact(remark.time()), sentence.replace("\n", " | ") + note);
    }
    return new Lines().addAll(table.lines()).addAll(nextPageHint(history.next())).toList();
  }

  /** Explains a task's state: reason, since when, and next step. */
  public static List<String> why(TaskWhy task, Colours colours, Instant now) {
    Lines lines = new Lines();
    lines.addFormatted(
        "Task " + Lists.shortId(task.id()) + " " + statusSince(task, colours, now) + ".");
    String why = TimeText.reformatTimestamps(task.why());
    if (task.repair().isPresent()) {
      lines.addParagraph(why).addAll(latestAttempts(task.id(), task.repair().get().attempts()));
    } else {
      lines.add(why);
      task.added().ifPresent(lines::add);
    }
    task.now()
        .map(text -> text.endsWith(".") ? text : text + ".")
        .ifPresent(text -> lines.addParagraph("Now: " + TimeText.reformatTimestamps(text)));
    boolean hasNext = !task.next().isEmpty() && !task.nothingToDo();
    return lines.addIf(hasNext, "Next: " + task.next() + ".").fit(colours);
  }

  /** Returns the task's status and how long it has had that status. */
  private static String statusSince(TaskWhy task, Colours colours, Instant now) {
    ReportedStatus status =
        status(
            task.waiting().orElse(false) ? ReportedStatus.WAITING : task.status(),
            task.cancelling().orElse(false),
            task.expired());
    String age = TimeText.age(task.since().orElse(""), now);
    // Omit the time for an expired task: its last change predates the expiry, which the next
    // sentence gives.
    if (age.equals("-") || task.expired()) {
      return "is " + colours.state(status.word());
    }
    String exact = TimeText.exact(task.since().orElse(""));
    return switch (status) {
      case DONE -> "finished " + age + " ago (" + exact + ")";
      case FAILED -> colours.state(status.word()) + " " + age + " ago (" + exact + ")";
      case CANCELLED -> "was cancelled " + age + " ago (" + exact + ")";
      default ->
          "has been " + colours.state(status.word()) + " for " + age + " (since " + exact + ")";
    };
  }

  /** Lists the latest attempts of a task that a rule created. */
  private static List<String> latestAttempts(String id, List<TaskWhy.Attempt> attempts) {
    int first = Math.max(0, attempts.size() - ATTEMPTS_SHOWN);
    String earlier = "  " + Plural.of(first, "earlier attempt") + ": echofield task history ";
    Lines lines = new Lines().addIf(first > 0, earlier + Lists.shortId(id));
    for (TaskWhy.Attempt attempt : attempts.subList(first, attempts.size())) {
      String outcome =
          attempt.result().map(text -> text + "; ").orElse("")
              + RepairNote.toDisplayText(attempt.outcome());
      lines.addIndented(TimeText.exact(attempt.time()) + " " + attempt.action() + ": " + outcome);
    }
    return lines.toList();
  }

  /** Formats an empty page of archived tasks; older pages may follow. */
  public static List<String> formatEmptyArchive(TaskList list) {
    String where = list.next().isPresent() ? "this part of the archive" : "the archive";
    return Stream.concat(
            Stream.of("no matching tasks in " + where), nextPageHint(list.next()).stream())
        .toList();
  }
}
