package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.record.RecordTypes;
import io.echofield.swarmkit.core.alarm.AlarmIndex;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.Cancelling;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.claim.LeaseView;
import io.echofield.swarmkit.core.text.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tasks as JSON documents. Called on the node's thread. */
public final class TaskDocuments {
  /** The most tasks in one page of a list, and entries in one page of a history. */
  static final int PAGE_MAX = 1_000;

  /** Characters of parameter names and values in a row of a list. */
  static final int PARAMETERS_CHARS_MAX = 200;

  private final SwarmNode node;
  private final NodeNames names;
  private final RecordTypes records;
  private final TaskOrder order;
  private final TaskReasons reasons;
  private final long nowMillis;
  private final EntryDocuments entries;

  public TaskDocuments(SwarmNode node, AlarmIndex alarmIndex, RecordTypes records, long nowMillis) {
    this.records = records;
    this.node = node;
    this.names = new NodeNames(node);
    this.order = new TaskOrder(node, nowMillis);
    this.reasons = new TaskReasons(node, alarmIndex, names, nowMillis);
    this.nowMillis = nowMillis;
    this.entries = new EntryDocuments(node, names);
  }

  /** Returns rows for the tasks at these places, without those that no longer match the filter. */
  public List<Object> rows(List<TaskSortKey> places, TaskFilter filter) {
    List<Object> rows = new ArrayList<>();
    for (TaskSortKey place : places) {
      node.ledger()
          .task(place.task())
          .filter(filter::fits)
          .filter(task -> !isByRemoved(task))
          .filter(task -> filter.action().isPresent() || !InternalTasks.isPart(task))
          .map(this::row)
          .ifPresent(rows::add);
    }
    return rows;
  }

  /**
   * Includes the parameters, since they distinguish tasks with the same action. {@code task.show}
   * has them in full.
   */
  public Row row(TaskView task) {
    return brief(task).with("parameters", shortened(task.spec().parameters()));
  }

  /** Returns the parameters in their order, truncated to {@link #PARAMETERS_CHARS_MAX}. */
  static Map<String, Object> shortened(Map<String, String> parameters) {
    Map<String, Object> shortened = new LinkedHashMap<>();
    int room = PARAMETERS_CHARS_MAX;
    for (Map.Entry<String, String> each : parameters.entrySet()) {
      room -= each.getKey().length();
      if (room <= 0) {
        break;
      }
      String value = each.getValue();
      if (value.length() > room) {
        int end = Character.isHighSurrogate(value.charAt(room - 1)) ? room - 1 : room;
        value = value.substring(0, end);
      }
      shortened.put(each.getKey(), value);
      room -= value.length();
    }
    return shortened;
  }

  /**
   * Returns whether a removed member added the task after its removal. No node runs such a task.
   */
  private boolean isByRemoved(TaskView task) {
    return !task.counts() && node.roster().revoked().containsKey(task.creator());
  }

  public Row show(TaskView task) {
    Row detailed = brief(task);
    detailed.put("parameters", new LinkedHashMap<>(task.spec().parameters()));
    if (task.spec().notAfterSeconds() > 0) {
      detailed.put("expires", Documents.time(TaskOrder.expiresMillis(task)));
    }
    detailed.put("attempts_max", task.spec().attemptsMax());
    detailed.put("exclusive", task.body().exclusive());
    detailed.with("after", task.after().map(TaskId::toString));
    detailed.put("starters", task.starters().stream().map(names::field).toList());
    node.lease(task.id().key())
        .ifPresent(lease -> detailed.put("lease_until", Documents.time(lease.untilWallMillis())));
    detailed.put(
        "remarks",
        task.remarks().stream()
            .filter(remark -> !task.isOutdated(remark))
            .map(entries::remark)
            .map(JsonRecords::write)
            .toList());
    return Documents.of("task.show").with("task", detailed);
  }

  Row history(TaskKey key, long after, int limit) {
    return history(key, node.ledger().reader().history(key, after, limit), limit);
  }

  /** Answers {@code task.history} with a page of at most {@code limit} entries. */
  public Row history(TaskKey key, List<StoredEntry> page, int limit) {
    return Documents.of("task.history", entries.history(key, page, limit, false));
  }

  /** Answers {@code why.task}. */
  public Row why(TaskView task) {
    Reason reason = reasons.of(task);
    Row document = Documents.of("why.task");
    document.put("id", task.id().toString());
    document.put("status", task.status().word());
    document.put("expired", order.expired(task));
    document.with("cancelling", cancelling(task));
    document.put(
        "why",
        MessageCatalog.of(reason)
            + doubleRun(task).map(MessageCatalog::of).map(" "::concat).orElse(""));
    ReasonParts.put(document, reason);
    document.put("added", new TaskSentences(names).next(task.create()));
    document.with("since", Documents.knownTime(task.updated().wallMillis()));
    Optional<LeaseView> lease = node.lease(task.id().key());
    if (lease.isPresent()) {
      document.put("holder", names.of(lease.get().holder()));
      document.put("lease_until", Documents.time(lease.get().untilWallMillis()));
      document.put("lease_lost", lease.get().lost());
    }
    node.waitingFor(task.id().key())
        .ifPresent(here -> document.put("here", MessageCatalog.of(here)));
    String next = ReasonParts.next(reason);
    document.put("next", next.isEmpty() ? "nothing" : next);
    document.put("nothing_to_do", next.isEmpty());
    RepairTimeline.of(node, task).ifPresent(story -> story.put(document, reason, nowMillis));
    return document;
  }

  private Optional<Boolean> cancelling(TaskView task) {
    return Optional.of(true).filter(any -> Cancelling.is(task, node.roster(), nowMillis));
  }

  private Optional<Reason> doubleRun(TaskView task) {
    List<String> starters = task.starters().stream().map(names::field).toList();
    return task.doubleRun()
        ? Optional.of(TaskCode.TASK_RAN_TWICE.reason().with("nodes", starters))
        : Optional.empty();
  }

  /** Returns the fields that every document of a task has. */
  public Row brief(TaskView task) {
    Row document = new Row();
    document.put("id", task.id().toString());
    document.put("action", task.body().action().text());
    document.put("status", task.status().word());
    document.put("target", task.target().map(names::field).orElse("any"));
    document.put("labels", task.body().labels());
    task.holder().ifPresent(holder -> document.put("holder", names.field(holder)));
    document.put("creator", names.field(task.creator()));
    document.put("attempts", task.attempts());
    document.put("gen", task.gen());
    document.put("term", task.term());
    document.put("priority", task.spec().priority());
    document.put("created", Documents.time(task.create().hlc().wallMillis()));
    document.put("updated", Documents.time(task.updated().wallMillis()));
    document.put("reason", task.reason());
    document.with(
        "summary",
        Optional.of(task).filter(InternalTasks::has).map(any -> records.summary(node, task)));
    Reason reason = reasons.of(task);
    document.put(
        "why",
        Stream.of(Optional.of(reason), reason.cause("waits"), doubleRun(task))
            .flatMap(Optional::stream)
            .map(ReasonParts::brief)
            .collect(Collectors.joining(" ")));
    ReasonParts.put(document, reason);
    document.put("proven", task.counts());
    document.put("double_run", task.doubleRun());
    document.put("expired", order.expired(task));
    document.with("cancelling", cancelling(task));
    ReasonParts.put(document, "remark", reason);
    order
        .blocker(task)
        .ifPresent(
            earlier -> {
              document.put("blocked_by", earlier.id().toString());
              ReasonParts.put(document, "blocked", reasons.blocked(task, earlier));
            });
    return document;
  }
}
