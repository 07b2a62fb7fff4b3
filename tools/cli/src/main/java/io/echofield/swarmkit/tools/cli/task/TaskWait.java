package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.NodeList;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.task.Remark;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskCode;
import io.echofield.swarmkit.api.task.TaskLive;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.api.task.TaskWhy;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.remedy.host.OneLine;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.RestartWait;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Waits for a task or group to end. Prints the result to standard output and the reasons for
 * waiting to standard error. The task continues if this command exits.
 */
public final class TaskWait {
  private static final long POLL_MILLIS_MIN = 100;
  private static final long POLL_MILLIS_MAX = 1_000;

  /** Polling interval while live output may arrive. */
  private static final long LIVE_POLL_MILLIS = 250;

  private final Globals globals;
  private final String id;
  private final Duration restartTimeout;
  private final SilenceReport silence;
  private final AgentCalls agent;
  private long lastPresenceCheckNanos = System.nanoTime();

  public TaskWait(Globals globals, AgentCalls agent, String id) {
    this(globals, agent, id, RestartWait.TIMEOUT);
  }

  /**
   * Creates a waiter that allows a stopped agent {@code restartTimeout} to come back, since the
   * task may be its upgrade.
   */
  public TaskWait(Globals globals, AgentCalls agent, String id, Duration restartTimeout) {
    this.restartTimeout = restartTimeout;
    this.agent = agent;
    this.globals = globals;
    this.id = id;
    this.silence = new SilenceReport(globals, () -> {});
  }

  /**
   * Waits for the task or group to end and prints its result. Returns the exit code: 0 only if the
   * task, or every task of the group, is done.
   */
  public int awaitEnd() {
    ApiAnswer first = query("task.show");
    return read(first).machines().isPresent()
        ? awaitGroupEnd(first, UnaryOperator.identity())
        : print(
            pollUntil(
                task -> isFinished(task.row()),
                first,
                task -> List.of(task.row().why()),
                POLL_MILLIS_MAX));
  }

  /** Waits until no machine runs a cancelled task or group any more, and returns its last state. */
  ApiAnswer awaitStopped() {
    return pollUntil(
        task -> !task.row().isCancelling(),
        query("task.show"),
        task -> Paragraph.lines(task.row().why()),
        POLL_MILLIS_MAX);
  }

  /**
   * Waits like {@link #awaitEnd}, but passes each state to the listener instead of printing it.
   *
   * @param listener receives each state, and returns false to end the wait early
   */
  TaskShow follow(Predicate<TaskShow> listener) {
    Predicate<TaskShow> isDone = task -> !listener.test(task) || hasEnded(task);
    return read(pollUntil(isDone, query("task.show"), this::waitReasons, LIVE_POLL_MILLIS));
  }

  /** Whether there is nothing more to wait for. */
  static boolean hasEnded(TaskShow task) {
    return task.machines().isPresent() ? !isUnderWay(task) : isFinished(task.row());
  }

  /** Returns the reasons why a task, or the tasks of a group, cannot start yet. */
  private List<String> waitReasons(TaskShow task) {
    if (silence.hasReported() && waitsOnlyForItsMachine(task.row())) {
      return List.of(); // The user has already been told which machine is awaited.
    }
    return task.machines().isEmpty() && task.row().status() != ReportedStatus.RUNNING
        ? Paragraph.lines(task.row().why())
        : task.allMachines().stream()
            .filter(one ->
                one.status() == ReportedStatus.WAITING
                    && one.reachable()
                    && one.id().isPresent()
                    && !one.text().isEmpty())
            .map(one -> one.node() + ": (" + one.text() + ")")
            .toList();
  }

  /** Whether a command waits for its machine, and not for a carrier, another job or its input. */
  private static boolean waitsOnlyForItsMachine(TaskRow task) {
    Map<String, Object> fields = task.findings().map(TaskRow.Findings::fields).orElse(Map.of());
    return (task.code().equals(TaskCode.TARGET_ABSENT.word())
            || task.code().equals(TaskCode.TARGET_NOT_STARTED.word()))
        && !fields.containsKey("carried")
        && !fields.containsKey("job")
        && !task.parameters().containsKey(CommandInput.PARAMETER);
  }

  /** Like {@link #awaitEnd}, for a group. {@code decorator} may extend each answer. */
  public int awaitGroupEnd(UnaryOperator<ApiAnswer> decorator) {
    return awaitGroupEnd(query("task.show"), decorator);
  }

  private int awaitGroupEnd(ApiAnswer first, UnaryOperator<ApiAnswer> decorator) {
    GroupProgress progress = new GroupProgress(globals);
    ApiAnswer answer = first;
    for (int polls = 1; isUnderWay(read(answer)); polls++) {
      long pause = Backoff.delayMillis(polls, POLL_MILLIS_MIN, POLL_MILLIS_MAX);
      TaskShow group = read(decorator.apply(answer));
      progress.show(group, pause == POLL_MILLIS_MAX);
      // Poll large groups less often: the agent reads every task for each answer.
      sleep(pause + group.allMachines().size());
      answer = query("task.show");
    }
    return progress.finish(decorator.apply(answer));
  }

  private static boolean isUnderWay(TaskShow group) {
    return group.row().status() == ReportedStatus.RUNNING
        || group.allMachines().stream().anyMatch(one -> one.isCancelling() && one.reachable());
  }

  /**
   * Polls until {@code isDone} holds and returns that answer, printing each new reason for the
   * wait.
   */
  private ApiAnswer pollUntil(
      Predicate<TaskShow> isDone,
      ApiAnswer first,
      Function<TaskShow, List<String>> reasons,
      long runningPauseMillis) {
    ApiAnswer answer = first;
    List<String> printedReasons = List.of();
    for (int polls = 1; ; polls++) {
      long pause = Backoff.delayMillis(polls, POLL_MILLIS_MIN, POLL_MILLIS_MAX);
      TaskShow task = read(answer);
      reportSilence(task);
      if (isDone.test(task)) {
        return answer;
      }
      // Print reasons only after about a second, so that quick tasks stay quiet.
      if (pause == POLL_MILLIS_MAX
          && !task.row().code().equals(TaskCode.HOLDER_ABSENT.word())
          && !reasons.apply(task).equals(printedReasons)) {
        printedReasons = reasons.apply(task);
        HintPrinter.print(globals, printedReasons);
      }
      boolean runs = task.row().status() == ReportedStatus.RUNNING;
      sleep((runs ? Math.min(pause, runningPauseMillis) : pause) + task.allMachines().size());
      answer = query("task.show");
    }
  }

  private void reportSilence(TaskShow task) {
    TaskRow row = task.row();
    String node = row.holder().orElse(row.target());
    if (task.machines().isPresent()) {
      silence.update(task.allMachines());
    } else if (isFinished(row)) {
      if (silence.isSilent(node)) {
        silence.update(node, row.status().isDoneOrFailed() || !isSilent(node));
      }
    } else if (row.status() == ReportedStatus.RUNNING) {
      silence.update(node, !row.code().equals(TaskCode.HOLDER_ABSENT.word()));
    } else if (System.nanoTime() - lastPresenceCheckNanos
        >= TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS_MAX)) {
      // Query reachability separately: a waiting task's code reports only the first reason.
      lastPresenceCheckNanos = System.nanoTime();
      silence.update(node, !isSilent(node));
    }
  }

  private boolean isSilent(String node) {
    return query("node.list", Map.of()).as(NodeList.class).nodes().stream()
        .filter(one -> one.node().equals(node))
        .map(NodeRow::state)
        .findFirst()
        .map(state -> NodeRow.isGone(state) || state.equals(PeerState.SUSPECT.word()))
        .orElse(silence.isSilent(node));
  }

  /**
   * Returns a running task's output starting at {@code offset}; empty if the agent cannot provide
   * it.
   */
  Optional<TaskLive> liveOutput(String task, String watcher, long offset) {
    return Optional.of(
            agent.call("task.live", Map.of("id", task, "watcher", watcher, "offset", offset)))
        .filter(answer -> !answer.isError())
        .map(answer -> AnswerFields.of(answer).as(TaskLive.class));
  }

  private static boolean isFinished(TaskRow task) {
    return switch (task.status()) {
      case DONE, CANCELLED -> !task.isCancelling();
      case FAILED -> !task.code().equals(TaskCode.TASK_RETRIES.word());
      default -> task.isExpired() || task.blocked().isPresent() || hasArrived(task);
    };
  }

  private static boolean hasArrived(TaskRow task) {
    return task.code().equals(TaskCode.TASK_ARRIVED.word());
  }

  /** Returns the task or group as it is now. */
  public TaskShow currentState() {
    return read(query("task.show"));
  }

  private static TaskShow read(ApiAnswer shown) {
    return AnswerFields.of(shown).as(TaskShow.class);
  }

  /** Sends a request about the task. If the agent is restarting, waits for it. */
  public ApiAnswer query(String call) {
    return call(call, Map.of("id", id));
  }

  /** Like {@link #query(String)}, with arbitrary arguments. */
  AnswerFields query(String call, Map<String, Object> arguments) {
    return AnswerFields.of(call(call, arguments));
  }

  private ApiAnswer call(String call, Map<String, Object> arguments) {
    ApiAnswer answer =
        RestartWait.repeat(globals, restartTimeout, () -> agent.call(call, arguments));
    if (answer.isError()) {
      throw waitFailure(answer.exit(), answer.text("error"));
    }
    return answer;
  }

  private Failure waitFailure(int exit, String why) {
    return new Failure(exit, why, "the task still exists: echofield task show " + id);
  }

  private int print(ApiAnswer answer) {
    TaskRow task = read(answer).row();
    List<String> result = result(read(answer).task().remarks());
    boolean done = task.status() == ReportedStatus.DONE || hasArrived(task);
    ApiAnswer shown = new ApiAnswer(done ? Exit.OK : Exit.FAILED, answer.document());
    int exit = AnswerPrinter.print(globals, shown, "", (doc, colours, now) -> result);
    if (result.stream().limit(1).anyMatch(line -> line.startsWith(OneLine.TRUNCATION_MARKER))) {
      HintPrinter.print(
          globals, List.of("Full output: echofield task output " + id.substring(0, 8)));
    }
    if (!done) {
      globals.terminal().err().println("echofield: " + Table.printable(task.why()));
      printNextStep();
    } else if (hasArrived(task)) {
      HintPrinter.print(globals, List.of(task.why()));
      printNextStep();
    }
    return exit;
  }

  void printNextStep() {
    TaskWhy why = AnswerFields.of(query("why.task")).as(TaskWhy.class);
    if (!why.nothingToDo()) {
      HintPrinter.print(globals, Paragraph.adviceLines("Next: " + why.next() + "."));
    }
  }

  private static List<String> result(List<Remark> remarks) {
    return remarks.stream()
        .filter(remark -> remark.kind().equals("result"))
        .reduce((earlier, later) -> later)
        .stream()
        .flatMap(result -> result.text().lines())
        .map(Table::printable)
        .toList();
  }

  public void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw waitFailure(Exit.FAILED, "interrupted");
    }
  }
}
