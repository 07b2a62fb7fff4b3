package io.echofield.swarmkit.tools.it.releases;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.Row;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The fields and JSON types of the answers to one call. It has those that an answer contained, and
 * all that its record declares. Not thread-safe.
 */
final class AnswerShape {
  /** The objects whose keys are data, although no record says so. */
  private static final Pattern KEYED_BY_DATA = Pattern.compile(".*\\.(labels|params|scripts)");

  /** The values in a message, whose names and types depend on its code. */
  private static final Pattern PLACEHOLDERS = Pattern.compile(".*\\.(now_)?fields");

  private final SortedMap<String, SortedSet<String>> typesByPath = new TreeMap<>();

  void add(Map<String, Object> answer) {
    if (answer instanceof Row row) {
      row.source().ifPresent(source -> declareFields("", source.getClass()));
    }
    answer.forEach((name, value) -> observe("." + name, value));
    note(".schema", String.valueOf(answer.get("schema")));
  }

  /** Adds the fields of records that are merged into the answer. */
  void declare(Class<?>... records) {
    Stream.of(records).forEach(record -> declareFields("", record));
  }

  /**
   * Returns lines such as {@code .tasks[].params.* string}. A list or object with known content
   * needs no line of its own.
   */
  Stream<String> lines() {
    return typesByPath.entrySet().stream()
        .filter(field -> field.getValue().size() > 1 || !hasContent(field.getKey()))
        .map(field -> field.getKey() + " " + String.join(" ", field.getValue()));
  }

  private boolean hasContent(String path) {
    return typesByPath.keySet().stream()
        .anyMatch(other -> other.startsWith(path + ".") || other.startsWith(path + "["));
  }

  private void observe(String path, Object value) {
    note(path, value == null ? "null" : jsonType(value.getClass()));
    if (value instanceof Map<?, ?> fields && !PLACEHOLDERS.matcher(path).matches()) {
      boolean isData =
          typesByPath.containsKey(path + ".*") || KEYED_BY_DATA.matcher(path).matches();
      fields.forEach((name, field) -> observe(path + "." + (isData ? "*" : name), field));
    } else if (value instanceof Collection<?> list) {
      list.forEach(element -> observe(path + "[]", element));
    }
  }

  private void declareFields(String path, Class<?> record) {
    for (RecordComponent component : record.getRecordComponents()) {
      Type type = component.getGenericType();
      Type value = component.getType() == Optional.class ? element(type) : type;
      if (JsonRecords.Inlined.class.isAssignableFrom(raw(value))) {
        declareFields(path, raw(value));
      } else {
        String name = component.getName().replaceAll("_$", "").replaceAll("[A-Z]", "_$0");
        declareValue(path + "." + name.toLowerCase(Locale.ROOT), value);
      }
    }
  }

  private void declareValue(String path, Type type) {
    Class<?> raw = raw(type);
    note(path, jsonType(raw));
    if (raw.isRecord()) {
      declareFields(path, raw);
    } else if (raw == List.class && !element(type).equals(Object.class)) {
      declareValue(path + "[]", element(type));
    } else if (raw == Map.class && !element(type).equals(Object.class)) {
      declareValue(path + ".*", element(type));
    }
  }

  private void note(String path, String type) {
    typesByPath.computeIfAbsent(path, any -> new TreeSet<>()).add(type);
  }

  private static String jsonType(Class<?> type) {
    if (type == String.class || type.isEnum()) {
      return "string";
    } else if (type == boolean.class || type == Boolean.class) {
      return "boolean";
    } else if (Set.of(int.class, long.class, Integer.class, Long.class).contains(type)) {
      return "integer";
    } else if (type == double.class || Number.class.isAssignableFrom(type)) {
      return "number";
    } else if (Collection.class.isAssignableFrom(type)) {
      return "list";
    }
    return type.isRecord() || Map.class.isAssignableFrom(type) ? "object" : "any";
  }

  private static Class<?> raw(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  private static Type element(Type type) {
    Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
    return arguments[arguments.length - 1];
  }
}
