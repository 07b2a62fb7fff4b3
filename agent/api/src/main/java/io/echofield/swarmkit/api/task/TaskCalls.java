package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.record.RecordTypes;
import io.echofield.swarmkit.core.alarm.AlarmIndex;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.SearchTerms;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.remedy.KnownActions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Answers calls about tasks. Any thread but the node's own. */
public final class TaskCalls {
  private static final String REFUSED_IN_OPEN_SWARM =
      "that node will refuse it: in an open swarm each node runs only its own tasks;"
          + " echofield swarm create closes the swarm";

  private final NodeClient client;
  private final AgentInfo info;
  private final KnownActions actions;
  private final Supplier<RecordTypes> records;
  private final AlarmIndex alarmIndex;
  private final TaskSearch search;
  private final TaskRequests requests;

  /** {@code actions}: those of this node. */
  public TaskCalls(
      NodeClient client,
      AgentInfo info,
      KnownActions actions,
      Supplier<RecordTypes> records,
      AlarmIndex alarmIndex) {
    this.records = records;
    this.alarmIndex = alarmIndex;
    this.client = client;
    this.info = info;
    this.actions = actions;
    this.search = new TaskSearch(client);
    this.requests = new TaskRequests(client);
  }

  /** Returns the calls about tasks. */
  public List<Call> calls() {
    return List.of(
        Call.answering(
                TaskSignatures.ADD,
                a ->
                    requests.answer(a, () -> addOrCheck(a, add -> client.command(add, "task.add"))))
            .withDryRun((calls, a) -> calls.apply("task.check", a)),
        Call.answering(
            TaskSignatures.CHECK,
            a -> addOrCheck(a, add -> client.command(new Command.CheckTask(add), "task.check"))),
        Call.answering(TaskSignatures.ACTIONS, this::taskActions),
        Call.answering(TaskSignatures.LIST, this::taskList),
        Call.answering(TaskSignatures.SHOW, a -> task(a, TaskDocuments::show)),
        Call.answering(TaskSignatures.HISTORY, this::taskHistory),
        Call.answering(TaskSignatures.WHY, a -> task(a, TaskDocuments::why)),
        change(TaskSignatures.CANCEL, this::taskCancel),
        change(TaskSignatures.RETRY, a -> ofTask(a, "task.retry", Command.RetryTask::new)),
        change(TaskSignatures.REOPEN, a -> ofTask(a, "task.reopen", Command.ReopenTask::new)),
        change(TaskSignatures.APPROVE, a -> ofTask(a, "task.approve", Command.ApproveTask::new)));
  }

  /** Returns a call that changes one task. Its dry run finds that task. */
  private static Call change(CallSignature signature, Function<Arguments, ApiAnswer> handler) {
    return Call.answering(signature, handler)
        .withDryRun(
            (calls, arguments) -> {
              ApiAnswer shown = calls.apply("task.show", arguments);
              return shown.isError()
                  ? shown
                  : signature
                      .would()
                      .with("id", shown.text("task", "id"))
                      .with("status", shown.text("task", "status"))
                      .ok();
            });
  }

  /**
   * Runs {@code command}, unless the task is wrong. One that its node would refuse is an error only
   * on request: released programs add such tasks.
   */
  private ApiAnswer addOrCheck(Arguments arguments, Function<Command.AddTask, ApiAnswer> command) {
    Command.AddTask add = client.ask(node -> addTask(arguments, node));
    TaskCheck.Found found =
        arguments.flag("unchecked")
            ? TaskCheck.Found.GOOD
            : client.ask(node -> new TaskCheck(node, actions).check(add));
    if (found.bad() && (found.exit() == Exit.USAGE || arguments.flag("check"))) {
      return ApiAnswer.error(found.exit(), found.fault(), found.next());
    }
    ApiAnswer answer = command.apply(add);
    String notice = found.bad() ? found.fault() : found.notice();
    if (!answer.isError() && !notice.isEmpty()) {
      answer.document().put("notice", notice);
    }
    if (!answer.isError()
        && client.ask(
            node ->
                node.roster().open() && !add.target().orElse(node.self()).equals(node.self()))) {
      answer.document().put("notice", REFUSED_IN_OPEN_SWARM);
    }
    return answer;
  }

  /**
   * Returns the task of a call as one for this node, whichever nodes the call names. On the node's
   * thread.
   */
  public Command.AddTask forSelf(Arguments arguments, SwarmNode node) {
    Map<String, Object> own = new TreeMap<>(arguments.values());
    own.keySet().removeAll(List.of("on", "any", "labels"));
    return addTask(new Arguments(own), node);
  }

  /**
   * Returns an error if a node is known not to run a task; else perhaps a {@code notice}. On the
   * node's thread.
   */
  public ApiAnswer check(Command.AddTask task, Author target, SwarmNode node) {
    TaskCheck.Found found =
        new TaskCheck(node, actions)
            .check(new Command.AddTask(task.action(), target, task.spec(), task.exclusive()));
    return found.bad()
        ? ApiAnswer.error(found.exit(), found.fault(), found.next())
        : Documents.of("task.check").withSaid("notice", found.notice()).ok();
  }

  private ApiAnswer taskActions(Arguments arguments) {
    return client.ask(
        node ->
            new ActionDocuments(node, actions)
                .of(
                    arguments
                        .optionalText("node")
                        .map(name -> new Lookup(node).node(name, info.node()))
                        .orElse(node.self())));
  }

  private Command.AddTask addTask(Arguments arguments, SwarmNode node) {
    Optional<TaskId> after =
        arguments.optionalText("after").map(id -> new Lookup(node).task(id).id());
    String text = arguments.text("action");
    if (!ActionName.isLegal(text)) {
      throw new IllegalArgumentException(
          "an action's name has 1 to 32 letters a-z, digits and hyphens, but this is \""
              + text
              + "\"");
    }
    List<String> labels = new ArrayList<>();
    arguments.texts("labels").forEach((name, value) -> labels.add(name + "=" + value));
    boolean any = arguments.flag("any") || !labels.isEmpty();
    Optional<String> on = arguments.optionalText("on");
    if (any && on.isPresent()) {
      throw new IllegalArgumentException("a task is either for one node or for any node");
    }
    Optional<Author> target =
        any
            ? Optional.empty()
            : Optional.of(
                on.map(name -> new Lookup(node).node(name, info.node())).orElse(node.self()));
    return new Command.AddTask(
        new ActionName(text),
        target,
        labels,
        after,
        spec(arguments),
        arguments.flag("exclusive"),
        arguments.flag("risked"),
        TaskRequests.salt(arguments));
  }

  private static Spec spec(Arguments arguments) {
    long expires = arguments.number("expires_s", 0, 0, 10L * 365 * 86_400);
    long now = System.currentTimeMillis();
    if (expires > 0 && !WallTime.isPossible(now)) {
      throw new IllegalArgumentException(
          "a task cannot expire on a machine whose clock is not set; the clock shows "
              + Documents.time(now));
    }
    long secondsSince2020 = (now - HybridTime.BASE_MILLIS) / 1_000;
    return new Spec(
        1,
        (int) arguments.number("priority", Spec.PRIORITY_DEFAULT, 0, 9),
        expires == 0 ? 0 : secondsSince2020 + expires,
        (int) arguments.number("attempts", 1, 1, Spec.ATTEMPTS_MAX),
        arguments.texts("params"));
  }

  /** Reads the tasks of a page in small steps. */
  private ApiAnswer taskList(Arguments arguments) {
    int limit = (int) arguments.number("limit", TaskDocuments.PAGE_MAX, 1, TaskDocuments.PAGE_MAX);
    // Brings the node's list of tasks up to date, in steps that do not hold its thread for long.
    client.untilAllTasks(node -> node.ledger().listNext());
    TaskFilter filter = filter(arguments);
    Optional<TaskSortKey> after =
        arguments.optionalText("after").map(text -> client.ask(node -> place(text, node)));
    TaskSearch.Found found =
        arguments
            .optionalText("search")
            .filter(text -> !text.isBlank())
            .map(text -> search.find(text, filter, after, limit))
            .orElseGet(() -> page(filter, after, limit));
    List<Object> tasks = new ArrayList<>();
    client.inSlices(
        found.places(), (node, slice) -> tasks.addAll(documentsOf(node).rows(slice, filter)));
    return Documents.of("task.list")
        .with(
            "counts",
            client.ask(
                node ->
                    JsonRecords.write(
                        TaskCounts.of(node, filter.internal(), System.currentTimeMillis()))))
        .with("tasks", tasks)
        .with("next", found.next().map(TaskSortKey::toString))
        .ok();
  }

  private TaskFilter filter(Arguments arguments) {
    return new TaskFilter(
        arguments.optionalText("status").map(TaskCalls::status),
        arguments.optionalText("action").map(ActionName::new),
        arguments.optionalText("node").map(this::nodeKeys),
        !arguments.flag("hide_internal"));
  }

  /** Returns which tasks the arguments of {@code task.list} select. */
  public Predicate<TaskView> selection(Arguments arguments) {
    TaskFilter filter = filter(arguments);
    SearchTerms words = search.terms(arguments.optionalText("search").orElse(""));
    return task -> filter.fits(task) && words.areIn(task);
  }

  private TaskSearch.Found page(TaskFilter filter, Optional<TaskSortKey> after, int limit) {
    List<TaskSortKey> page = client.askList(node -> node.ledger().page(filter, after, limit + 1));
    return page.size() > limit
        ? new TaskSearch.Found(page.subList(0, limit), Optional.of(page.get(limit - 1)))
        : new TaskSearch.Found(page, Optional.empty());
  }

  /**
   * Returns what a task may name as its node: the node's keys, or the label {@code node=NAME} if
   * the task was added before the node was known.
   *
   * @throws IllegalArgumentException if neither the node nor a task for it is known
   */
  private Set<String> nodeKeys(String name) {
    Set<String> keys = client.ask(node -> new Lookup(node).keys(name));
    Set<String> places = new TreeSet<>(keys);
    places.add(TaskReasons.NODE_LABEL + name);
    TaskFilter any = new TaskFilter(Optional.empty(), Optional.empty(), Optional.of(places));
    if (keys.isEmpty()
        && client.ask(node -> node.ledger().page(any, Optional.empty(), 1)).isEmpty()) {
      client.ask(node -> new Lookup(node).node(name, info.node()));
    }
    return places;
  }

  /** Returns the place at which a page ended. Earlier versions gave the key of its last task. */
  private static TaskSortKey place(String text, SwarmNode node) {
    return TaskSortKey.parse(text)
        .or(() -> node.ledger().place(new Lookup(node).task(text).id().key()))
        .orElseThrow(
            () -> new IllegalArgumentException("no page of tasks ended at \"" + text + "\""));
  }

  private static TaskStatus status(String word) {
    for (TaskStatus status : TaskStatus.values()) {
      if (status.word().equals(word)) {
        return status;
      }
    }
    throw new IllegalArgumentException(
        "unknown status \""
            + word
            + "\": open (also expired and blocked), claimed, running, failed, done or cancelled");
  }

  private ApiAnswer taskHistory(Arguments arguments) {
    long after = arguments.number("after", 0, 0, Long.MAX_VALUE);
    int limit = (int) arguments.number("limit", TaskDocuments.PAGE_MAX, 1, TaskDocuments.PAGE_MAX);
    return task(arguments, (docs, view) -> docs.history(view.id().key(), after, limit));
  }

  private ApiAnswer taskCancel(Arguments arguments) {
    String reason = arguments.optionalText("reason").orElse("");
    ApiAnswer answer =
        ofTask(arguments, "task.cancel", task -> new Command.CancelTask(task, reason));
    if (!answer.isError()) {
      Map<String, Object> task = task(arguments, TaskDocuments::brief).document();
      Stream.of("cancelling", "code", "fields", "why")
          .filter(task::containsKey)
          .forEach(field -> answer.document().put(field, task.get(field)));
    }
    return answer;
  }

  /** Runs a command for one task. */
  private ApiAnswer ofTask(Arguments arguments, String call, Function<TaskKey, Command> command) {
    TaskKey task = client.ask(node -> new Lookup(node).task(arguments.text("id")).id().key());
    return client.command(command.apply(task), call);
  }

  /** Answers with a document about one task. */
  private ApiAnswer task(Arguments arguments, BiFunction<TaskDocuments, TaskView, Row> document) {
    String id = arguments.text("id");
    return client.ask(node -> document.apply(documentsOf(node), new Lookup(node).task(id)).ok());
  }

  /** Returns the documents for one step of the node's thread. */
  public TaskDocuments documentsOf(SwarmNode node) {
    boolean unused = alarmIndex.follow(node); // a pause is shown without its note until then
    return new TaskDocuments(node, alarmIndex, records.get(), System.currentTimeMillis());
  }
}
