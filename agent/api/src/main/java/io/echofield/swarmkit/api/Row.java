package io.echofield.swarmkit.api;

import java.util.LinkedHashMap;
import java.util.Optional;

/** A JSON object of an answer, with its fields in the order in which they were added. */
public final class Row extends LinkedHashMap<String, Object> {
  private static final long serialVersionUID = 1L;

  transient Optional<Record> source = Optional.empty();

  /** Returns the record from which {@link Documents#of(String, Record)} wrote this document. */
  public Optional<Record> source() {
    return source;
  }

  /** Adds the fields of a record. An existing field keeps its position and gets the new value. */
  public Row with(Record fields) {
    putAll(JsonRecords.write(fields));
    return this;
  }

  /** Adds a field. An {@link Optional} is unwrapped, and omitted if empty. */
  public Row with(String name, Object value) {
    Optional<?> given = value instanceof Optional<?> maybe ? maybe : Optional.of(value);
    given.ifPresent(present -> put(name, present));
    return this;
  }

  /** Adds a string field unless the string is empty. */
  public Row withNonEmpty(String name, String text) {
    return text.isEmpty() ? this : with(name, text);
  }

  /** Returns this document as the answer of a call that succeeded. */
  public ApiAnswer ok() {
    return new ApiAnswer(Exit.OK, this);
  }
}
