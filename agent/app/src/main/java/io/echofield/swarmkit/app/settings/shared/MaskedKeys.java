package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the settings that release 0.2.0 does not know into comments, because it refuses a whole
 * shared text for one unknown key. The text travels and is stored in that form, so it stays valid
 * after a downgrade. All lines keep their numbers.
 */
public final class MaskedKeys {
  /** The keys that are new in 0.3. A later release needs an instance with its own marker. */
  public static final MaskedKeys SINCE_0_3 =
      new MaskedKeys("#since-0.3:", List.of("collect", "health.checks.mqtt", "health.readings"));

  private final String marker;
  private final Pattern mask;
  private final List<String> keys;

  /** {@code keys} may be nested, such as {@code health.checks.disk}. */
  MaskedKeys(String marker, List<String> keys) {
    this.marker = marker;
    this.mask = Pattern.compile("(?md)^(?:[^#\n]*\\} )?" + Pattern.quote(marker));
    this.keys = List.copyOf(keys);
  }

  /** Returns the new keys that a text has, masked or not. */
  public List<String> foundIn(String yaml) {
    return entries(unmask(yaml)).stream().flatMap(entry -> newKeys("", entry)).toList();
  }

  /**
   * Comments out each top-level section that has a new key. The section's other keys are repeated
   * in its first line.
   */
  public String mask(String yaml) {
    String plain = unmask(yaml);
    List<String> lines = new ArrayList<>(List.of(plain.split("\n", -1)));
    int end = plain.endsWith("\n") ? lines.size() - 1 : lines.size();
    List<Yaml.Entry> sections = entries(plain);
    for (int i = sections.size() - 1; i >= 0; i--) {
      Yaml.Entry section = sections.get(i);
      int start = Math.min(end, section.at().line() - 1);
      if (start < end && newKeys("", section).findAny().isPresent()) {
        lines.subList(start, end).replaceAll(line -> marker + line);
        String indent = " ".repeat(section.at().column() - 1);
        withoutNewKeys("", section)
            .ifPresent(
                rest ->
                    lines.set(start, indent + NewerKeys.inOneLine(rest) + " " + lines.get(start)));
      }
      end = start;
    }
    return String.join("\n", lines);
  }

  /** Returns the text as it was written. */
  public String unmask(String yaml) {
    return mask.matcher(yaml).replaceAll("");
  }

  /** Adds a fault if masking would change the other settings of a valid text. */
  void check(String file, String yaml, Faults faults) {
    Faults ofMasked = new Faults();
    String actual = NewerKeys.toFlowMapping(NewerKeys.entries(mask(yaml), ofMasked).stream());
    String expected = NewerKeys.toFlowMapping(withoutNewKeys("", entries(unmask(yaml))).stream());
    if (!ofMasked.isEmpty() || !actual.equals(expected)) {
      faults.add(
          Origin.file(file),
          String.join(", ", foundIn(yaml))
              + " cannot be hidden from earlier releases; begin a line with each top-level key, and use no anchors across them");
    }
  }

  private Stream<String> newKeys(String prefix, Yaml.Entry entry) {
    String key = prefix + entry.key();
    if (keys.contains(key)) {
      return Stream.of(key);
    }
    return entry.value() instanceof Yaml.Mapping below
        ? below.entries().stream().flatMap(child -> newKeys(key + ".", child))
        : Stream.empty();
  }

  private List<Yaml.Entry> withoutNewKeys(String prefix, List<Yaml.Entry> entries) {
    return entries.stream().flatMap(entry -> withoutNewKeys(prefix, entry).stream()).toList();
  }

  private Optional<Yaml.Entry> withoutNewKeys(String prefix, Yaml.Entry entry) {
    String key = prefix + entry.key();
    if (keys.contains(key)) {
      return Optional.empty();
    } else if (entry.value() instanceof Yaml.Mapping below) {
      Yaml rest = new Yaml.Mapping(below.at(), true, withoutNewKeys(key + ".", below.entries()));
      return Optional.of(new Yaml.Entry(entry.at(), entry.key(), rest));
    }
    return Optional.of(entry);
  }

  private static List<Yaml.Entry> entries(String yaml) {
    return NewerKeys.entries(yaml, new Faults());
  }
}
