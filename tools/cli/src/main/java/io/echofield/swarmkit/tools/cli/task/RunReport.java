package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.api.task.TaskShow.Machine;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.RemoteCommands;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.GroupFormatter;
import io.echofield.swarmkit.tools.show.Lists;
import io.echofield.swarmkit.tools.show.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Waits for the tasks of {@code echofield run}, and prints the output of each as it ends. Standard
 * output gets nothing but what the commands wrote to theirs.
 */
public final class RunReport {
  private final Globals globals;
  private final String id;
  private final TaskWait wait;
  private final SortedMap<String, RunOutcome> results = new TreeMap<>();

  RunReport(Globals globals, AgentCalls agent, String id) {
    this.globals = globals;
    this.id = id;
    this.wait = new TaskWait(globals, agent, id);
  }

  /** Reports on a task or group that was added earlier; empty unless it runs a command. */
  public static Optional<Integer> ofEarlier(Globals globals, AgentCalls agent, String typed) {
    return Optional.of(agent.call("task.show", Map.of("id", typed)))
        .filter(answer -> !answer.isError())
        .map(answer -> AnswerFields.of(answer).as(TaskShow.class).row())
        .filter(task -> RemoteCommands.is(new ActionName(task.action()), task.parameters()))
        .map(task -> new RunReport(globals, agent, task.id()).untilEnd());
  }

  /** Returns the exit code. */
  int untilEnd() {
    String stop =
        "This ends only the wait. To stop the command: echofield task cancel " + Lists.shortId(id);
    StopHook hook = StopHook.of(() -> HintPrinter.print(globals, List.of("", stop)));
    TaskShow last;
    try {
      last = wait.follow(this::printEnded);
    } finally {
      hook.close();
    }
    int exit = last.machines().isPresent() ? endOfGroup(last) : endOfOne(last.row());
    if (globals.terminal().out().checkError()) {
      throw new Failure(
          Exit.FAILED, "cannot write the output: the disk may be full, or the pipe is closed", "");
    }
    List<Row> machines = results.values().stream().map(RunOutcome::json).toList();
    Row document = Documents.of("run").with("id", id).with("machines", machines);
    return AnswerPrinter.print(
        globals, new ApiAnswer(exit, document), "machines", (doc, colours, now) -> List.of());
  }

  private int endOfOne(TaskRow task) {
    RunOutcome result = new RunOutput(wait, task, globals.isYes()).result();
    results.put(result.node(), result);
    if (globals.format() == Format.TABLE) {
      globals.terminal().out().writeBytes(result.output().out().toArray());
      globals.terminal().out().flush();
      globals.terminal().err().print(result.output().errors());
      result
          .error()
          .ifPresent(
              error -> globals.terminal().err().println("echofield: " + Table.printable(error)));
      if (result.exitCode().isEmpty()) {
        wait.printNext();
      }
    }
    return result.isGood()
        ? Exit.OK
        : result.exitCode().filter(code -> code != 0).orElse(Exit.FAILED);
  }

  private void printEnded(TaskShow group) {
    // All transfers begin before the first is awaited.
    Map<String, RunOutput> ended = new LinkedHashMap<>();
    for (Machine one : group.allMachines()) {
      if (!results.containsKey(one.node()) && one.id().isPresent() && !GroupProgress.isOpen(one)) {
        TaskRow task = wait.ask("task.show", Map.of("id", one.id().get())).as(TaskShow.class).row();
        ended.put(one.node(), new RunOutput(wait, task, globals.isYes()));
      }
    }
    ended.forEach((node, output) -> print(group, node, output.result()));
  }

  private int endOfGroup(TaskShow group) {
    for (Machine one : group.allMachines()) {
      if (!results.containsKey(one.node())) {
        Optional<String> why = Optional.of(one.text().isEmpty() ? one.status() : one.text());
        print(
            group,
            one.node(),
            new RunOutcome(
                one.node(),
                one.id(),
                one.status(),
                Optional.empty(),
                CommandOutput.plain("", false),
                why));
      }
    }
    HintPrinter.print(globals, GroupFormatter.summary(group, true, new Colours(false)));
    return results.values().stream().allMatch(RunOutcome::isGood)
        ? Exit.OK
        : results.values().stream().allMatch(one -> one.isGood() || one.isOpen())
            ? Exit.DEGRADED
            : Exit.FAILED;
  }

  /** Each line begins with its machine, so that grep and sort work on the whole fleet. */
  private void print(TaskShow group, String node, RunOutcome result) {
    results.put(node, result);
    if (globals.format() == Format.TABLE) {
      int width = group.allMachines().stream().mapToInt(one -> one.node().length()).max().orElse(0);
      String name = Table.printable(node) + ":" + " ".repeat(width - node.length() + 1);
      result
          .output()
          .outText()
          .lines()
          .forEach(line -> globals.terminal().out().println(name + Table.printableOutput(line)));
      globals.terminal().out().flush();
      Stream<String> end =
          Stream.concat(
              result.exitCode().filter(code -> code != 0).map(code -> "exit code " + code).stream(),
              result.error().stream());
      Stream.concat(result.output().errors().lines(), end.map(text -> "(" + text + ")"))
          .forEach(line -> globals.terminal().err().println(name + Table.printableOutput(line)));
    }
  }
}
