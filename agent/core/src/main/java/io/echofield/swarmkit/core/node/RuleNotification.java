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
 * The message of a rule's {@code notify} action that has no address. It is stored in the ledger,
 * where the nodes that send alerts read it.
 *
 * @param actionName the name of the rule's action
 */
public record RuleNotification(String text, String actionName) {
  /** The action name of the completed tasks that carry notifications. */
  public static final ActionName ACTION = new ActionName("swarm-notify");

  /** Maximum length of a notification in bytes. */
  private static final int TEXT_BYTES_MAX = 400;

  /** Returns the command that writes this notification to the ledger. */
  public Command.RecordTask toCommand() {
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put("text", Utf8.clip(text, TEXT_BYTES_MAX));
    parameters.put("via", actionName);
    return new Command.RecordTask(ACTION, parameters);
  }

  /** Reads the notification from a task's original parameters; empty if the task carries none. */
  public static Optional<RuleNotification> of(TaskView task) {
    Map<String, String> parameters = task.body().spec().parameters();
    boolean isRecord =
        task.body().action().equals(ACTION) && task.target().equals(Optional.of(task.creator()));
    if (!isRecord) {
      return Optional.empty();
    }
    return Optional.ofNullable(parameters.get("text"))
        .map(text -> new RuleNotification(text, parameters.getOrDefault("via", "")));
  }
}
