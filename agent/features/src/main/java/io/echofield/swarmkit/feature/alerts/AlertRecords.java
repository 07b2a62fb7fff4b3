package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.api.record.RecordFacts;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.RuleAlert;
import io.echofield.swarmkit.core.alert.RuleWatch;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RuleNotification;
import io.echofield.swarmkit.core.time.Spans;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Declares the records about alerts. Their codecs and their index are in the core, because the
 * simulator runs the decisions that depend on them.
 */
final class AlertRecords {
  /**
   * The record types for alerts. The first type retains the records of all four, so that the index
   * is scanned only once.
   */
  static final List<RecordType<?>> TYPES =
      List.of(
          type(
                  AlertTasks.INCIDENT,
                  AlertTasks::incident,
                  facts -> facts.parameters().getOrDefault("alarm", "an alert was sent"))
              .withRetention(AlertRecords::recordsToKeep),
          type(
              AlertTasks.NOTICES,
              AlertTasks::senderDeclaration,
              facts ->
                  facts.authorName()
                      + (facts.get("sends").equals("yes") ? " sends alerts" : " sends no alerts")),
          type(
              AlertTasks.PRESENCE,
              AlertTasks::presence,
              facts -> describePresence(facts) + facts.withPrefix(": ", "reason")),
          type(
              RuleNotification.ACTION,
              RuleNotification::of,
              facts -> "rule alert" + facts.withPrefix(": ", "text")));

  private AlertRecords() {}

  private static <T> RecordType<T> type(
      ActionName action,
      Function<TaskView, Optional<T>> codec,
      Function<RecordFacts, String> summary) {
    return RecordType.released(
            action.text(), RecordType.Writers.MEMBERS, (task, tasks) -> codec.apply(task), summary)
        .withRetention(client -> List.of());
  }

  /**
   * Returns the records that retention must keep: open and recent incidents, unsent alerts, and the
   * latest announcement on each subject.
   */
  private static Set<TaskKey> recordsToKeep(NodeClient client) {
    // A new index reads all records, and marks those that no longer apply.
    AlertIndex index = new AlertIndex();
    client.repeatUntilDone(index::catchUp);
    Set<TaskKey> needed =
        new HashSet<>(client.<Collection<TaskKey>>query(core -> AlertIndex.records(core.ledger())));
    if (!index.senders().isEmpty()) {
      RuleWatch rules = new RuleWatch(Set.of(RuleAlert.Cause.NOTIFY), index, 0);
      client.repeatUntilDone(rules::catchUp);
      needed.addAll(rules.queuedTasks(System.currentTimeMillis()));
    }
    return needed;
  }

  private static String describePresence(RecordFacts facts) {
    String machine = facts.getWithNames("machine", "a machine");
    String seconds = facts.get("until");
    String until =
        seconds.matches("[0-9]{1,11}")
            ? " until "
                + ReturnTimeFormat.text(
                    Instant.ofEpochSecond(Long.parseLong(seconds)),
                    Instant.now(),
                    ZoneId.systemDefault())
            : "";
    String withoutEnd =
        AlertTasks.hasExtent(facts.get("about")) ? " was acknowledged" : " needs attention again";
    return switch (facts.get("is")) {
      case "always", "expect_always" -> machine + " is expected to be always on";
      case "sometimes", "expect_sometimes" ->
          machine
              + " comes and goes"
              + (facts.get("longest").matches("[0-9]{1,11}")
                  ? ", for up to " + Spans.text(1_000 * Long.parseLong(facts.get("longest")))
                  : "");
      case "away" -> machine + " is away" + until;
      case "here" -> machine + " is not away any more";
      case "off" -> machine + " switches itself off" + until;
      case "restart" -> machine + " restarts";
      case "stays" -> machine + " keeps running";
      case "paused" -> machine + " was paused" + until;
      case "paused_swarm" -> machine + " paused the swarm" + until;
      case "known" ->
          "a problem of " + machine + (until.isEmpty() ? withoutEnd : " is known" + until);
      default -> "presence update for " + machine;
    };
  }
}
