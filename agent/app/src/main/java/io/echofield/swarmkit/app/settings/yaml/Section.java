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
 * <p>Each key that a reader asks for is known; {@link #finish} reports all others as faults. A key
 * without a value counts as missing.
 */
public final class Section {
  private static final String NOT_SUPPORTED = " is not supported by this version; ";

  private final String path;
  private final Yaml.Mapping mapping;
  private final Faults faults;
  private final TreeSet<String> known = new TreeSet<>();

  /** Known keys that take a list. */
  private final Set<String> lists = new TreeSet<>();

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

  public Origin at() {
    return mapping.at();
  }

  public List<Yaml.Entry> entries() {
    return mapping.entries();
  }

  /** Returns a key's entry and marks the key as known; empty if it is missing or has no value. */
  public Optional<Yaml.Entry> entry(String key) {
    known.add(key);
    return mapping.entries().stream()
        .filter(entry -> entry.key().equals(key) && !(entry.value() instanceof Yaml.Nothing))
        .findFirst();
  }

  /** Reads a single value; a bad one is reported and counts as missing. */
  public <T> Optional<SourcedValue<T>> value(String key, Function<String, Decoded<T>> read) {
    return entry(key).flatMap(entry -> value(path + key, entry.value(), read));
  }

  /** As {@link #value(String, Function)}, for a reader that needs no origin. */
  public <T> Optional<T> given(String key, Function<String, Decoded<T>> read) {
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
      fault(value.at(), name + ": must be a single value, not " + value.kind() + "; write one");
      return Optional.empty();
    }
    return read.apply(scalar.text())
        .fold(
            good -> Optional.of(new SourcedValue<>(good, scalar.at())),
            reason -> {
              fault(scalar.at(), name + ": " + reason);
              return Optional.empty();
            });
  }

  /**
   * Parses a value either strictly, as this version does, or leniently, as an earlier release did.
   */
  public interface Versions<T> {
    Decoded<T> read(String text, boolean strict);
  }

  /**
   * Returns a reader that also accepts input that only earlier releases allowed, and records it as
   * a {@linkplain Faults#tolerate tolerated} fault.
   */
  public <T> Function<String, Decoded<T>> tolerant(String name, Origin at, Versions<T> reader) {
    return text -> {
      Decoded<T> now = reader.read(text, true);
      if (now instanceof Decoded.Rejected<T> rejected
          && reader.read(text, false) instanceof Decoded.Accepted<T> accepted) {
        faults.tolerate(at, name + ": " + rejected.reason());
        return accepted;
      }
      return now;
    };
  }

  /** As {@link #tolerant(String, Origin, Versions)}, for the value of a key. */
  public <T> Function<String, Decoded<T>> tolerant(String key, Versions<T> reader) {
    return tolerant(name(key), entry(key).map(found -> found.value().at()).orElse(at()), reader);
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
    if (value instanceof Yaml.Mapping below) {
      return Optional.of(new Section(name + ".", below, faults));
    }
    fault(value.at(), name + ": must be a mapping, not " + KeyAdvice.noKeys(value));
    return Optional.empty();
  }

  /** Reads the list under a key; one that is too long is reported and shortened. */
  public Optional<SourcedValue<List<Yaml>>> items(String key, int itemsMax) {
    lists.add(key);
    Optional<Yaml.Entry> entry = entry(key);
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    Yaml value = entry.get().value();
    if (!(value instanceof Yaml.Items list)) {
      fault(
          value.at(),
          path
              + key
              + ": must be a list, not "
              + value.kind()
              + "; write [a, b] or lines with `-`");
      return Optional.empty();
    }
    return Optional.of(new SourcedValue<>(atMost(itemsMax, path + key, list.items()), value.at()));
  }

  /** Returns the first items, and reports a fault if there are more. */
  private List<Yaml> atMost(int itemsMax, String name, List<Yaml> items) {
    if (items.size() > itemsMax) {
      fault(items.get(itemsMax).at(), name + ": more than " + itemsMax + " items; remove some");
    }
    return items.stream().limit(itemsMax).toList();
  }

  /** Reads a list of single values, or just one; bad ones are reported and left out. */
  public <T> Optional<SourcedValue<List<T>>> texts(
      String key, int itemsMax, Function<String, Decoded<T>> read) {
    lists.add(key);
    return entry(key).map(entry -> texts(path + key, entry.value(), itemsMax, read));
  }

  /** As {@link #texts(String, int, Function)}, for a given YAML node. */
  public <T> SourcedValue<List<T>> texts(
      String name, Yaml value, int itemsMax, Function<String, Decoded<T>> read) {
    List<Yaml> items = value instanceof Yaml.Items list ? list.items() : List.of(value);
    List<T> texts = new ArrayList<>();
    for (Yaml item : atMost(itemsMax, name, items)) {
      value(name, item, read).ifPresent(text -> texts.add(text.value()));
    }
    return new SourcedValue<>(texts, value.at());
  }

  /** Reports an error if a key that only other versions support is present. */
  public void unsupported(String key) {
    entry(key).ifPresent(entry -> unsupported(entry, "remove it"));
  }

  /** Reports an error if a key has any value but the only one that this version supports. */
  public void unsupportedUnless(String key, String only) {
    entry(key)
        .filter(entry -> !(entry.value() instanceof Yaml.Scalar value && says(value, only)))
        .ifPresent(entry -> unsupported(entry, "remove it or write " + only));
  }

  private static boolean says(Yaml.Scalar value, String only) {
    return YesNo.of(value.text()).map(String::valueOf).orElse(value.text()).equals(only);
  }

  private void unsupported(Yaml.Entry entry, String next) {
    fault(entry.at(), "`" + path + entry.key() + "`" + NOT_SUPPORTED + next);
  }

  /** Reports every key that no reader asked for. */
  public void finish() {
    for (Yaml.Entry entry : mapping.entries()) {
      if (!known.contains(entry.key())) {
        String advice =
            isLarge()
                ? "remove it"
                : KeyAdvice.unknown(path, mapping, entry, known, lists::contains);
        fault(entry.at(), "unknown key " + Wording.shown(path + entry.key()) + "; " + advice);
      }
    }
  }

  /**
   * As {@link #finish}, and reports known keys without a value too, for sections in which a default
   * would not be what the user wants.
   */
  public void finishWithValues() {
    mapping.entries().stream().map(Yaml.Entry::key).filter(known::contains).forEach(this::valued);
    finish();
  }

  /** Reports a key without a value. */
  public void valued(String key) {
    mapping.entries().stream()
        .filter(entry -> entry.key().equals(key) && entry.value() instanceof Yaml.Nothing)
        .forEach(entry -> noValue(entry, "write one or remove the key"));
  }

  /** Reports that a key has no value, and what to do. */
  public void noValue(Yaml.Entry entry, String next) {
    fault(entry.at(), path + entry.key() + ": has no value; " + next);
  }

  /**
   * Returns advice if a key without a value is probably the rest of the preceding value, cut off by
   * a comma.
   */
  public Optional<String> cutValue(Yaml.Entry entry, boolean takesList) {
    return isLarge()
        ? Optional.empty()
        : KeyAdvice.cutValue(mapping, entry, known, key -> takesList);
  }

  /**
   * Returns whether the mapping has too many keys for advice, which compares each key with all
   * others.
   */
  private boolean isLarge() {
    return mapping.entries().size() > YamlReader.KEYS_MAX;
  }

  /** Reports a configuration error at the given location. */
  public void fault(Origin at, String message) {
    faults.add(at, message);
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
