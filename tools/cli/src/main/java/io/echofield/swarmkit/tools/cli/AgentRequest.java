package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Builds and sends one call to the agent. */
public final class AgentRequest {

  private final Globals globals;
  private final String name;
  private final Map<String, Object> arguments = new LinkedHashMap<>();

  private AgentRequirement effort = AgentRequirement.USUAL;
  private Supplier<String> doing = () -> "waiting";
  private String intent = "";
  private UnaryOperator<ApiAnswer> judge = UnaryOperator.identity();

  AgentRequest(Globals globals, String name) {
    this.globals = globals;
    this.name = name;
  }

  /** Sets an argument. Ignores a null value, which stands for an omitted option. */
  public AgentRequest with(String argument, Object value) {
    if (value != null) {
      arguments.put(argument, value);
    }
    return this;
  }

  /** Like {@link #with}, only if the condition holds. */
  public AgentRequest withIf(boolean condition, String argument, Object value) {
    return condition ? with(argument, value) : this;
  }

  /** Sets the call's timeout and its other requirements on the agent. */
  public AgentRequest effort(AgentRequirement needed) {
    effort = needed;
    return this;
  }

  /** Sets the progress text for a terminal, such as {@code joining}. */
  public AgentRequest doing(String text) {
    return doing(() -> text);
  }

  /** Like {@link #doing(String)}, for a text that changes during the call. */
  public AgentRequest doing(Supplier<String> text) {
    doing = text;
    return this;
  }

  /** Sets what {@code --dry-run} prints instead of the call; empty if the call changes nothing. */
  public AgentRequest intent(String text) {
    intent = text;
    return this;
  }

  /** Sets a function that inspects each answer first and may change its exit code. */
  public AgentRequest judgedBy(UnaryOperator<ApiAnswer> function) {
    judge = function;
    return this;
  }

  /** Sends the call over an open connection, even with {@code --dry-run}. */
  public ApiAnswer send(AgentCalls agent) {
    return judge.apply(ProgressDisplay.call(globals, agent, name, arguments, doing));
  }

  /** Like {@link #send}; throws {@link Failure} if the answer is an error. */
  public AnswerFields ask(AgentCalls agent) {
    return AnswerPrinter.check(send(agent));
  }

  /** Like {@link #ask(AgentCalls)}, with an agent that is opened for this call alone. */
  public AnswerFields ask() {
    try (AgentCalls agent = globals.agent(effort)) {
      return ask(agent);
    }
  }

  /** Like {@link #print(String, AnswerFormatter)}, for an answer that has no list. */
  public int print(AnswerFormatter page) {
    return print("", page);
  }

  /**
   * Opens the agent, makes the call, prints the answer and returns the exit code.
   *
   * @param listField field whose elements {@code -o jsonl} prints one by one
   */
  public int print(String listField, AnswerFormatter page) {
    if (globals.isDryRun() && !intent.isEmpty()) {
      return DryRun.say(globals, intent);
    }
    try (AgentCalls agent = globals.agent(effort)) {
      return AnswerPrinter.print(globals, send(agent), listField, page);
    }
  }
}
