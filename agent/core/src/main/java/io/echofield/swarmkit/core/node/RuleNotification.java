package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The text of a rule's {@code notify} without an address, as the ledger has it for the nodes that
 * send alerts. Pure.
 *
 * @param via the name of the rule's action
 */
public record RuleNotification(String text, String via) {
  /** The action of the finished task that carries a text. */
  public static final ActionName ACTION = new ActionName("swarm-notify");

  /** No alert is longer. */
  private static final int TEXT_BYTES_MAX = 400;

  /** Returns the command that writes it. */
  public Command.RecordTask record() {
    SortedMap<String, String> facts = new TreeMap<>();
    facts.put("text", Utf8.clip(text, TEXT_BYTES_MAX));
    facts.put("via", via);
    return new Command.RecordTask(ACTION, facts);
  }

  /** Reads the text of a task as its creator wrote it; empty if it carries none. */
  public static Optional<RuleNotification> of(TaskView task) {
    Map<String, String> facts = task.body().spec().parameters();
    boolean isRecord =
        task.body().action().equals(ACTION) && task.target().equals(Optional.of(task.creator()));
    if (!isRecord) {
      return Optional.empty();
    }
    return Optional.ofNullable(facts.get("text"))
        .map(text -> new RuleNotification(text, facts.getOrDefault("via", "")));
  }
}
