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

  private AgentRequirement requirement = AgentRequirement.DEFAULT;
  private Supplier<String> progressText = () -> "waiting";
  private String dryRunText = "";
  private UnaryOperator<ApiAnswer> answerMapper = UnaryOperator.identity();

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
  public AgentRequest require(AgentRequirement needed) {
    requirement = needed;
    return this;
  }

  /** Sets the progress text for a terminal, such as {@code joining}. */
  public AgentRequest withProgress(String text) {
    return withProgress(() -> text);
  }

  /** Like {@link #withProgress(String)}, for a text that changes during the call. */
  public AgentRequest withProgress(Supplier<String> text) {
    progressText = text;
    return this;
  }

  /** Sets what {@code --dry-run} prints instead of the call; empty if the call changes nothing. */
  public AgentRequest withDryRunText(String text) {
    dryRunText = text;
    return this;
  }

  /** Sets a function that inspects each answer first and may change its exit code. */
  public AgentRequest mapAnswer(UnaryOperator<ApiAnswer> function) {
    answerMapper = function;
    return this;
  }

  /** Sends the call over an open connection, even with {@code --dry-run}. */
  public ApiAnswer send(AgentCalls agent) {
    return answerMapper.apply(ProgressDisplay.call(globals, agent, name, arguments, progressText));
  }

  /** Like {@link #send}; throws {@link Failure} if the answer is an error. */
  public AnswerFields sendChecked(AgentCalls agent) {
    return AnswerPrinter.check(send(agent));
  }

  /** Like {@link #sendChecked(AgentCalls)}, with an agent that is opened for this call alone. */
  public AnswerFields sendChecked() {
    try (AgentCalls agent = globals.agent(requirement)) {
      return sendChecked(agent);
    }
  }

  /** Like {@link #print(String, AnswerFormatter)}, for an answer that has no list. */
  public int print(AnswerFormatter formatter) {
    return print("", formatter);
  }

  /**
   * Opens the agent, makes the call, prints the answer and returns the exit code.
   *
   * @param listField field whose elements {@code -o jsonl} prints one by one
   */
  public int print(String listField, AnswerFormatter formatter) {
    if (globals.isDryRun() && !dryRunText.isEmpty()) {
      return DryRun.print(globals, dryRunText);
    }
    try (AgentCalls agent = globals.agent(requirement)) {
      return AnswerPrinter.print(globals, send(agent), listField, formatter);
    }
  }
}
