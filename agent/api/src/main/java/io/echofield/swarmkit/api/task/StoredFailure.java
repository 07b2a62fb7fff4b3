package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.FromMembers;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.SafetyGate;
import io.echofield.swarmkit.remedy.ScriptEnd;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why an attempt failed, read from the text in the ledger.
 *
 * <p>Only this class and {@code MissingConsent} may look into such a text, and it must: the ledger
 * stores no code, and released versions write these texts. Their wording is therefore wire format
 * and never changes.
 */
enum StoredFailure implements Reason.Code {
  // Another attempt cannot succeed.
  FAILED_PARAMETER_MISSING("parameter (\\S+) is missing"),
  FAILED_PARAMETER_INVALID("parameter (\\S+) must .*"),
  FAILED_PARAMETER_UNKNOWN("parameter (\\S+) .+"),
  /** The same text, for the input of a command. */
  FAILED_NO_INPUT("parameter stdin is not declared here"),
  FAILED_TOO_LATE(SafetyGate.EXPIRED),
  FAILED_OPEN_SWARM(SafetyGate.OPEN_SWARM + ".*"),
  FAILED_STALE_EPOCH("stale epoch.*"),
  FAILED_NO_MEMBER(".*" + SafetyGate.NO_MEMBER),
  // It can, perhaps after a change of the configuration.
  FAILED_UNSUPPORTED(ActionCatalog.UNSUPPORTED),
  /** The same text, in a task for the order {@code upgrade}. */
  FAILED_NO_UPGRADES(ActionCatalog.UNSUPPORTED),
  /** The same text, in a task that runs a command. */
  FAILED_NO_COMMANDS(ActionCatalog.UNSUPPORTED),
  /** The text of an expired task, although its creator's clock says otherwise. */
  FAILED_CLOCK_AHEAD(SafetyGate.EXPIRED),
  FAILED_BY_SETTING("the setting " + FromMembers.SETTING + ".*"),
  FAILED_NO_ORDERS(Pattern.quote(Orders.NOT_ACCEPTED)),
  FAILED_NO_SERVICE(Orders.NO_SERVICE),
  FAILED_BAD_SCRIPT(Orders.BAD_SCRIPT + ".*"),
  FAILED_SCRIPT_LATE(ScriptEnd.KILLED + ".*"),
  /** The same text, in a task that runs a command. */
  FAILED_COMMAND_LATE(ScriptEnd.KILLED + ".*"),
  FAILED_SCRIPT(ScriptEnd.ENDED + ".*"),
  FAILED_LIMIT("refused: the limit of (\\S+) is .*"),
  FAILED_FOLDER("refused to clean.*"),
  FAILED_NO_OPERATOR(".* (?:is not an operator|may not ask for|lacks the capability)\\b.*"),
  FAILED_OTHERWISE(".*");

  private final Pattern text;

  StoredFailure(String text) {
    this.text = Pattern.compile(text, Pattern.DOTALL);
  }

  /** Like {@link #read(String, boolean)}, and more exact for some actions. */
  static Reason read(ActionName action, String stored, boolean isOver) {
    Reason kind = read(stored, isOver);
    if (action.equals(RemoteCommands.ACTION)) {
      if (FAILED_NO_INPUT.text.matcher(stored).matches()) {
        return FAILED_NO_INPUT.reason();
      }
      return kind.is(FAILED_UNSUPPORTED)
          ? FAILED_NO_COMMANDS.reason()
          : kind.is(FAILED_SCRIPT_LATE) ? FAILED_COMMAND_LATE.reason() : kind;
    }
    return kind.is(FAILED_UNSUPPORTED) && action.equals(UpgradeConsent.ACTION)
        ? FAILED_NO_UPGRADES.reason()
        : kind;
  }

  /** {@code isOver}: whether the task's latest start time has passed. */
  static Reason read(String stored, boolean isOver) {
    for (StoredFailure failure : values()) {
      Matcher found = failure.text.matcher(stored);
      if (found.matches()) {
        return found.groupCount() > 0
            ? failure.reason().with("parameter", found.group(1))
            : (isOver ? FAILED_TOO_LATE : failure).reason();
      }
    }
    throw new IllegalStateException("the last pattern matches every text");
  }

  /** Returns whether only a new task can succeed after this failure. */
  static boolean needsNewTask(Reason reason) {
    return reason.code() instanceof StoredFailure kind && kind.compareTo(FAILED_UNSUPPORTED) < 0;
  }
}
