package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.text.FailureText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The actions that operators may currently order on this machine: its scripts, and with {@value
 * #SETTING} also {@value #RESTART} and {@value #REBOOT}. Orders run in dry-run mode too, and
 * concurrently with repairs.
 *
 * @param accepted the value of {@value #SETTING}
 * @param errorByScript the reason and advice for each script that cannot be run, by file name
 */
public record Orders(
    boolean accepted, List<Action> actions, SortedMap<String, String> errorByScript) {
  public static final String SETTING = "accept.orders";
  public static final String RESTART = "restart";
  public static final String REBOOT = "reboot";

  /**
   * Parameter that makes {@value #REBOOT} confirm that the machine is back up. Versions without
   * this feature reject the parameter.
   */
  public static final String CONFIRM = "confirm";

  /** Name of the handler of all scripts. */
  public static final String SCRIPT = "script";

  /** The folder that holds the scripts of an installed node. */
  public static final String FOLDER = "/etc/echofield/actions.d";

  public static final Orders NONE = new Orders(false, List.of(), new TreeMap<>());

  public Orders {
    actions = List.copyOf(actions);
    errorByScript = Collections.unmodifiableSortedMap(new TreeMap<>(errorByScript));
  }

  /** Whether this is an order that needs {@value #SETTING}. */
  public static boolean isBuiltIn(String name) {
    return name.equals(RESTART) || name.equals(REBOOT);
  }

  public Optional<Action> action(ActionName name) {
    return actions.stream().filter(action -> action.name().equals(name)).findFirst();
  }

  /** Returns the failure reason for a task whose action this node does not offer. */
  String refusal(ActionName missing) {
    String name = missing.text();
    if (isBuiltIn(name) && !accepted) {
      return FailureText.NO_ORDERS;
    } else if (name.equals(RESTART)) {
      return FailureText.NO_SERVICE;
    }
    return scriptError(missing).map(FailureText::badScript).orElse(ActionCatalog.UNSUPPORTED);
  }

  /**
   * Returns why an action's script cannot be run. The script's file extension is ignored in the
   * lookup.
   */
  public Optional<String> scriptError(ActionName action) {
    return errorByScript.entrySet().stream()
        .filter(fault -> (fault.getKey() + ".").startsWith(action + "."))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
