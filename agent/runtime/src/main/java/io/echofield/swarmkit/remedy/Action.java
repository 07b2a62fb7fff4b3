package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Declares a named operation that tasks and rules may use: which handler runs it and with which
 * parameters.
 *
 * @param handler name of the {@link RemediationHandler} that runs it
 * @param risk how much harm it can do, which decides who may request it
 * @param fixed parameters that no task can change
 * @param variable parameters that a task may or must set; any other parameter is refused
 * @param ownRulesOnly true for an action that is written directly in a rule of this node: other
 *     members cannot request it
 * @param help a one-line description; if it is empty, {@link ActionHelp} describes the handler
 */
public record Action(
    ActionName name,
    String handler,
    RiskClass risk,
    SortedMap<String, String> fixed,
    List<Parameter> variable,
    boolean ownRulesOnly,
    String help) {
  public Action {
    fixed = Collections.unmodifiableSortedMap(new TreeMap<>(fixed));
    variable = List.copyOf(variable);
    for (Parameter parameter : variable) {
      if (fixed.containsKey(parameter.name())) {
        throw new IllegalArgumentException(
            "parameter " + parameter.name() + " of " + name + " is both fixed and variable");
      }
    }
    if (variable.stream().map(Parameter::name).distinct().count() < variable.size()) {
      throw new IllegalArgumentException("a variable parameter of " + name + " is declared twice");
    }
  }

  /** Declares an action without help text. */
  public Action(
      ActionName name,
      String handler,
      RiskClass risk,
      SortedMap<String, String> fixed,
      List<Parameter> variable,
      boolean ownRulesOnly) {
    this(name, handler, risk, fixed, variable, ownRulesOnly, "");
  }

  /** Declares an action that tasks may request, without help text. */
  public Action(
      ActionName name,
      String handler,
      RiskClass risk,
      SortedMap<String, String> fixed,
      List<Parameter> variable) {
    this(name, handler, risk, fixed, variable, false);
  }

  /** Returns a copy with the given help text. */
  public Action withHelp(String line) {
    return new Action(name, handler, risk, fixed, variable, ownRulesOnly, line);
  }

  /** Declares an action that tasks may request, without help text. */
  public static Action of(
      String name,
      String handler,
      RiskClass risk,
      Map<String, String> fixed,
      List<Parameter> variable) {
    return new Action(new ActionName(name), handler, risk, new TreeMap<>(fixed), variable);
  }
}
