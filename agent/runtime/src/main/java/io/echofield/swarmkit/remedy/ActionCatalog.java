package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.text.FailureText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The actions that tasks may name on this node: the fixed set from its configuration, and its
 * {@link Orders}, which can change at run time. An order takes precedence over a configured action
 * of the same name. Thread-safe.
 */
public final class ActionCatalog {
  /** Reason with which a task for an unknown action fails. */
  public static final String UNSUPPORTED = FailureText.UNSUPPORTED;

  public static final String NOTIFY = "notify";
  public static final String COLLECT_DIAGNOSTICS = "collect-diagnostics";
  public static final String CLEAN_OWN_TEMP = "clean-own-temp";
  public static final String CLEAN_DIRECTORY = "clean-directory";

  /** Maximum size of a notification's text, and of any parameter value, in UTF-8 bytes. */
  public static final int NOTIFY_BYTES_MAX = 512;

  private final SortedMap<ActionName, Action> actions = new TreeMap<>();

  private final Supplier<Orders> orders;

  /** Creates a catalog without orders. */
  public ActionCatalog(List<Action> actions) {
    this(actions, () -> Orders.NONE);
  }

  /**
   * Creates a catalog.
   *
   * @throws IllegalArgumentException if two actions have the same name
   */
  public ActionCatalog(List<Action> actions, Supplier<Orders> orders) {
    this.orders = orders;
    for (Action action : actions) {
      if (this.actions.put(action.name(), action) != null) {
        throw new IllegalArgumentException("two actions are called " + action.name());
      }
    }
  }

  /**
   * Returns the actions that every node has without configuration: {@code notify} and {@code
   * collect-diagnostics} of class R0, and {@code clean-own-temp} of class R1.
   *
   * @param ownTemp absolute path of the node's own folder for temporary files
   */
  public static List<Action> builtIn(String ownTemp) {
    Parameter text = Parameter.required("text", new Parameter.Text(NOTIFY_BYTES_MAX));
    Parameter.Span hourToYear =
        new Parameter.Span(TimeUnit.HOURS.toMillis(1), TimeUnit.DAYS.toMillis(366));
    Parameter olderThan = Parameter.optional("older_than", hourToYear, "7d");
    Map<String, String> ownFolder = Map.of("path", ownTemp, "recursive", "true");
    return List.of(
        Action.of(NOTIFY, NOTIFY, RiskClass.R0, Map.of(), List.of(text)),
        Action.of(COLLECT_DIAGNOSTICS, COLLECT_DIAGNOSTICS, RiskClass.R0, Map.of(), List.of()),
        Action.of(CLEAN_OWN_TEMP, CLEAN_DIRECTORY, RiskClass.R1, ownFolder, List.of(olderThan)));
  }

  /** Returns whether an action changes nothing on any node, so that it needs no approval. */
  public static boolean isHarmless(ActionName action) {
    return List.of(NOTIFY, COLLECT_DIAGNOSTICS).contains(action.text());
  }

  public Orders orders() {
    return orders.get();
  }

  public boolean isOrder(ActionName name) {
    return orders().action(name).isPresent();
  }

  /** Returns the actions that rules may use. */
  public ActionCatalog withoutOrders() {
    return new ActionCatalog(List.copyOf(actions.values()));
  }

  public Optional<Action> action(ActionName name) {
    return orders().action(name).or(() -> Optional.ofNullable(actions.get(name)));
  }

  /** Returns all actions in the order of their names. */
  public List<Action> actions() {
    SortedMap<ActionName, Action> all = new TreeMap<>(actions);
    orders().actions().forEach(order -> all.put(order.name(), order));
    return new ArrayList<>(all.values());
  }

  /**
   * Checks the parameters of a task.
   *
   * @return the parameters for the handler: fixed ones, given ones and defaults; or the reason to
   *     refuse the task, {@value #UNSUPPORTED} for an unknown action
   */
  public Decoded<SortedMap<String, String>> check(ActionName name, Map<String, String> given) {
    return action(name)
        .map(action -> check(action, given))
        .orElseGet(() -> new Decoded.Rejected<>(UNSUPPORTED));
  }

  /** Checks the parameters of a task for an action that is known. */
  public static Decoded<SortedMap<String, String>> check(Action action, Map<String, String> given) {
    SortedMap<String, String> left = new TreeMap<>(given);
    SortedMap<String, String> merged = new TreeMap<>(action.fixed());
    for (Parameter parameter : action.variable()) {
      Optional<String> value =
          Optional.ofNullable(left.remove(parameter.name())).or(parameter::defaultValue);
      if (value.isEmpty()) {
        return new Decoded.Rejected<>(FailureText.missingParameter(parameter.name()));
      }
      Optional<String> fault = parameter.kind().fault(value.get());
      if (fault.isPresent()) {
        return new Decoded.Rejected<>(FailureText.parameter(parameter.name(), fault.get()));
      }
      merged.put(parameter.name(), parameter.kind().canonical(value.get()));
    }
    if (!left.isEmpty()) {
      String other = left.firstKey();
      return new Decoded.Rejected<>(
          action.fixed().containsKey(other)
              ? FailureText.parameter(other, "is fixed here")
              : FailureText.undeclaredParameter(other));
    }
    return new Decoded.Accepted<>(merged);
  }
}
