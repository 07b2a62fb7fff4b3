package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * A command that lists many elements. It requests a page, prints it and requests the next, so that
 * neither the agent nor this process holds the whole list.
 *
 * <p>Programs get the whole list; a terminal gets the beginning and a hint on how to see the rest.
 */
public abstract class PagedCommand extends Subcommand {
  /** Number of rows requested per page. A page takes the agent a few hundredths of a second. */
  private static final long PAGE_ROWS = 250;

  /** Default for {@code --limit} when printing to a terminal. */
  private static final long TERMINAL_ROWS = 100;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "show at most N rows (default: all; on a terminal " + TERMINAL_ROWS + ")")
  private Long limit;

  @Option(
      names = "--after",
      paramLabel = "POSITION",
      description = "continue an earlier listing after this position")
  private String cursor;

  /** Converts the value of {@code --after} for the agent. */
  protected Object parseCursor(String typed) {
    return typed;
  }

  /**
   * Prints all pages and returns the exit code.
   *
   * @param listField field of each answer with its part of the list
   */
  public final int printPages(AgentRequest request, String listField, AnswerFormatter formatter) {
    if (cursor != null) {
      request.with("after", parseCursor(cursor));
    }
    ListPrinter printer = new ListPrinter(globals, listField, formatter);
    try (AgentCalls agent = globals.agent()) {
      long left = rowLimit();
      while (true) {
        ApiAnswer answer = request.with("limit", Math.min(left, PAGE_ROWS)).send(agent);
        AnswerPrinter.check(answer);
        List<?> rows =
            answer.document().get(listField) instanceof List<?> list ? newRows(list) : List.of();
        left -= rows.size();
        Object next = answer.document().get("next");
        boolean more = next != null && left > 0;
        if (!printer.print(answer.document(), rows, more) || !more) {
          return answer.exit();
        }
        request.with("after", next);
      }
    }
  }

  /** Returns the rows of a page that no earlier page contained. */
  protected List<?> newRows(List<?> rows) {
    return rows;
  }

  private long rowLimit() {
    boolean isInteractive = globals.format() == Format.TABLE && globals.terminal().outIsTerminal();
    long defaultLimit = isInteractive ? TERMINAL_ROWS : Long.MAX_VALUE;
    return limit != null ? limit : defaultLimit;
  }
}
