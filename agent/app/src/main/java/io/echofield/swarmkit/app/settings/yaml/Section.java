package io.echofield.swarmkit.app.settings.yaml;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.remedy.YesNo;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads the keys of one mapping of a configuration file.
 *
 * <p>A key counts as known once a reader has requested it; {@link #finish} reports all other keys
 * as errors. A key without a value counts as missing.
 */
public final class Section {
  private static final String NOT_SUPPORTED = " is not supported by this version; ";

  private final String path;
  private final Yaml.Mapping mapping;
  private final Faults faults;
  private final TreeSet<String> knownKeys = new TreeSet<>();

  /** Known keys that take a list. */
  private final Set<String> listKeys = new TreeSet<>();

  /**
   * Creates a reader for one mapping.
   *
   * @param path the prefix of its keys in error messages: empty, or ending with a dot
   */
  public Section(String path, Yaml.Mapping mapping, Faults faults) {
    this.path = path;
    this.mapping = mapping;
    this.faults = faults;
  }

  public Origin origin() {
    return mapping.at();
  }

  public List<Yaml.Entry> entries() {
    return mapping.entries();
  }

  /** Returns a key's entry and marks the key as known; empty if it is missing or has no value. */
  public Optional<Yaml.Entry> entry(String key) {
    knownKeys.add(key);
    return mapping.entries().stream()
        .filter(entry -> entry.key().equals(key) && !(entry.value() instanceof Yaml.Nothing))
        .findFirst();
  }

  /** Reads a single value; an invalid value is reported and counts as missing. */
  public <T> Optional<SourcedValue<T>> value(String key, Function<String, Decoded<T>> read) {
    return entry(key).flatMap(entry -> value(path + key, entry.value(), read));
  }

  /** As {@link #value(String, Function)}, for a reader that needs no origin. */
  public <T> Optional<T> parse(String key, Function<String, Decoded<T>> read) {
    return value(key, read).map(SourcedValue::value);
  }

  /**
   * Parses a given YAML node as a single value.
   *
   * @param name the key's name in error messages
   */
  public <T> Optional<SourcedValue<T>> value(
      String name, Yaml value, Function<String, Decoded<T>> read) {
    if (!(value instanceof Yaml.Scalar scalar)) {
      reportError(
          value.at(), name + ": must be a single value, not " + value.describe() + "; write one");
      return Optional.empty();
    }
    return read.apply(scalar.text())
        .fold(
            good -> Optional.of(new SourcedValue<>(good, scalar.at())),
            reason -> {
              reportError(scalar.at(), name + ": " + reason);
              return Optional.empty();
            });
  }

  public Optional<SourcedValue<Boolean>> flag(String key) {
    return value(key, ValueReader::flag);
  }

  public Optional<SourcedValue<Long>> duration(String key, long minMillis, long maxMillis) {
    return value(key, text -> ValueReader.duration(text, minMillis, maxMillis));
  }

  /** Returns the mapping under a key. Call {@link #finish} on it after reading. */
  public Optional<Section> section(String key) {
    return entry(key).flatMap(entry -> section(path + key, entry.value()));
  }

  /** Returns a given YAML node as a section, or reports that it is not a mapping. */
  public Optional<Section> section(String name, Yaml value) {
    if (value instanceof Yaml.Mapping nested) {
      return Optional.of(new Section(name + ".", nested, faults));
    }
    reportError(
        value.at(),
        name
            + ": must be a mapping, not "
            + KeyAdvice.describeNonMapping(value)
            + KeyAdvice.namesakeAdvice(name, value));
    return Optional.empty();
  }

  /** Reads the list under a key. An overlong list is reported and truncated. */
  public Optional<SourcedValue<List<Yaml>>> items(String key, int itemsMax) {
    listKeys.add(key);
    Optional<Yaml.Entry> entry = entry(key);
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    Yaml value = entry.get().value();
    if (!(value instanceof Yaml.Items list)) {
      reportError(
          value.at(),
          path
              + key
              + ": must be a list, not "
              + value.describe()
              + "; write [a, b] or lines with `-`");
      return Optional.empty();
    }
    return Optional.of(new SourcedValue<>(atMost(itemsMax, path + key, list.items()), value.at()));
  }

  /** Returns the first items, and reports a fault if there are more. */
  private List<Yaml> atMost(int itemsMax, String name, List<Yaml> items) {
    if (items.size() > itemsMax) {
      reportError(
          items.get(itemsMax).at(), name + ": more than " + itemsMax + " items; remove some");
    }
    return items.stream().limit(itemsMax).toList();
  }

  /** Reads a scalar or a list of scalars. Invalid values are reported and skipped. */
  public <T> Optional<SourcedValue<List<T>>> valueList(
      String key, int itemsMax, Function<String, Decoded<T>> read) {
    listKeys.add(key);
    return entry(key).map(entry -> valueList(path + key, entry.value(), itemsMax, read));
  }

  /** As {@link #valueList(String, int, Function)}, for a given YAML node. */
  public <T> SourcedValue<List<T>> valueList(
      String name, Yaml value, int itemsMax, Function<String, Decoded<T>> read) {
    List<Yaml> items = value instanceof Yaml.Items list ? list.items() : List.of(value);
    List<T> texts = new ArrayList<>();
    for (Yaml item : atMost(itemsMax, name, items)) {
      value(name, item, read).ifPresent(text -> texts.add(text.value()));
    }
    return new SourcedValue<>(texts, value.at());
  }

  /** Reports an error if a key that only other versions support is present. */
  public void rejectUnsupported(String key) {
    entry(key).ifPresent(entry -> rejectUnsupported(entry, "remove it"));
  }

  /** Reports an error if a key has any value but the only one that this version supports. */
  public void rejectUnless(String key, String allowedValue) {
    entry(key)
        .filter(
            entry -> !(entry.value() instanceof Yaml.Scalar value && hasValue(value, allowedValue)))
        .ifPresent(entry -> rejectUnsupported(entry, "remove it or write " + allowedValue));
  }

  private static boolean hasValue(Yaml.Scalar value, String allowedValue) {
    return YesNo.of(value.text()).map(String::valueOf).orElse(value.text()).equals(allowedValue);
  }

  private void rejectUnsupported(Yaml.Entry entry, String advice) {
    reportError(entry.at(), "`" + path + entry.key() + "`" + NOT_SUPPORTED + advice);
  }

  /** Reports every key that no reader asked for. */
  public void finish() {
    for (Yaml.Entry entry : mapping.entries()) {
      if (!knownKeys.contains(entry.key())) {
        String advice =
            KeyAdvice.forUnknownKey(path, mapping, entry, knownKeys, listKeys::contains);
        reportError(entry.at(), "unknown key " + Wording.quote(path + entry.key()) + "; " + advice);
      }
    }
  }

  /**
   * As {@link #finish}, and reports known keys without a value too, for sections in which a default
   * would not be what the user wants.
   */
  public void finishWithValues() {
    mapping.entries().stream()
        .map(Yaml.Entry::key)
        .filter(knownKeys::contains)
        .forEach(this::requireValue);
    finish();
  }

  /** Reports a key without a value. */
  public void requireValue(String key) {
    mapping.entries().stream()
        .filter(entry -> entry.key().equals(key) && entry.value() instanceof Yaml.Nothing)
        .forEach(entry -> reportMissingValue(entry, "write one or remove the key"));
  }

  /** Reports that a key has no value, and what to do. */
  public void reportMissingValue(Yaml.Entry entry, String advice) {
    reportError(entry.at(), path + entry.key() + ": has no value; " + advice);
  }

  /**
   * Returns advice if a key without a value is probably the rest of the preceding value, cut off by
   * a comma.
   */
  public Optional<String> splitValueAdvice(Yaml.Entry entry, boolean takesList) {
    return KeyAdvice.splitValueAdvice(mapping, entry, knownKeys, key -> takesList);
  }

  /** Reports a configuration error at the given location. */
  public void reportError(Origin origin, String message) {
    faults.add(origin, message);
  }

  /** The name of this section. */
  public String name() {
    return path.substring(0, Math.max(0, path.length() - 1));
  }

  /** The name of a key in this section. */
  public String name(String key) {
    return path + key;
  }
}
