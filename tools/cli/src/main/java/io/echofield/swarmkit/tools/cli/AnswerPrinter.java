package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.JsonText;
import io.echofield.swarmkit.tools.show.Table;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints answers and errors in the format that the user chose. */
public final class AnswerPrinter {

  private AnswerPrinter() {}

  /**
   * Prints an answer.
   *
   * @param listField field whose elements {@code -o jsonl} prints one by one, or several, separated
   *     by commas; empty if the answer has no list
   * @return the exit code
   */
  public static int print(
      Globals globals, ApiAnswer answer, String listField, AnswerFormatter formatter) {
    AnswerFields doc = check(answer);
    PrintStream out = globals.terminal().out();
    switch (globals.format()) {
      case TABLE, CSV ->
          formatter.lines(doc, globals.colours(), Instant.now()).forEach(out::println);
      case JSON -> out.println(JsonText.of(answer.document()));
      case JSONL -> {
        List<List<?>> lists = new ArrayList<>();
        for (String field : listField.split(",", -1)) {
          if (answer.document().get(field) instanceof List<?> list) {
            lists.add(list);
          }
        }
        if (!lists.isEmpty()) {
          lists.stream()
              .flatMap(List::stream)
              .forEach(element -> out.println(JsonText.of(element)));
        } else {
          out.println(JsonText.of(answer.document()));
        }
      }
    }
    out.flush();
    return answer.exit();
  }

  /**
   * Returns the fields of an answer.
   *
   * @throws Failure if the answer is an error
   */
  public static AnswerFields check(ApiAnswer answer) {
    AnswerFields doc = AnswerFields.of(answer);
    if (answer.isError()) {
      throw new Failure(
          answer.exit() == Exit.OK ? Exit.FAILED : answer.exit(),
          doc.text("error"),
          doc.text("next"));
    }
    return doc;
  }

  /**
   * Prints a failure as one line on standard error, and as a document on standard output if the
   * format is JSON.
   */
  public static int print(Globals globals, Failure failure) {
    if (globals.format().isJson()) {
      globals.terminal().out().println(JsonText.of(failure.answer().document()));
    }
    String next = failure.next().isEmpty() ? "" : "; " + failure.next();
    printError(globals, failure.message() + next, failure);
    return failure.exit();
  }

  /** Prints one line on standard error, with {@code -v} also the stack trace. */
  public static void printError(Globals globals, String line, Throwable thrown) {
    PrintStream err = globals.terminal().err();
    String prefix = globals.errorColours().red("echofield:");
    err.println(prefix + " " + Table.printable(line.strip().replaceAll("\\s*\\R\\s*", " ")));
    if (globals.isVerbose()) {
      thrown.printStackTrace(err);
    }
  }

  /** Handles an exception of a command and returns the exit code. */
  public static int handleException(Globals globals, String[] arguments, Exception thrown)
      throws IOException, InterruptedException {
    if (thrown instanceof OwnerProcess.SwitchRequired owner) {
      try {
        return owner.run(arguments);
      } catch (Failure afterwards) {
        return print(globals, afterwards);
      }
    }
    if (thrown instanceof Failure failure) {
      return print(globals, failure);
    }
    String message =
        Optional.ofNullable(thrown.getMessage()).orElse(thrown.getClass().getSimpleName());
    return print(
        globals, new Failure(Exit.FAILED, message, "run it again with -v for details", thrown));
  }
}
