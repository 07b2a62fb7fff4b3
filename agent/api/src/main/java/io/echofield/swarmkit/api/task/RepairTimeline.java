package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.rule.RuleCode;
import io.echofield.swarmkit.api.rule.RuleReasons;
import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Describes a task of a rule: why the rule fired, each attempt with its outcome, and the next step.
 * Called on the node's thread.
 */
final class RepairTimeline {
  private static final int ENTRIES_MAX = 1_100;

  private final SwarmNode node;
  private final TaskView task;
  private final RepairNote note;
  private final Optional<Episode> episode;

  private RepairTimeline(SwarmNode node, TaskView task, RepairNote note) {
    this.node = node;
    this.task = task;
    this.note = note;
    this.episode = node.healer().of(task.id().key());
  }

  /** Returns empty if no rule created the task. */
  static Optional<RepairTimeline> of(SwarmNode node, TaskView task) {
    return task.counts()
        ? RepairNote.of(task).map(note -> new RepairTimeline(node, task, note))
        : Optional.empty();
  }

  /** Adds the fields that only a rule's task has. {@code reason}: that of the task. */
  void put(Map<String, Object> document, Reason reason, long nowMillis) {
    document.put("rule", note.condition() + " -> " + String.join(", ", note.steps()));
    document.put("fired", note.seen());
    document.put("attempts", attempts(reason));
    Reason fired = RuleCode.RULE_FIRED.reason().with("node", node.nameOf(task.creator()));
    document.put(
        "why", MessageCatalog.of(fired.with("when", note.condition()).with("seen", note.seen())));
    ReasonParts.put(document, "now", reason);
    if (episode.isPresent()
        && task.status() != TaskStatus.DONE
        && task.status() != TaskStatus.CANCELLED) {
      Reason ofRule = new RuleReasons(node, nowMillis).of(episode.get());
      document.put("now", ReasonParts.brief(ofRule));
      document.put("now_code", ofRule.code().word());
      document.put("now_fields", MessageCatalog.fields(ofRule));
      ReasonParts.put(document, "next", ofRule);
    }
  }

  /** Returns the attempts in the order in which they began. */
  private List<Object> attempts(Reason reason) {
    SortedMap<Long, Map<String, String>> attempts = new TreeMap<>();
    Function<Long, Map<String, String>> begun = key -> new TreeMap<>();
    for (StoredEntry stored : node.ledger().reader().history(task.id().key(), 0, ENTRIES_MAX)) {
      String time = Documents.time(stored.entry().hlc().wallMillis());
      if (stored.entry().body() instanceof Body.Life life) {
        Map<String, String> row = attempts.computeIfAbsent(order(life.gen(), life.term()), begun);
        add(row, time, "outcome", life.phase() == Phase.FAILED ? life.reason() : "");
      } else if (stored.entry().body() instanceof Body.Result result) {
        add(
            attempts.computeIfAbsent(order(result.gen(), result.term()), begun),
            time,
            "result",
            result.text());
      }
    }
    String before = "";
    for (Map.Entry<Long, Map<String, String>> each : attempts.entrySet()) {
      each.getValue().putIfAbsent("action", next(before));
      before = each.getValue().get("action");
      each.getValue()
          .putIfAbsent("outcome", outcome(each.getKey() == order(task.gen(), task.term()), reason));
    }
    return List.copyOf(attempts.values());
  }

  /** Adds what an entry says to the row of its attempt. */
  private void add(Map<String, String> row, String time, String field, String text) {
    RepairNote.Outcome said = note.outcome(text);
    row.putIfAbsent("time", time);
    said.action().ifPresent(action -> row.put("action", action));
    if (!said.text().isEmpty()) {
      row.put(field, said.text());
    }
  }

  private static long order(int gen, int term) {
    return ((long) gen << 32) + term;
  }

  /**
   * Returns the action of an attempt whose entries do not name it yet: most likely the rule's next
   * step.
   */
  private String next(String before) {
    int step = Math.min(note.steps().indexOf(before) + 1, note.steps().size() - 1);
    return episode.map(Episode::action).map(ActionName::text).orElse(note.steps().get(step));
  }

  /** Returns the outcome of an attempt that did not fail. */
  private String outcome(boolean newest, Reason reason) {
    if (newest && (reason.is(TaskCode.TASK_HELPED) || reason.is(TaskCode.TASK_HELPED_BRIEFLY))) {
      return MessageCatalog.of(reason, "now");
    }
    boolean isNamed = task.status() == TaskStatus.DONE || task.status() == TaskStatus.RUNNING;
    return newest && isNamed ? task.status().word() : "ended";
  }
}
