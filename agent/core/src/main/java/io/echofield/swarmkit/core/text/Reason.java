package io.echofield.swarmkit.core.text;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A structured explanation: a code and its fields, without any text. Logic depends on the code;
 * only {@code api.MessageCatalog} turns a reason into sentences.
 *
 * @param fields each a {@code String}, {@code Long}, {@code List<String>}, {@link Time}, {@link
 *     Span} or another reason
 */
public record Reason(Code code, SortedMap<String, Object> fields) {
  /**
   * A reason code. Implemented by enums, whose constant names are unique across all
   * implementations.
   */
  public interface Code {
    String name();

    /** Returns the name for JSON, metrics and message catalogues: {@code cut-off}. */
    default String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a reason of this kind that has no fields yet. */
    default Reason reason() {
      return new Reason(this, new TreeMap<>());
    }
  }

  /** A moment by this node's wall clock. */
  public record Time(long wallMillis) {}

  /** A length of time. */
  public record Span(long millis) {}

  public Reason {
    fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
  }

  public boolean is(Code other) {
    return code.equals(other);
  }

  /** Returns a copy with one more field. An empty string is ignored. */
  public Reason with(String name, String text) {
    return text.isEmpty() ? this : put(name, text);
  }

  public Reason with(String name, long number) {
    return put(name, number);
  }

  /** Returns a copy with one more field. An empty list is ignored. */
  public Reason with(String name, List<String> texts) {
    return texts.isEmpty() ? this : put(name, List.copyOf(texts));
  }

  public Reason with(String name, Reason cause) {
    return put(name, cause);
  }

  public Reason withTime(String name, long wallMillis) {
    return put(name, new Time(wallMillis));
  }

  public Reason withSpan(String name, long millis) {
    return put(name, new Span(millis));
  }

  private Reason put(String name, Object value) {
    SortedMap<String, Object> more = new TreeMap<>(fields);
    more.put(name, value);
    return new Reason(code, more);
  }

  /** Returns a string field; an empty string if it is absent. */
  public String text(String name) {
    return fields.get(name) instanceof String text ? text : "";
  }

  /** Returns the nested reason stored in the given field, if any. */
  public Optional<Reason> cause(String name) {
    return fields.get(name) instanceof Reason cause ? Optional.of(cause) : Optional.empty();
  }
}
