package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.api.task.TaskShow.Machine;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.text.NaturalOrder;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Waits for the tasks of {@code echofield run}, and prints the output of each as it arrives.
 * Standard output receives only the commands' own standard output.
 */
public final class RunReport {
  /**
   * Delay before live output starts. For shorter commands, this keeps each machine's lines
   * together.
   */
  private static final long LIVE_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  /** Maximum wait for the exit code after the output pipe was closed. */
  private static final long BROKEN_PIPE_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  private final Globals globals;
  private final String id;
  private final TaskWait taskWait;
  private final SortedMap<String, RunOutcome> resultByNode = new TreeMap<>(NaturalOrder.NAMES);

  // Both maps are keyed by a machine's line prefix.
  private final Map<String, MachineOutput> outputByPrefix = new HashMap<>();
  private final Map<String, Long> runningSinceNanos = new HashMap<>();

  /** The machines of a group whose output is being fetched, in the order in which they ended. */
  private final Map<String, RunOutput> pendingOutputByNode = new LinkedHashMap<>();

  private long pipeLastOpenNanos = System.nanoTime();

  /** Whether a request for output stays open if its machine is out of reach. */
  private final boolean keepsRequests;

  RunReport(Globals globals, AgentCalls agent, String id, boolean keepsRequests) {
    this.keepsRequests = keepsRequests;
    this.globals = globals;
    this.id = id;
    this.taskWait = new TaskWait(globals, agent, id);
  }

  /** Reports on a task or group that was added earlier; empty unless it runs a command. */
  public static Optional<Integer> reportExisting(
      Globals globals, AgentCalls agent, String idPrefix) {
    return Optional.of(agent.call("task.show", Map.of("id", idPrefix)))
        .filter(answer -> !answer.isError())
        .map(answer -> AnswerFields.of(answer).as(TaskShow.class).row())
        .filter(task ->
            RemoteCommands.isRemoteCommand(new ActionName(task.action()), task.parameters()))
        .map(task -> new RunReport(globals, agent, task.id(), true).awaitEnd());
  }

  /** Prints output until the command ends, and returns the exit code. */
  int awaitEnd() {
    String stop =
        "This ends only the wait. To stop the command: echofield task cancel " + Lists.shortId(id);
    StopHook hook = StopHook.of(() -> HintPrinter.print(globals, List.of("", stop)));
    TaskShow last;
    try {
      last = taskWait.follow(this::printUpdates);
    } finally {
      hook.close();
    }
    if (!TaskWait.hasEnded(last)) {
      HintPrinter.print(
          globals,
          List.of("The command continues. To stop it: echofield task cancel " + Lists.shortId(id)));
      return resultByNode.values().stream().allMatch(this::isSuccess) ? Exit.OK : Exit.FAILED;
    }
    int exit = last.machines().isPresent() ? finishGroup(last) : finishTask(last.row());
    if (globals.terminal().hasLostOutput()) {
      throw new Failure(Exit.FAILED, "cannot write the output: the disk may be full", "");
    }
    List<Row> machines = resultByNode.values().stream().map(RunOutcome::toJson).toList();
    Row document = Documents.of("run").with("id", id).with("machines", machines);
    return AnswerPrinter.print(
        globals, new ApiAnswer(exit, document), "machines", (doc, colours, now) -> List.of());
  }

  /** Prints new output. Returns false once the output pipe has been closed for too long. */
  private boolean printUpdates(TaskShow task) {
    if (task.machines().isEmpty() && task.row().status() == ReportedStatus.RUNNING) {
      printLive("", id);
    }
    for (Machine one : task.allMachines()) {
      if (one.status() == ReportedStatus.RUNNING && one.id().isPresent()) {
        printLive(prefix(task, one.node()), one.id().get());
      }
    }
    printEnded(task);
    if (!globals.terminal().isPipeBroken()) {
      pipeLastOpenNanos = System.nanoTime();
    }
    return System.nanoTime() - pipeLastOpenNanos < BROKEN_PIPE_NANOS_MAX;
  }

  private void printLive(String prefix, String task) {
    long since = runningSinceNanos.computeIfAbsent(prefix, any -> System.nanoTime());
    if (globals.format() == Format.TABLE
        && System.nanoTime() - since >= LIVE_AFTER_NANOS
        && !globals.terminal().out().checkError()) {
      output(prefix).printNew(task);
    }
  }

  private MachineOutput output(String prefix) {
    return outputByPrefix.computeIfAbsent(
        prefix, any -> new MachineOutput(globals, taskWait, prefix));
  }

  private RunOutcome printRest(String prefix, RunOutcome result) {
    RunOutcome printed = globals.format() == Format.TABLE ? output(prefix).finish(result) : result;
    outputByPrefix.remove(prefix);
    return printed;
  }

  /**
   * Whether the command succeeded. Incomplete output is not a failure if the reader closed the
   * pipe.
   */
  private boolean isSuccess(RunOutcome result) {
    return result.isSuccess()
        || (result.exitCode().equals(Optional.of(0)) && globals.terminal().isPipeBroken());
  }

  private int finishTask(TaskRow task) {
    RunOutcome result =
        printRest("", new RunOutput(globals, taskWait, task, keepsRequests).result());
    resultByNode.put(result.node(), result);
    if (globals.format() == Format.TABLE && !isSuccess(result)) {
      result
          .error()
          .ifPresent(
              error -> globals.terminal().err().println("echofield: " + Table.printable(error)));
      if (result.exitCode().isEmpty()) {
        taskWait.printNextStep();
      }
    }
    return isSuccess(result)
        ? Exit.OK
        : result.exitCode().filter(code -> code != 0).orElse(Exit.FAILED);
  }

  private void printEnded(TaskShow group) {
    // Start all transfers before waiting for any of them.
    for (Machine one : group.allMachines()) {
      if (!resultByNode.containsKey(one.node())
          && !pendingOutputByNode.containsKey(one.node())
          && one.id().isPresent()
          && !GroupProgress.isOpen(one)) {
        TaskRow task =
            taskWait.query("task.show", Map.of("id", one.id().get())).as(TaskShow.class).row();
        pendingOutputByNode.put(one.node(), new RunOutput(globals, taskWait, task, keepsRequests));
      }
    }
    for (String node : List.copyOf(pendingOutputByNode.keySet())) {
      if (!TaskWait.hasEnded(group) && !pendingOutputByNode.get(node).isReady()) {
        break;
      }
      print(group, node, pendingOutputByNode.remove(node).result());
    }
  }

  private int finishGroup(TaskShow group) {
    for (Machine one : group.allMachines()) {
      if (!resultByNode.containsKey(one.node())) {
        Optional<String> why = Optional.of(one.text().isEmpty() ? one.status().word() : one.text());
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
    if (resultByNode.values().stream().allMatch(this::isSuccess)) {
      return Exit.OK;
    }
    return resultByNode.values().stream().allMatch(one -> isSuccess(one) || one.isOpen())
        ? Exit.DEGRADED
        : Exit.FAILED;
  }

  /**
   * Returns the machine name that prefixes each line, so that grep and sort work across the fleet.
   */
  private static String prefix(TaskShow group, String node) {
    int width = group.allMachines().stream().mapToInt(one -> one.node().length()).max().orElse(0);
    return Table.printable(node) + ":" + " ".repeat(width - node.length() + 1);
  }

  private void print(TaskShow group, String node, RunOutcome outcome) {
    String prefix = prefix(group, node);
    RunOutcome result = printRest(prefix, outcome);
    resultByNode.put(node, result);
    if (globals.format() == Format.TABLE && !isSuccess(result)) {
      Stream.concat(
              result.exitCode().filter(code -> code != 0).map(code -> "exit code " + code).stream(),
              result.error().stream())
          .forEach(
              text -> globals.terminal().err().println(prefix + "(" + Table.printable(text) + ")"));
    }
  }
}
