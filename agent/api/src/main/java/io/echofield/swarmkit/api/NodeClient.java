package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.driver.StoreRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Blocking client for the node in this process. Thread-safe, but must not be called on the driver
 * thread.
 */
public final class NodeClient {
  public static final String FREE_SPACE_ADVICE = "free disk space, then try again";
  private static final String RETRY_ADVICE =
      "check whether it was done, then try again: the node reopens its store automatically";

  /** Number of tasks read in one step, which occupies the driver thread for a few milliseconds. */
  public static final int SLICE_TASKS = 50;

  private static final int PAGE_TASKS = 1_000;

  private final NodeDriver driver;

  public NodeClient(NodeDriver driver) {
    this.driver = driver;
  }

  public <T> T query(Function<SwarmNode, T> query) {
    return NodeAnswers.await(driver.query(query));
  }

  /** Repeats a step until it returns true. The node does other work between the steps. */
  public void repeatUntilDone(Function<SwarmNode, Boolean> step) {
    boolean done = false;
    while (!done) {
      done = query(step);
    }
  }

  /**
   * Like {@link #repeatUntilDone}, for a step that needs all tasks to be computed.
   *
   * @throws CallRefusal if there is not enough disk space for the task index
   */
  public void repeatUntilIndexed(Function<SwarmNode, Boolean> step) {
    while (!query(step)) {
      if (query(node -> node.ledger().index().isOutOfSpace())) {
        throw new CallRefusal(
            Exit.CANNOT_CREATE, "not enough disk space to index old tasks", FREE_SPACE_ADVICE);
      }
    }
  }

  /** Runs a query on the task list, after waiting until all tasks are indexed. */
  public <T> T queryTaskList(Function<SwarmNode, T> query) {
    Optional<T> answer = Optional.empty();
    while (answer.isEmpty()) {
      repeatUntilIndexed(node -> node.ledger().index().advanceAll());
      // Check the index again afterwards: the query itself may detect a damaged task file.
      answer =
          query(node -> {
            Optional<T> result = Optional.of(query.apply(node));
            if (node.ledger().index().unreadEntries() != 0) {
              return Optional.empty();
            }
            return result;
          });
    }
    return answer.get();
  }

  /**
   * Calls {@code read} on the driver thread with each task that has this action, a few at a time.
   */
  public void forEachTask(ActionName action, BiConsumer<SwarmNode, TaskView> read) {
    forEachTask(TaskFilter.of(action), read);
  }

  /** Calls {@code read} on the driver thread with each task that matches the filter. */
  public void forEachTask(TaskFilter filter, BiConsumer<SwarmNode, TaskView> read) {
    forEachInPages(
        filter,
        after -> queryTaskList(node -> node.ledger().index().page(filter, after, PAGE_TASKS)),
        read);
  }

  /**
   * Like {@link #forEachTask}, for the {@code TaskIndex.records} that are computed so far. A record
   * for which {@code applies} returns false is not listed again until its task changes.
   */
  public void forEachRecord(ActionName action, BiPredicate<SwarmNode, TaskView> applies) {
    TaskFilter filter = TaskFilter.of(action);
    forEachInPages(
        filter,
        after -> query(node -> node.ledger().index().records(filter, after, PAGE_TASKS)),
        (node, task) -> {
          if (!applies.test(node, task)) {
            node.ledger().index().markOutdated(task.id().key());
          }
        });
  }

  private void forEachInPages(
      TaskFilter filter,
      Function<Optional<TaskSortKey>, List<TaskSortKey>> pages,
      BiConsumer<SwarmNode, TaskView> read) {
    List<TaskSortKey> page = List.of();
    do {
      page = pages.apply(page.stream().reduce((one, next) -> next));
      forEachSlice(
          page,
          (node, slice) ->
              slice.stream()
                  .flatMap(sortKey ->
                      node.ledger().task(sortKey.task()).filter(filter::matches).stream())
                  .forEach(task -> read.accept(node, task)));
    } while (page.size() == PAGE_TASKS);
  }

  /** Reads tasks a few at a time. The node does other work between the steps. */
  public <T> void forEachSlice(List<T> tasks, BiConsumer<SwarmNode, List<T>> read) {
    for (int from = 0; from < tasks.size(); from += SLICE_TASKS) {
      List<T> slice = tasks.subList(from, Math.min(from + SLICE_TASKS, tasks.size()));
      run(node -> read.accept(node, slice));
    }
  }

  public void run(Consumer<SwarmNode> step) {
    query(node -> {
      step.accept(node);
      return true;
    });
  }

  /** Runs a command and returns its answer, which includes the task ID. */
  public ApiAnswer command(Command command, String call) {
    return answer(NodeAnswers.await(driver.command(command)), call);
  }

  /**
   * Runs a command and returns the ID of its task.
   *
   * @throws CallRefusal if the node refuses it
   */
  public TaskId write(Command command) {
    return execute(command).orElseThrow();
  }

  /** Like {@link #write}, for a command that may have no task. */
  public Optional<TaskId> execute(Command command) {
    return switch (NodeAnswers.await(driver.command(command))) {
      case Reply.Accepted(var task) -> task;
      case Reply.Refused(var kind, var reason) ->
          throw new CallRefusal(exitCode(kind), reason, nextStep(kind));
    };
  }

  /** Runs several commands in batches that can share a commit, and returns their answers. */
  public List<ApiAnswer> commands(List<Command> commands, String call) {
    List<ApiAnswer> answers = new ArrayList<>();
    for (int from = 0; from < commands.size(); from += SLICE_TASKS) {
      commands.subList(from, Math.min(from + SLICE_TASKS, commands.size())).stream()
          .map(driver::command)
          .toList()
          .forEach(result -> answers.add(answer(NodeAnswers.await(result), call)));
    }
    return answers;
  }

  private static ApiAnswer answer(Reply.Result result, String call) {
    return switch (result) {
      case Reply.Accepted(var task) -> acceptedAnswer(call, task);
      case Reply.Refused(var kind, var reason) ->
          ApiAnswer.error(exitCode(kind), reason, nextStep(kind));
    };
  }

  public static ApiAnswer acceptedAnswer(String call, Optional<TaskId> task) {
    return Documents.of(call).with("id", task.map(TaskId::toString)).ok();
  }

  private static int exitCode(Reply.Refused.Kind kind) {
    return switch (kind) {
      case NOT_FOUND, NOT_LEGAL -> Exit.FAILED;
      case DENIED -> Exit.DENIED;
      case INVALID -> Exit.USAGE;
      case STORE_FULL, STORE_FAILED, HEAP_FULL -> Exit.CANNOT_CREATE;
    };
  }

  private static String nextStep(Reply.Refused.Kind kind) {
    return switch (kind) {
      case NOT_FOUND, NOT_LEGAL, DENIED, INVALID -> "";
      case STORE_FULL -> FREE_SPACE_ADVICE;
      case HEAP_FULL -> "restart the agent with more RAM or a larger -Xmx in ECHOFIELD_JAVA_OPTS";
      case STORE_FAILED ->
          "check the disk (dmesg) and make it writable; the node then continues automatically";
    };
  }

  /** Converts a failed store read or write to an error response. */
  public static ApiAnswer toErrorAnswer(StoreRefusedException e) {
    return switch (e.reason()) {
      case NO_SPACE -> ApiAnswer.error(Exit.CANNOT_CREATE, e.getMessage(), FREE_SPACE_ADVICE);
      case TOO_LARGE ->
          ApiAnswer.error(Exit.USAGE, e.getMessage(), "split the request into smaller ones");
      case HELD, NOT_WRITABLE, TOO_NEW, DAMAGED, IO ->
          ApiAnswer.error(Exit.CANNOT_CREATE, e.getMessage(), RETRY_ADVICE);
    };
  }
}
