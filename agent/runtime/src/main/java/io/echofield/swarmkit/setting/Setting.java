package io.echofield.swarmkit.setting;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.time.Spans;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A key of the configuration file that a feature declares, with its default. */
public sealed interface Setting<T> {
  /** Returns {@code KEY} or {@code SECTION.KEY}, in lower case. */
  String name();

  T byDefault();

  /**
   * A setting that is written as one value.
   *
   * @param parser parses a string, or rejects it with a description of the allowed values
   * @param formatter formats a value for {@code config show}
   */
  record Single<T>(
      String name, T byDefault, Function<String, Decoded<T>> parser, Function<T, String> formatter)
      implements Setting<T> {
    public Single {
      requireName(name);
    }
  }

  /**
   * A list setting whose items have keys of their own.
   *
   * @param itemName returns an item's key suffix in {@code config show}; duplicate names are an
   *     error
   * @param formatter formats an item for {@code config show}
   */
  record Structured<E>(
      String name,
      int itemsMax,
      ItemReader<E> reader,
      Function<E, String> itemName,
      Function<E, String> formatter)
      implements Setting<List<E>> {
    public Structured {
      requireName(name);
    }

    @Override
    public List<E> byDefault() {
      return List.of();
    }

    /** Returns the key under which {@code config show} lists an item. */
    public String key(E item) {
      return name + "." + itemName.apply(item);
    }
  }

  /** Reads one item of a {@link Structured} setting. */
  interface ItemReader<E> {
    /** Reads an item, given the items before it. Returns empty only after reporting an error. */
    Optional<E> read(SettingItem item, List<E> earlier);
  }

  /**
   * A list setting that the agent derives from other settings; it has no key in the configuration
   * file.
   */
  record Derived<E>(String name) implements Setting<List<E>> {
    @Override
    public List<E> byDefault() {
      return List.of();
    }
  }

  private static void requireName(String name) {
    if (!name.matches("[a-z][a-z0-9_]*(\\.[a-z][a-z0-9_]*)?")) {
      throw new IllegalArgumentException(
          "a setting's name must be KEY or SECTION.KEY in lower case, but was " + name);
    }
  }

  /** Declares a setting that is true or false. */
  static Single<Boolean> flag(String name, boolean byDefault) {
    return new Single<>(name, byDefault, ValueReader::flag, String::valueOf);
  }

  /** Declares an integer setting from {@code min}, which must not be negative, to {@code max}. */
  static Single<Integer> number(String name, int byDefault, int min, int max) {
    return new Single<>(
        name, byDefault, text -> ValueReader.integer(text, min, max), String::valueOf);
  }

  /** Declares a duration such as {@code 30s}; all values are milliseconds. */
  static Single<Long> duration(String name, long defaultMillis, long minMillis, long maxMillis) {
    return new Single<>(
        name, defaultMillis, text -> ValueReader.duration(text, minMillis, maxMillis), Spans::text);
  }

  /** Declares a string setting. See {@link ValueReader} for parsers. */
  static Single<String> string(
      String name, String byDefault, Function<String, Decoded<String>> parser) {
    return new Single<>(name, byDefault, parser, text -> text);
  }
}
