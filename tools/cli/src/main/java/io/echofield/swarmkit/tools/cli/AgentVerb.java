package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.tools.show.Doc;
import io.echofield.swarmkit.tools.show.Paint;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A command that makes one call to an agent and prints the answer. */
abstract class AgentVerb implements Callable<Integer> {
  private final Globals globals;
  private final String name;
  private final String listField;

  /**
   * @param name of the call: {@code task.list}
   * @param listField field of the answer with its list; empty if it has none
   */
  AgentVerb(Globals globals, String name, String listField) {
    this.globals = globals;
    this.name = name;
    this.listField = listField;
  }

  AgentVerb(Globals globals, String name) {
    this(globals, name, "");
  }

  /** Returns the name of the call, which may depend on options. */
  String callName() {
    return name;
  }

  /** Adds the arguments of the call. */
  void arguments(Map<String, Object> arguments) {}

  /** Returns what the call needs, if it is more than a quick answer. */
  Effort effort() {
    return Effort.USUAL;
  }

  /** Returns the field whose elements {@code -o jsonl} prints one by one. */
  String listField() {
    return listField;
  }

  abstract List<String> lines(Doc answer, Paint paint, Instant now);

  /** Returns the answer to print. A subclass may change its exit code. */
  ApiAnswer judge(ApiAnswer answer) {
    return answer;
  }

  /**
   * Returns what {@code --dry-run} prints instead of the call; empty if the call changes nothing.
   */
  String intent() {
    return "";
  }

  /** Returns the progress text for a terminal, such as {@code joining}. */
  String doing() {
    return "waiting";
  }

  final Globals globals() {
    return globals;
  }

  @Override
  public Integer call() {
    if (globals.isDryRun() && !intent().isEmpty()) {
      return DryRun.say(globals, intent());
    }
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments(arguments);
    try (AgentCalls agent = globals.agent(effort())) {
      return Answers.print(globals, judge(ask(agent, arguments)), listField(), this::lines);
    }
  }

  final ApiAnswer ask(AgentCalls agent, Map<String, Object> arguments) {
    return Progress.call(globals, agent, callName(), arguments, doing());
  }
}
