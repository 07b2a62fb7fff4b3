package io.echofield.swarmkit.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;

/**
 * The answer to a call.
 *
 * @param exit the exit code of the command line: see {@link Exit}
 * @param document JSON that begins with {@code schema}; an error has the schema {@code
 *     echofield.error/1}, the field {@code error} and perhaps {@code next}
 */
public record ApiAnswer(int exit, Map<String, Object> document) {
  public static final String ERROR_SCHEMA = "echofield.error/1";

  public static ApiAnswer error(int exit, String error, String next) {
    return new ApiAnswer(
        exit,
        new Row().with("schema", ERROR_SCHEMA).with("error", error).withNonEmpty("next", next));
  }

  /**
   * Returns this answer if it is not an error.
   *
   * @throws CallRefusal if it is an error
   */
  public ApiAnswer orRefuse() {
    if (isError()) {
      throw new CallRefusal(exit, text("error"), String.valueOf(document.getOrDefault("next", "")));
    }
    return this;
  }

  /** Returns whether the call was sent but not answered, so that the agent may have executed it. */
  public boolean isUnanswered() {
    return document.containsKey(Documents.UNANSWERED);
  }

  public boolean isError() {
    return ERROR_SCHEMA.equals(document.get("schema"));
  }

  /**
   * Returns a field as text.
   *
   * @param path the field's name, or the path to a nested field: {@code "task", "status"}
   * @throws NoSuchElementException if there is no such field; its message is the answer's error if
   *     it has one
   */
  public String text(String... path) {
    Object value = document;
    for (String name : path) {
      value = value instanceof Map<?, ?> fields ? fields.get(name) : null;
    }
    if (value == null) {
      throw missingField(String.join(".", path));
    }
    return value.toString();
  }

  /**
   * Returns the rows of a list, such as {@code tasks} of {@code task.list}.
   *
   * @throws NoSuchElementException as {@link #text} does
   */
  public List<Map<String, Object>> rows(String name) {
    if (!(document.get(name) instanceof List<?> list)) {
      throw missingField(name);
    }
    List<Map<String, Object>> rows = new ArrayList<>();
    for (Object row : list) {
      Map<String, Object> fields = new LinkedHashMap<>();
      ((Map<?, ?>) row).forEach((key, value) -> fields.put((String) key, value));
      rows.add(fields);
    }
    return rows;
  }

  private NoSuchElementException missingField(String field) {
    return new NoSuchElementException(
        isError()
            ? String.valueOf(document.get("error"))
            : document.get("schema") + " has no field " + field);
  }
}
