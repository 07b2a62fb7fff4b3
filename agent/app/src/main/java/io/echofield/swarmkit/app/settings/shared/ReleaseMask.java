package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hides the new settings of one release from the releases before it. Immutable. */
final class ReleaseMask {
  /** A source loses this key with any other, because the hidden one may protect files. */
  private static final String DELETE = "collect.delete";

  /** The characters to escape, because they may end a quoted string or a line, or begin a mask. */
  private static final Pattern ESCAPED = Pattern.compile("[^ -~]|[\"\\\\#]");

  private final String release;
  private final List<NewSetting> settings;
  private final String marker;
  private final Pattern prefix;

  ReleaseMask(String release, List<NewSetting> settings) {
    this.release = release;
    this.settings = List.copyOf(settings);
    this.marker = "#since-" + release + ":";
    // For 0.3.0, its marker is an ordinary comment if it follows a list.
    String sectionEnd = release.equals("0.3") ? "\\}" : "[}\\]]";
    this.prefix = Pattern.compile("(?md)^(?:[^#\n]*" + sectionEnd + " )?" + Pattern.quote(marker));
  }

  String release() {
    return release;
  }

  /**
   * Comments out each top-level section that has a new setting. The rest of the section is repeated
   * in its first line.
   */
  String apply(String yaml) {
    List<String> lines = new ArrayList<>(List.of(yaml.split("\n", -1)));
    int end = yaml.endsWith("\n") ? lines.size() - 1 : lines.size();
    List<Yaml.Entry> sections = entries(yaml);
    for (int i = sections.size() - 1; i >= 0; i--) {
      Yaml.Entry section = sections.get(i);
      int start = Math.min(end, section.at().line() - 1);
      EarlierView view = new EarlierView(List.of(section));
      if (start < end && !view.hidden.isEmpty()) {
        lines.subList(start, end).replaceAll(line -> marker + line);
        String indent = " ".repeat(section.at().column() - 1);
        view.sections.forEach(
            rest -> lines.set(start, indent + inOneLine(rest) + " " + lines.get(start)));
      }
      end = start;
    }
    return String.join("\n", lines);
  }

  String remove(String yaml) {
    return prefix.matcher(yaml).replaceAll("");
  }

  /** Whether the mask hides only the new settings of a text, and can be removed again. */
  boolean keepsTheRestOf(String yaml) {
    String masked = apply(yaml);
    Faults faults = new Faults();
    String actual = toFlowMapping(NewerKeys.entries(masked, faults).stream());
    String expected = toFlowMapping(new EarlierView(entries(yaml)).sections.stream());
    return faults.isEmpty() && actual.equals(expected) && remove(masked).equals(yaml);
  }

  /** Names the new settings of a text. */
  Set<String> foundIn(String yaml) {
    return new EarlierView(entries(yaml)).hidden;
  }

  /** Says what earlier releases lack of a text, and what follows; empty if they lack nothing. */
  Optional<String> describe(String yaml) {
    EarlierView view = new EarlierView(entries(yaml));
    String effect = view.stopsDeleting ? ", so such a source deletes nothing" : "";
    return view.hidden.isEmpty()
        ? Optional.empty()
        : Optional.of(String.join(", ", view.hidden) + effect);
  }

  private static List<Yaml.Entry> entries(String yaml) {
    return NewerKeys.entries(yaml, new Faults());
  }

  /** Formats entries as a one-line YAML flow mapping. */
  static String toFlowMapping(Stream<Yaml.Entry> keys) {
    return keys.map(ReleaseMask::inOneLine).collect(Collectors.joining(", ", "{", "}"));
  }

  private static String inOneLine(Yaml.Entry entry) {
    return entry.key() + ": " + toFlowStyle(entry.value());
  }

  private static String toFlowStyle(Yaml value) {
    return switch (value) {
      case Yaml.Scalar scalar ->
          '"'
              + ESCAPED
                  .matcher(scalar.text())
                  .replaceAll(sign -> Texts.format("\\\\U%08x", sign.group().codePointAt(0)))
              + '"';
      case Yaml.Items list ->
          list.items().stream().map(ReleaseMask::toFlowStyle).toList().toString();
      case Yaml.Mapping keys -> toFlowMapping(keys.entries().stream());
      case Yaml.Nothing _ -> "null";
    };
  }

  /** What earlier releases may see of some top-level sections. */
  private final class EarlierView {
    private final Set<String> hidden = new LinkedHashSet<>();
    private final List<Yaml.Entry> sections;
    private boolean stopsDeleting;

    EarlierView(List<Yaml.Entry> written) {
      sections = visibleEntries("", written).orElse(List.of());
    }

    /** Returns what stays of a mapping; empty if it is hidden as a whole. */
    private Optional<List<Yaml.Entry>> visibleEntries(String parent, List<Yaml.Entry> entries) {
      List<Yaml.Entry> rest = new ArrayList<>();
      for (Yaml.Entry entry : entries) {
        String path = parent + entry.key();
        Optional<NewSetting> match =
            settings.stream().filter(setting -> setting.matches(path, entry.value())).findFirst();
        if (match.isEmpty()) {
          visibleValue(path, entry.value())
              .ifPresent(value -> rest.add(new Yaml.Entry(entry.at(), entry.key(), value)));
        } else if (match.get().hidesItem()) {
          hidden.add("each item with " + match.get().describe(path));
          return Optional.empty();
        } else {
          hidden.add(match.get().describe(path));
        }
      }
      Predicate<Yaml.Entry> isDelete = entry -> DELETE.equals(parent + entry.key());
      if (entries.stream().anyMatch(isDelete) && !rest.equals(entries)) {
        rest.removeIf(isDelete);
        stopsDeleting = true;
      }
      return Optional.of(rest);
    }

    private Optional<Yaml> visibleValue(String path, Yaml value) {
      if (value instanceof Yaml.Mapping keys) {
        return visibleEntries(path + ".", keys.entries())
            .map(rest -> new Yaml.Mapping(keys.at(), keys.inBraces(), rest));
      } else if (value instanceof Yaml.Items list) {
        List<Yaml> rest = new ArrayList<>();
        list.items().forEach(item -> visibleValue(path, item).ifPresent(rest::add));
        return Optional.of(new Yaml.Items(list.at(), rest));
      }
      return Optional.of(value);
    }
  }
}
