package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.ApiAnswer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * A command below {@code echofield}. Picocli fills its options, then calls it.
 *
 * <p>It gets its name from {@code CommandTree}. The footer of its help has the examples.
 */
@Command(footerHeading = "%nExamples%n")
public abstract class Subcommand implements Callable<Integer> {

  /** The global options. Set by {@code CommandEntry}, before picocli parses the arguments. */
  public Globals globals;

  /** Whether the command takes {@code -o csv}. Its formatter then returns those lines. */
  public boolean printsCsv() {
    return false;
  }

  /** Creates a request for the named agent call, such as {@code task.list}. */
  public final AgentRequest request(String name) {
    return new AgentRequest(globals, name);
  }

  /** Prints an answer that has no list, and returns the exit code. */
  public final int print(ApiAnswer answer, AnswerFormatter formatter) {
    return print(answer, "", formatter);
  }

  /** See {@link AnswerPrinter#print(Globals, ApiAnswer, String, AnswerFormatter)}. */
  public final int print(ApiAnswer answer, String listField, AnswerFormatter formatter) {
    return AnswerPrinter.print(globals, answer, listField, formatter);
  }
}
