package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.feature.transfer.Transfer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Formats tasks. */
public final class TaskFormatter {
  private static final String NODE_LABEL = "node=";

  private static final int ATTEMPTS_SHOWN = 5;

  /** Width of the first parameter in a list. If rows would not fit, the narrow width applies. */
  private static final int PARAMETER_COLUMNS = 40;

  private static final int PARAMETER_COLUMNS_NARROW = 16;

  /** These say more about a task than its first parameter. */
  private static final List<String> SUBJECTS = List.of(Transfer.PATH, Transfer.LOG);

  private TaskFormatter() {}

  /** Reports a new task. The line ends with the ID, so that users can copy it. */
  public static List<String> added(AnswerFields answer) {
    return List.of((answer.flag("added_before") ? "already added " : "added ") + answer.text("id"));
  }

  /** Explains a task that may be there because of an earlier command that got no answer. */
  public static List<String> addedBefore(AnswerFields answer, Instant now) {
    if (!answer.has("unanswered_at")) {
      return List.of();
    } else if (!answer.has("added_before")) {
      return List.of(
          "The agent is older than this command, so the task may be there twice.",
          "Look: echofield task list");
    }
    return answer.flag("added_before")
        ? List.of(
            "The command that got no answer at "
                + TimeText.clock(answer.text("unanswered_at"), now)
                + " added it.",
            "To add another one, type the command once more.")
        : List.of();
  }

  /** Reports a changed task. The line ends with the ID. */
  public static List<String> changed(String what, AnswerFields answer, String typed) {
    String id = answer.has("id") ? answer.text("id") : typed;
    if (answer.flag("continued") && answer.number("tasks") == 0) {
      return List.of("continued " + id);
    }
    return List.of(
        what + " " + (answer.has("tasks") ? answer.counted("tasks", "task") + " of " : "") + id);
  }

  /** Returns whether a row of {@code task.list} is one of the {@link InternalTasks}. */
  public static boolean isInternal(Map<?, ?> task) {
    String action = String.valueOf(task.get("action"));
    return ActionName.isLegal(action)
        && Stream.of(TaskStatus.values())
            .filter(status -> status.word().equals(task.get("status")))
            .anyMatch(status -> InternalTasks.has(new ActionName(action), status));
  }

  /** Lists tasks, and how to see more. */
  public static List<String> list(AnswerFields answer, Colours colours, Instant now) {
    List<AnswerFields> tasks = answer.docs("tasks");
    if (tasks.isEmpty()) {
      return List.of("no tasks; add one: echofield task add notify --param text=hello");
    }
    List<String> lines = new ArrayList<>(rows(tasks, PARAMETER_COLUMNS, colours, now));
    if (lines.size() > tasks.size() + 1) {
      lines = rows(tasks, PARAMETER_COLUMNS_NARROW, colours, now);
    }
    lines.addAll(Lists.more(answer));
    return lines;
  }

  private static List<String> rows(
      List<AnswerFields> tasks, int columns, Colours colours, Instant now) {
    Table table = new Table(colours, "ID", "~ACTION", "STATUS", "~NODE", "~FROM", ">AGE", "REMARK");
    for (AnswerFields task : tasks) {
      table.row(
          Lists.shortId(task.text("id")),
          (task.text("action") + "  " + parameter(task, columns)).strip(),
          status(task),
          where(task),
          task.text("creator"),
          TimeText.age(task.text("created"), now),
          remark(task));
    }
    return table.lines();
  }

  /**
   * Returns the parameter that distinguishes tasks with the same action. Agents of earlier versions
   * do not send it.
   */
  static String parameter(AnswerFields task, int columns) {
    Map<String, Object> all = parameters(task);
    return Stream.concat(
            SUBJECTS.stream().filter(all::containsKey).map(all::get), all.values().stream())
        .findFirst()
        .map(value -> Columns.cutAtEnd(Table.printable(value.toString()), columns))
        .orElse("");
  }

  /** Returns no parameters of an internal task: its summary says what they mean. */
  private static Map<String, Object> parameters(AnswerFields task) {
    return task.has("summary") ? Map.of() : task.doc("parameters").fields();
  }

  /** Returns the text of an entry for people. */
  public static String text(AnswerFields entry) {
    return entry.text(entry.has("plain") ? "plain" : "text");
  }

  /** Returns the node that holds or ran the task; before that, the node that it is for. */
  static String where(AnswerFields task) {
    return task.has("holder") ? task.text("holder") : on(task);
  }

  private static String remark(AnswerFields task) {
    List<String> remarks = new ArrayList<>();
    if (task.has("counts")) {
      return task.text("why");
    }
    if (task.number("attempts") > 1) {
      remarks.add(task.number("attempts") + " attempts");
    }
    // Agents of earlier versions send no code, and their sentence does not say what a task awaits.
    if (task.text("code").equals("task-retries")
        || (task.has("code") && task.text("status").equals("open"))) {
      remarks.add(TimeText.inSentence(task.text("why")));
      return String.join("; ", remarks);
    }
    Stream.of("summary", "reason", "remark", "blocked")
        .map(task::text)
        .map(RepairNote::plain)
        .filter(text -> !text.isEmpty())
        .forEach(remarks::add);
    if (task.has("proven") && !task.flag("proven")) {
      remarks.add("not verified, so no node acts on it");
    }
    if (task.flag("double_run")) {
      remarks.add("ran on two nodes");
    }
    return String.join("; ", remarks);
  }

  /** Shows one task: a sentence first, then the details. */
  public static List<String> show(AnswerFields answer, Colours colours, Instant now) {
    if (GroupFormatter.isGroup(answer)) {
      return GroupFormatter.show(answer, colours, now);
    }
    AnswerFields task = answer.doc("task");
    String state = colours.bold(task.text("action")) + " is " + colours.state(status(task));
    String age = TimeText.age(task.text("updated"), now);
    String blocked = task.has("blocked") ? ": " + task.text("blocked") : "";
    String attempts = task.number("attempts") + " of " + task.number("attempts_max");
    Lines lines =
        new Lines()
            .painted(state + reason(task))
            .labelled("  says      ", task.text("summary"))
            .add("  id        " + task.text("id"))
            .addIf(answer.flag("archived"), "  archived  the swarm has forgotten it")
            .add("  for       " + target(task))
            .add("  added by  " + task.text("creator") + proven(task))
            .addIf(task.has("group"), "  group     " + task.text("group"))
            .addIf(task.has("holder"), holder(task))
            .add("  created   " + TimeText.exact(task.text("created")))
            .add("  updated   " + TimeText.exact(task.text("updated")) + ", " + age + " ago")
            .addIf(task.has("expires"), "  expires   " + TimeText.exact(task.text("expires")))
            .addIf(task.has("after"), "  after     " + task.text("after") + blocked)
            .addIf(task.flag("exclusive"), "  exclusive: never repeated automatically once started")
            .add("  priority  " + task.number("priority"))
            .add("  attempts  " + attempts + doubles(task));
    parameters(task).forEach((name, value) -> lines.add("  " + name + " = " + value));
    return lines.all(remarks(task, colours)).fit(colours);
  }

  /** Returns the reason as a sentence. Agents of earlier versions send a shorter one. */
  private static String reason(AnswerFields task) {
    String why = task.text("why").isEmpty() ? task.text("reason") : task.text("why");
    return why.isEmpty() ? "." : ": " + Table.printable(TimeText.inSentence(why));
  }

  /** Returns the status, or why no node will start an open task. */
  static String status(AnswerFields task) {
    String blocked = task.has("blocked") ? "blocked" : task.text("status");
    return task.flag("cancelling") ? "cancelling" : task.flag("expired") ? "expired" : blocked;
  }

  private static String proven(AnswerFields task) {
    return task.flag("proven") ? "" : ", not verified as a member, so no node acts on it";
  }

  /**
   * Returns the node that the task is for, or {@code any}. A node that was unknown when the task
   * was added is stored as a label.
   */
  static String on(AnswerFields task) {
    List<String> labels = task.texts("labels");
    return labels.size() == 1 && labels.get(0).startsWith(NODE_LABEL)
        ? labels.get(0).substring(NODE_LABEL.length())
        : task.text("target");
  }

  private static String target(AnswerFields task) {
    String on = on(task);
    String labels = String.join(" and ", task.texts("labels"));
    return on.equals("any") && !labels.isEmpty() ? "any node with " + labels : on;
  }

  /** Names the node that claimed, runs or ran the task. */
  private static String holder(AnswerFields task) {
    String until =
        task.has("lease_until") ? ", lease until " + TimeText.exact(task.text("lease_until")) : "";
    String how =
        switch (task.text("status")) {
          case "done" -> "done by   ";
          case "failed" -> "tried by  ";
          case "cancelled" -> task.number("attempts") > 0 ? "run by    " : "held by   ";
          default -> "held by   ";
        };
    return "  " + how + task.text("holder") + until;
  }

  private static String doubles(AnswerFields task) {
    if (!task.flag("double_run")) {
      return "";
    }
    String nodes = String.join(" and ", task.texts("starters"));
    return ", ran on " + (nodes.isEmpty() ? "two nodes" : nodes);
  }

  private static List<String> remarks(AnswerFields task, Colours colours) {
    Table table = new Table(colours, "TIME", "AUTHOR", "KIND", "TEXT");
    Lines outputs = new Lines();
    for (AnswerFields remark : task.docs("remarks")) {
      String time = TimeText.exact(remark.text("time"));
      if (isOutput(remark)) {
        outputs.add("", remark.text("author") + " reported at " + time + ":");
        remark.text("text").lines().forEach(line -> outputs.add("  " + line));
      } else {
        table.row(time, remark.text("author"), remark.text("kind"), text(remark));
      }
    }
    return new Lines()
        .section(table.isEmpty() ? List.of() : table.lines())
        .all(outputs.list())
        .list();
  }

  /** What a script printed keeps its lines, which a table has no room for. */
  private static boolean isOutput(AnswerFields remark) {
    return remark.text("kind").equals("result") && remark.text("text").contains("\n");
  }

  /** Lists the entries of a task, each as a sentence. */
  public static List<String> history(AnswerFields answer, Colours colours) {
    Table table = new Table(colours, "TIME", "WHAT HAPPENED");
    for (AnswerFields entry : answer.docs("entries")) {
      String note = entry.flag("proven") ? "" : " (not verified yet)";
      table.row(TimeText.exact(entry.text("time")), sentence(entry).replace("\n", " | ") + note);
    }
    return new Lines().all(table.lines()).all(Lists.more(answer)).list();
  }

  /** Agents of earlier versions send no sentence. */
  private static String sentence(AnswerFields entry) {
    return entry.has("sentence")
        ? entry.text("sentence")
        : entry.text("author") + " " + entry.text("kind") + ": " + entry.text("text");
  }

  /** Explains a task's state: reason, since when, and next step. */
  public static List<String> why(AnswerFields answer, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Task " + Lists.shortId(answer.text("id")) + " " + statusSince(answer, colours, now) + ".");
    String why = TimeText.inSentence(answer.text("why"));
    lines.addAll(answer.has("rule") ? Paragraph.lines(why) : List.of(Table.printable(why)));
    if (answer.has("added") && !answer.has("rule")) {
      lines.add(Table.printable(answer.text("added")));
    }
    lines.addAll(attempts(answer));
    if (answer.has("now")) {
      lines.addAll(Paragraph.lines("Now: " + TimeText.inSentence(answer.text("now")) + "."));
    }
    // Agents of earlier versions do not say whether there is a next step.
    boolean isOver = !answer.has("code") && answer.text("status").matches("done|cancelled");
    if (!answer.text("next").isEmpty() && !answer.flag("nothing_to_do") && !isOver) {
      lines.add(Table.printable("Next: " + answer.text("next") + "."));
    }
    return Paragraph.fit(lines, colours);
  }

  /** Returns the status and since when. */
  private static String statusSince(AnswerFields answer, Colours colours, Instant now) {
    String status = status(answer);
    String age = TimeText.age(answer.text("since"), now);
    // The last change was before the expiry, and the next sentence gives that time.
    if (age.equals("-") || answer.flag("expired")) {
      return "is " + colours.state(status);
    }
    String exact = TimeText.exact(answer.text("since"));
    return switch (status) {
      case "done" -> "finished " + age + " ago (" + exact + ")";
      case "failed" -> colours.state(status) + " " + age + " ago (" + exact + ")";
      case "cancelled" -> "was cancelled " + age + " ago (" + exact + ")";
      default -> "has been " + colours.state(status) + " for " + age + " (since " + exact + ")";
    };
  }

  /** Lists the latest attempts of a task that a rule created. */
  private static List<String> attempts(AnswerFields answer) {
    List<AnswerFields> attempts = answer.docs("attempts");
    int first = Math.max(0, attempts.size() - ATTEMPTS_SHOWN);
    List<String> lines = new ArrayList<>();
    if (first > 0) {
      String id = Lists.shortId(answer.text("id"));
      lines.add("  " + Plural.of(first, "earlier attempt") + ": echofield task history " + id);
    }
    for (AnswerFields attempt : attempts.subList(first, attempts.size())) {
      lines.addAll(
          Paragraph.below(
              TimeText.exact(attempt.text("time"))
                  + " "
                  + attempt.text("action")
                  + ": "
                  + (attempt.has("result") ? attempt.text("result") + "; " : "")
                  + RepairNote.plain(attempt.text("outcome"))));
    }
    return lines;
  }

  /** Reports a page of the archive without a task; older pages may follow. */
  public static List<String> noneArchived(AnswerFields answer) {
    String where = answer.has("next") ? "this part of the archive" : "the archive";
    return Stream.concat(Stream.of("no such tasks in " + where), Lists.more(answer).stream())
        .toList();
  }
}
