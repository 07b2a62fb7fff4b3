package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.RiskClass;
import java.util.List;
import java.util.Map;

/**
 * Creates an action from a script in the shared settings. The action contains the text, so no file
 * can be missing, damaged or out of date.
 */
public final class SharedScript {
  /** Name of the parameter that holds the script's text. */
  public static final String TEXT = "script_text";

  private SharedScript() {}

  /** Returns the action for a script, or the reason why the script is invalid. */
  public static Decoded<Action> toAction(ActionName name, String text) {
    return ScriptHeader.read(text)
        .fold(header -> toAction(name, text, header), Decoded.Rejected::new);
  }

  private static Decoded<Action> toAction(ActionName name, String text, ScriptHeader header) {
    if (header.asRoot()) {
      return new Decoded.Rejected<>(
          "a shared script never runs as root; remove `# as: root`, or install it in "
              + Orders.FOLDER
              + " on each machine");
    }
    Map<String, String> fixed =
        Map.of(
            ScriptHandler.FILE,
            name.text(),
            ScriptHandler.TIMEOUT,
            Long.toString(header.timeoutMillis()),
            TEXT,
            text);
    return new Decoded.Accepted<>(
        Action.of(name.text(), Orders.SCRIPT, RiskClass.R2, fixed, List.of())
            .withHelp(header.help().isEmpty() ? "runs a shared script" : header.help()));
  }

  /** Whether an action runs a shared script. */
  public static boolean isSharedScript(Action action) {
    return action.handler().equals(Orders.SCRIPT) && action.fixed().containsKey(TEXT);
  }
}
