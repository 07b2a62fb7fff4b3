package io.echofield.swarmkit.app.settings.yaml;

import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds advice for a configuration key that is unknown in its section or has no value. */
final class KeyAdvice {
  /** Maximum number of known keys that a message lists. */
  private static final int LISTED_KEYS_MAX = 6;

  /**
   * Matches {@code key:value} without a space, which YAML reads as one scalar. Does not match
   * addresses such as {@code tcp://HOST} or {@code fe80::1}.
   */
  private static final Pattern MISSING_SPACE =
      Pattern.compile("([A-Za-z][\\w-]*):(?!//|:|\\S*::)([\"']?)(\\S.*?)\\2");

  /**
   * The keys that are not single values in the settings table. A trailing dot marks a section with
   * user-defined names.
   */
  private static final String OTHER_KEYS =
      """
      accept.files accept.logs accept.upgrades
      health.checks.battery health.checks.disk health.checks.load health.checks.memory
      health.checks.plugin. health.checks.reach. health.checks.service. health.checks.temperature
      http.url keep labels. links.ca_file links.files links.mqtt links.password_file links.pin links.username
      no_proxy notices.to peers remediation.actions.handler remediation.hold remediation.limits.
      remediation.rules.do remediation.rules.when sync_path
      """;

  /** The known keys by section name. The top level has the empty name. */
  private static final SortedMap<String, Set<String>> KEYS_BY_SECTION = sections();

  /** What other programs call some keys. */
  private static final Map<String, String> KEY_BY_SYNONYM =
      Map.of("exclude", "except", "excludes", "except", "ignore", "except", "include", "only");

  /** Top-level keys that are refused, with the key to write instead. */
  private static final Map<String, SettingKey<?>> KEY_BY_FLAT_NAME =
      Map.of(
          "health_interval_seconds", SettingKey.HEALTH_INTERVAL,
          "sync_interval_seconds", SettingKey.SYNC_INTERVAL,
          "max_sync_age_seconds", SettingKey.MAX_AGE);

  private KeyAdvice() {}

  private static SortedMap<String, Set<String>> sections() {
    SortedMap<String, Set<String>> sections = new TreeMap<>();
    SettingKey.values().forEach(setting -> add(sections, setting.name()));
    SettingKey.structured().forEach(setting -> add(sections, setting.name()));
    Pattern.compile("\\s+").splitAsStream(OTHER_KEYS).forEach(key -> add(sections, key));
    return sections;
  }

  /** Adds a key to its section, and each section to its parent. */
  private static void add(SortedMap<String, Set<String>> sections, String key) {
    int dot = key.lastIndexOf('.');
    String section = key.substring(0, Math.max(0, dot));
    sections.computeIfAbsent(section, any -> new TreeSet<>()).add(key.substring(dot + 1));
    if (dot > 0) {
      add(sections, section);
    }
  }

  /** A key and value that were written without a space after the colon. */
  record MissingSpace(String key, String value) {
    /** Returns advice that shows the corrected text. */
    String advice() {
      return "add a space after the colon: " + Wording.quote(key + ": " + value);
    }
  }

  /** Splits {@code key:value} that lacks a space after the colon; empty for any other text. */
  static Optional<MissingSpace> findMissingSpace(String text) {
    Matcher matcher = MISSING_SPACE.matcher(text);
    return matcher.matches()
        ? Optional.of(new MissingSpace(matcher.group(1), matcher.group(3)))
        : Optional.empty();
  }

  /** Describes a value found where a mapping was expected, with advice. */
  static String describeNonMapping(Yaml value) {
    Optional<MissingSpace> missingSpace =
        value instanceof Yaml.Scalar scalar
            ? findMissingSpace(scalar.text().split("\\s", 2)[0])
            : Optional.empty();
    return value.describe()
        + "; "
        + missingSpace.map(MissingSpace::advice).orElse("see the sample");
  }

  /**
   * Returns advice for an unknown key.
   *
   * @param path the path of the key's section: empty, or ending with a dot
   * @param known the valid keys of that section
   * @param isList whether a known key takes a list
   */
  static String forUnknownKey(
      String path,
      Yaml.Mapping mapping,
      Yaml.Entry entry,
      Set<String> known,
      Predicate<String> isList) {
    String key = entry.key();
    return findMissingSpace(key)
        .map(MissingSpace::advice)
        .or(() -> flatKeyAdvice(path, entry))
        .or(() -> Wording.correctionFor(key, known).map(other -> suggestKey(path, key, other)))
        .or(() ->
            Optional.ofNullable(KEY_BY_SYNONYM.get(key))
                .filter(known::contains)
                .map(other -> suggestKey(path, key, other)))
        .or(() -> splitValueAdvice(mapping, entry, known, isList))
        .or(() -> wrongSectionAdvice(path, key))
        .or(() -> indentAdvice(path, mapping, entry))
        .or(() -> Wording.similar(key, known).map(other -> suggestKey(path, key, other)))
        .orElseGet(() ->
            known.isEmpty() || known.size() > LISTED_KEYS_MAX
                ? "remove it"
                : "known keys: " + String.join(", ", known));
  }

  private static Optional<String> flatKeyAdvice(String path, Yaml.Entry entry) {
    String value = entry.value() instanceof Yaml.Scalar scalar ? scalar.text() : "30s";
    return Optional.ofNullable(KEY_BY_FLAT_NAME.get(path + entry.key()))
        .map(SettingKey::name)
        .map(name ->
            "use `"
                + name
                + "`, like "
                + Wording.quote(name.replace(".", ": {") + ": " + value + "}"));
  }

  private static String suggestKey(String path, String key, String other) {
    String what =
        Wording.areOpposite(key, other) ? "its opposite is " : "the nearest known key is ";
    return what + "`" + path + other + "`";
  }

  /**
   * Returns advice if a key without a value is probably the rest of the preceding value, cut off by
   * a comma.
   *
   * @param known the keys that may appear without a value
   * @param isList whether a key takes a list
   */
  static Optional<String> splitValueAdvice(
      Yaml.Mapping mapping, Yaml.Entry entry, Set<String> known, Predicate<String> isList) {
    Predicate<Yaml.Entry> isRest = one -> hasNoValue(one) && !known.contains(one.key());
    List<Yaml.Entry> entries = mapping.entries();
    int begin = entries.indexOf(entry);
    int end = begin;
    while (begin > 0 && isRest.test(entries.get(begin))) {
      begin--;
    }
    while (end < entries.size() && isRest.test(entries.get(end))) {
      end++;
    }
    Yaml.Entry before = entries.get(begin);
    if (!mapping.inBraces() || end <= begin || !(before.value() instanceof Yaml.Scalar value)) {
      return Optional.empty();
    }
    List<String> pieces = new ArrayList<>(List.of(value.text()));
    entries.subList(begin + 1, end).forEach(piece -> pieces.add(piece.key()));
    return Optional.of(
        isList.test(before.key())
            ? "a list needs brackets: "
                + Wording.quote(before.key() + ": [" + String.join(", ", pieces) + "]")
            : "a value with a comma needs quotes: "
                + Wording.quote(before.key() + ": \"" + value.text() + ",...\""));
  }

  private static boolean hasNoValue(Yaml.Entry entry) {
    return entry.value() instanceof Yaml.Nothing;
  }

  /** Names the sections in which a wrongly indented key would be valid. */
  private static Optional<String> wrongSectionAdvice(String path, String key) {
    boolean isFixed =
        path.isEmpty() || path.endsWith("].") || KEYS_BY_SECTION.containsKey(name(path));
    List<String> places =
        KEYS_BY_SECTION.keySet().stream()
            .filter(name -> KEYS_BY_SECTION.get(name).contains(key))
            .toList();
    if (!isFixed || places.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        places.contains("")
            ? "it belongs at the top level"
            : "it belongs below "
                + places.stream()
                    .map(name -> "`" + name + "`")
                    .collect(Collectors.joining(" or ")));
  }

  /**
   * Returns advice for a word after {@code broker}, which is both a section and a key of {@code
   * collected}; otherwise "".
   */
  static String namesakeAdvice(String section, Yaml value) {
    boolean namesLink =
        section.equals("broker")
            && value instanceof Yaml.Scalar word
            && word.text().matches("[a-z][a-z0-9-]*")
            && ValueReader.flag(word.text()) instanceof Decoded.Rejected<Boolean>;
    return namesLink ? "; it belongs below `collected` if it names a link" : "";
  }

  private static String name(String path) {
    return path.substring(0, path.length() - 1);
  }

  /** Suggests indenting a key that follows an empty section. */
  private static Optional<String> indentAdvice(
      String path, Yaml.Mapping mapping, Yaml.Entry entry) {
    return mapping.entries().subList(0, mapping.entries().indexOf(entry)).stream()
        .filter(before -> KEYS_BY_SECTION.containsKey(path + before.key()))
        .reduce((first, second) -> second)
        .filter(KeyAdvice::hasNoValue)
        .map(before -> "if it belongs below `" + path + before.key() + "`, indent it");
  }
}
