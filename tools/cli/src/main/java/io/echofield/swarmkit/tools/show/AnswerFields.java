package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.JsonRecords;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the fields of an agent's answer.
 *
 * <p>A missing field, or one of another type, reads as empty, zero or false: the agent may be an
 * older version.
 */
public record AnswerFields(Map<String, Object> fields) {
  private static final Pattern FIELD = Pattern.compile("\\{(\\w+)}");

  public static AnswerFields of(ApiAnswer answer) {
    return new AnswerFields(answer.document());
  }

  /**
   * Calls the agent without arguments and returns the answer's fields. After an error, the expected
   * fields read as missing.
   */
  public static AnswerFields of(AgentCalls agent, String call) {
    return of(agent.call(call, Map.of()));
  }

  /** Returns these fields as the record from which the agent wrote them. */
  public <T extends Record> T as(Class<T> type) {
    return JsonRecords.read(type, fields);
  }

  public String text(String name) {
    Object value = fields.get(name);
    return value == null ? "" : value.toString();
  }

  /** Returns a field as printable text, or {@code fallback} if it is missing or empty. */
  String printableOr(String name, String fallback) {
    return Table.printable(text(name).isEmpty() ? fallback : text(name));
  }

  /** Replaces each <code>{name}</code> in a constant text by that field, made printable. */
  String fill(String template) {
    return FIELD
        .matcher(template)
        .replaceAll(name -> Matcher.quoteReplacement(printableOr(name.group(1), "")));
  }

  /** As {@link #fill}, for several lines. */
  List<String> lines(String... templates) {
    return Stream.of(templates).map(this::fill).toList();
  }

  /** Formats a numeric field with a noun in singular or plural, such as {@code 3 tasks}. */
  String formatCount(String name, String noun) {
    return Plural.of(number(name), noun);
  }

  /** Joins the named fields, skipping empty ones. */
  String join(String separator, String... names) {
    return Lines.joinNonEmpty(separator, Stream.of(names).map(this::text).toArray(String[]::new));
  }

  public boolean has(String name) {
    return fields.get(name) != null;
  }

  public long number(String name) {
    return fields.get(name) instanceof Number number ? number.longValue() : 0;
  }

  /** Returns a numeric field as a double. */
  public double doubleValue(String name) {
    return fields.get(name) instanceof Number number ? number.doubleValue() : 0;
  }

  public boolean flag(String name) {
    return Boolean.TRUE.equals(fields.get(name));
  }

  public AnswerFields doc(String name) {
    return new AnswerFields(asMap(fields.get(name)));
  }

  public List<AnswerFields> docs(String name) {
    return elements(name).stream().map(element -> new AnswerFields(asMap(element))).toList();
  }

  public List<String> texts(String name) {
    return elements(name).stream().map(String::valueOf).toList();
  }

  private List<?> elements(String name) {
    return fields.get(name) instanceof List<?> list ? list : List.of();
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> asMap(Object value) {
    return value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
  }
}
