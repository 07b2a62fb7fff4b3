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
   * @param parser returns the value of a string, or says what is allowed
   * @param formatter returns a value as {@code config show} prints it
   */
  record Single<T>(
      String name, T byDefault, Function<String, Decoded<T>> parser, Function<T, String> formatter)
      implements Setting<T> {
    public Single {
      requireName(name);
    }
  }

  /**
   * A list, each item of which has keys of its own.
   *
   * @param itemName returns what follows the setting's name in {@code config show}; an item whose
   *     name an earlier one has is an error
   * @param formatter returns an item as {@code config show} prints it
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
    /** Returns empty only after a fault was reported. {@code earlier}: the items before it. */
    Optional<E> read(SettingItem item, List<E> earlier);
  }

  /** A list that the agent fills from other settings; the file has no key for it. */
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

  /** Declares a whole number from {@code min}, which is not negative, to {@code max}. */
  static Single<Integer> number(String name, int byDefault, int min, int max) {
    return new Single<>(
        name, byDefault, text -> ValueReader.whole(text, min, max), String::valueOf);
  }

  /** Declares a duration such as {@code 30s}; all values are milliseconds. */
  static Single<Long> duration(String name, long defaultMillis, long minMillis, long maxMillis) {
    return new Single<>(
        name, defaultMillis, text -> ValueReader.duration(text, minMillis, maxMillis), Spans::text);
  }

  /** Declares a string; {@link ValueReader} has parsers. */
  static Single<String> string(
      String name, String byDefault, Function<String, Decoded<String>> parser) {
    return new Single<>(name, byDefault, parser, text -> text);
  }
}
