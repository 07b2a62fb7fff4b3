package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.order.TransferKind;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Recognises the requests that the dashboard's buttons can send. Has no side effects. */
final class ButtonRequests {
  private static final Set<String> ORDER_ARGUMENTS =
      Set.of("action", "on", "params", "batch", "risked", "check", "unchecked");
  private static final Set<String> OTHER_ARGUMENTS =
      Set.of("id", "on", "about", "until", "reason", "service");

  private ButtonRequests() {}

  /** Whether a dashboard button could have sent this mutating call with these arguments. */
  static boolean isAllowed(String call, Map<String, Object> arguments) {
    if (!call.equals("task.add")) {
      return OTHER_ARGUMENTS.containsAll(arguments.keySet());
    }
    return ORDER_ARGUMENTS.containsAll(arguments.keySet())
        && arguments.get("action") instanceof String name
        && ActionName.isLegal(name)
        && isOffered(new ActionName(name), arguments);
  }

  private static boolean isOffered(ActionName action, Map<String, Object> arguments) {
    if (Stream.of(TransferKind.LOGS, TransferKind.OUTPUT)
        .anyMatch(kind -> kind.action().equals(action))) {
      return true;
    }
    // Without parameters, the name refers to a script, not to the built-in action.
    boolean forOperators =
        (action.equals(RemoteCommands.ACTION)
                || Stream.of(TransferKind.values()).anyMatch(kind -> kind.action().equals(action)))
            && !Map.of().equals(arguments.getOrDefault("params", Map.of()));
    return !forOperators
        && !arguments.containsKey("unchecked")
        && !InternalTasks.isInternal(action, TaskStatus.DONE);
  }
}
