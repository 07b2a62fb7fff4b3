package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.MessageCatalog;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes a task of a rule: why the rule fired, each attempt with its outcome, and the next step.
 * Called on the driver thread.
 */
final class RepairTimeline {
  private static final int ENTRIES_MAX = 1_100;

  private final SwarmNode node;
  private final TaskView task;
  private final RepairNote note;
  private final Optional<Episode> episode;

  RepairTimeline(SwarmNode node, TaskView task, RepairNote note, Optional<Episode> episode) {
    this.node = node;
    this.task = task;
    this.note = note;
    this.episode = episode;
  }

  /** Returns the timeline of a task, or empty if no rule created it. */
  static Optional<RepairTimeline> of(SwarmNode node, TaskView task) {
    return task.accepted()
        ? RepairNote.of(task)
            .map(note ->
                new RepairTimeline(node, task, note, node.healer().episodeOf(task.id().key())))
        : Optional.empty();
  }

  /** Returns the rule and its attempts. {@code reason} is the reason for the task's status. */
  TaskWhy.Repair repair(Reason reason) {
    return new TaskWhy.Repair(
        note.condition() + " -> " + String.join(", ", note.steps()),
        note.observation(),
        attempts(reason));
  }

  /** Returns a message that explains why the rule fired. */
  String describeTrigger() {
    Reason fired = RuleCode.RULE_FIRED.reason().with("node", node.nameOf(task.creator()));
    return MessageCatalog.of(fired.with("when", note.condition()).with("seen", note.observation()));
  }

  /** Returns the state of the rule, if it is still handling the task. */
  Optional<Reason> ruleState(long nowMillis) {
    if (task.status() == TaskStatus.DONE || task.status() == TaskStatus.CANCELLED) {
      return Optional.empty();
    }
    return episode.map(open -> new RuleReasons(node, nowMillis).of(open));
  }

  /** The details of one attempt, collected from its entries. */
  private static final class AttemptDetails {
    final String time;
    Optional<String> action = Optional.empty();
    Optional<String> failure = Optional.empty();
    Optional<String> result = Optional.empty();

    AttemptDetails(StoredEntry first) {
      time = Documents.time(first.entry().hlc().wallMillis());
    }

    /** Records the action named in an outcome, and returns the remaining text. */
    Optional<String> read(RepairNote.Outcome outcome) {
      action = outcome.action().or(() -> action);
      return Documents.unlessEmpty(outcome.text());
    }
  }

  /** Returns the attempts in the order in which they began. */
  private List<TaskWhy.Attempt> attempts(Reason reason) {
    SortedMap<Long, AttemptDetails> all = new TreeMap<>();
    for (StoredEntry stored : node.ledger().reader().history(task.id().key(), 0, ENTRIES_MAX)) {
      if (stored.entry().body() instanceof Body.Life life) {
        AttemptDetails details =
            all.computeIfAbsent(
                attemptKey(life.gen(), life.term()), any -> new AttemptDetails(stored));
        String text = life.phase() == Phase.FAILED ? life.reason() : "";
        details.failure = details.read(note.outcome(text)).or(() -> details.failure);
      } else if (stored.entry().body() instanceof Body.Result result) {
        AttemptDetails details =
            all.computeIfAbsent(
                attemptKey(result.gen(), result.term()), any -> new AttemptDetails(stored));
        details.result = details.read(note.outcome(result.text())).or(() -> details.result);
      }
    }
    List<TaskWhy.Attempt> attempts = new ArrayList<>();
    String action = "";
    for (Map.Entry<Long, AttemptDetails> each : all.entrySet()) {
      AttemptDetails details = each.getValue();
      action = details.action.orElse(guessAction(action));
      String defaultOutcome = outcome(each.getKey() == attemptKey(task.gen(), task.term()), reason);
      attempts.add(
          new TaskWhy.Attempt(
              action, details.failure.orElse(defaultOutcome), details.result, details.time));
    }
    return attempts;
  }

  private static long attemptKey(int gen, int term) {
    return ((long) gen << 32) + term;
  }

  /**
   * Guesses the action of an attempt that has not recorded one yet: most likely the rule's next
   * step.
   */
  private String guessAction(String previousAction) {
    int step = Math.min(note.steps().indexOf(previousAction) + 1, note.steps().size() - 1);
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
