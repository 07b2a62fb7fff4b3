package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.ledger.Body;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Typed access to the arguments of one call. An invalid argument causes an {@link
 * IllegalArgumentException} that names it.
 */
public record Arguments(Map<String, Object> values) {

  public String text(String name) {
    return optionalText(name)
        .orElseThrow(() -> new IllegalArgumentException("`" + name + "` is missing"));
  }

  /** Returns a time such as {@code 2026-12-24T18:00:00Z}, or another {@link PointInTime}. */
  public Instant time(String name) {
    String text = text(name);
    return PointInTime.parse(text, ZonedDateTime.now(ZoneId.systemDefault()))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "`%s` must be a time like 2026-12-24T18:00:00Z but was \"%s\""
                    .formatted(name, text)));
  }

  public Optional<String> optionalText(String name) {
    return Optional.ofNullable(values.get(name)).map(Object::toString);
  }

  public long number(String name, long defaultValue, long min, long max) {
    Object value = values.get(name);
    if (value == null) {
      return defaultValue;
    }
    if (!(value instanceof Number number)
        || number.doubleValue() < min
        || number.doubleValue() > max) {
      throw new IllegalArgumentException(
          "`"
              + name
              + "` must be "
              + (value instanceof Number ? "" : "a number from ")
              + min
              + " to "
              + max
              + " but was "
              + (value instanceof String ? "the string \"" + value + "\"" : value));
    }
    // Round up, because 0 often means "no limit".
    return number.doubleValue() > number.longValue() ? number.longValue() + 1 : number.longValue();
  }

  public boolean flag(String name) {
    return Boolean.TRUE.equals(values.get(name));
  }

  /** Returns a list argument as strings, or an empty list if the argument is missing. */
  public List<String> list(String name) {
    List<String> texts = new ArrayList<>();
    if (values.get(name) instanceof List<?> list) {
      list.forEach(each -> texts.add(String.valueOf(each)));
    }
    return texts;
  }

  public SortedMap<String, String> stringMap(String name) {
    SortedMap<String, String> texts = new TreeMap<>();
    if (values.get(name) instanceof Map<?, ?> map) {
      map.forEach((key, value) -> texts.put(String.valueOf(key), String.valueOf(value)));
    }
    return texts;
  }

  /** Returns whether the string is a valid request ID. The ID becomes the salt of its task. */
  public static boolean isRequestId(String text) {
    return text.matches("[0-9a-f]{" + 2 * Body.Create.SALT_BYTES + "}");
  }
}
