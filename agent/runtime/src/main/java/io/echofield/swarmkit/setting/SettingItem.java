package io.echofield.swarmkit.setting;

import io.echofield.swarmkit.core.id.Decoded;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Gives access to the keys of one item of a {@link Setting.Structured} setting. Not thread-safe.
 *
 * <p>A bad value is reported with its line, and reads as missing. Keys that the reader never asks
 * for, and keys without a value, are reported too. {@link ValueReader} has parsers.
 */
public interface SettingItem {
  boolean has(String key);

  /** Returns the value of an optional key. */
  <T> Optional<T> value(String key, Function<String, Decoded<T>> parser);

  /**
   * Returns the value of a required key. If it is missing, reports an error with {@code advice} as
   * the advice.
   */
  default <T> Optional<T> required(String key, Function<String, Decoded<T>> parser, String advice) {
    if (!has(key)) {
      reportError(key, "is missing; " + advice);
    }
    return value(key, parser);
  }

  /** Returns the values of a key that takes a single value or a list. An empty list is reported. */
  <T> List<T> values(String key, int itemsMax, Function<String, Decoded<T>> parser);

  /** Returns the keys nested under a key; empty if it is missing or has a plain value. */
  Optional<List<String>> childKeys(String key);

  /** Returns the names and values below a key, such as {@code params: {size: 3}}. */
  <T> SortedMap<String, T> pairs(
      String key,
      int itemsMax,
      Function<String, Decoded<String>> names,
      Function<String, Decoded<T>> parser);

  /** Reports an error in the item as a whole, in the form "problem; advice". */
  void reportError(String reason);

  /** As {@link #reportError(String)}, for one key. */
  void reportError(String key, String reason);
}
