package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.JsonText;
import java.io.PrintStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints the pages of a list as one answer: one table, one JSON document, or lines of JSON. */
final class ListPrinter {
  private static final String NEXT = "next";

  private final Globals globals;
  private final String listField;
  private final AnswerFormatter formatter;
  private boolean isStarted;

  ListPrinter(Globals globals, String listField, AnswerFormatter formatter) {
    this.globals = globals;
    this.listField = listField;
    this.formatter = formatter;
  }

  /**
   * Prints a page.
   *
   * @param answer the agent's document
   * @param rows the elements of its list to print
   * @param hasMore whether another page follows
   * @return false if the reader closed the output, as {@code | head} does
   */
  boolean print(Map<String, Object> answer, List<?> rows, boolean hasMore) {
    PrintStream out = globals.terminal().out();
    if (rows.isEmpty() && hasMore) {
      return true; // Defer the heading until a page has rows.
    }
    switch (globals.format()) {
      case TABLE, CSV -> table(answer, rows, hasMore).forEach(out::println);
      case JSON -> json(out, answer, rows, hasMore);
      case JSONL -> rows.forEach(row -> out.println(JsonText.of(row)));
    }
    isStarted = true;
    return !out.checkError();
  }

  /** Returns the lines of a page. Only the first page has the heading. */
  private List<String> table(Map<String, Object> answer, List<?> rows, boolean hasMore) {
    Map<String, Object> shown = new LinkedHashMap<>(answer);
    shown.put(listField, rows);
    if (hasMore) {
      shown.remove(NEXT);
    }
    List<String> lines = formatter.lines(new AnswerFields(shown), globals.colours(), Instant.now());
    return isStarted ? lines.subList(1, lines.size()) : lines;
  }

  /**
   * Writes a page of the JSON document. The list follows the other fields of the first page; {@code
   * next} of the last page comes at the end.
   */
  private void json(PrintStream out, Map<String, Object> answer, List<?> rows, boolean hasMore) {
    if (!isStarted) {
      Map<String, Object> others = new LinkedHashMap<>(answer);
      others.remove(NEXT);
      others.remove(listField);
      String text = JsonText.of(others);
      out.print(text.substring(0, text.length() - 1) + "," + JsonText.of(listField) + ":[");
    }
    String comma = isStarted ? "," : "";
    for (Object row : rows) {
      out.print(comma + JsonText.of(row));
      comma = ",";
    }
    if (!hasMore) {
      Object next = answer.get(NEXT);
      out.println(next == null ? "]}" : "],\"next\":" + JsonText.of(next) + "}");
    }
  }
}
