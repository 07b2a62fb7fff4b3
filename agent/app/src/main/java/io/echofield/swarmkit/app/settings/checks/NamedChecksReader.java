package io.echofield.swarmkit.app.settings.checks;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.QuietHours;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads the user-defined checks. Under each kind of check, a name maps to a target, given as a
 * single value or as a mapping.
 */
final class NamedChecksReader {
  /** Longest name of a reading. */
  private static final int READING_CHARACTERS_MAX = 32;

  private static final long TIMEOUT_MILLIS_MIN = 100;

  /** Maximum timeout of one check. All checks of a cycle must finish within 20 s. */
  private static final long TIMEOUT_MILLIS_MAX = 15_000;

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]*");

  /** Reserved check names: built-in readings begin with these words. */
  private static final Set<String> RESERVED_NAMES =
      Set.of("battery", "disk", "links", "load", "mem", "memory", "temp", "temperature");

  private final Map<String, SourcedValue<NamedCheck>> checks = new LinkedHashMap<>();
  private final SubjectForms forms;

  NamedChecksReader(SubjectForms forms) {
    this.forms = forms;
  }

  /** Reads all checks of one kind from the section named after that kind. */
  void read(SubjectForms.Kind kind, Section section, Set<String> otherKeys) {
    for (Yaml.Entry entry : section.entries()) {
      if (!otherKeys.contains(entry.key()) && entry.value() instanceof Yaml.Nothing) {
        section.reportMissingValue(entry, missingValueAdvice(kind, section, entry));
      } else if (!otherKeys.contains(entry.key())) {
        Optional<String> fault = nameError(kind, entry.key());
        if (fault.isPresent()) {
          section.reportError(entry.at(), section.name(entry.key()) + ": " + fault.get());
        } else {
          read(kind, section, entry)
              .ifPresent(
                  check -> checks.put(check.name(), new SourcedValue<>(check, entry.value().at())));
        }
      }
    }
  }

  /** Adds a check whose name is given by its key. */
  void add(String name, NamedCheck.Subject subject, Origin at) {
    checks.put(name, new SourcedValue<>(withDefaults(name, subject), at));
  }

  private static NamedCheck withDefaults(String name, NamedCheck.Subject subject) {
    return new NamedCheck(
        name,
        subject,
        OptionalLong.empty(),
        OptionalLong.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Returns advice for a check without a value, which may really be the cut-off end of the
   * preceding value.
   */
  private static String missingValueAdvice(
      SubjectForms.Kind kind, Section section, Yaml.Entry entry) {
    boolean isName = NAME.matcher(entry.key()).matches();
    Optional<String> cut =
        kind == SubjectForms.Kind.DISK
            ? Optional.empty()
            : section.splitValueAdvice(entry, kind == SubjectForms.Kind.REACH);
    if (isName) {
      return kind.missingValueAdvice()
          + cut.filter(list -> kind == SubjectForms.Kind.REACH).map(", but "::concat).orElse("");
    }
    return cut.orElseGet(() -> "write a name before it: " + Wording.quote("NAME: " + entry.key()));
  }

  private Optional<String> nameError(SubjectForms.Kind kind, String key) {
    if (!NAME.matcher(key).matches()) {
      return Optional.of("a name must match " + NAME + "; rename it");
    }
    String name = nameOf(key);
    if (RESERVED_NAMES.contains(name)) {
      return Optional.of("this name is reserved for a built-in reading; choose another");
    }
    if (kind == SubjectForms.Kind.MQTT && SensorForms.nameError(name).isPresent()) {
      return SensorForms.nameError(name);
    }
    SourcedValue<NamedCheck> other = checks.get(name);
    if (other != null) {
      return Optional.of(
          "line " + other.origin().line() + " has a check of this name; choose another");
    }
    String longest = name + kind.longestSuffix();
    return longest.length() > READING_CHARACTERS_MAX
        ? Optional.of(
            "its reading "
                + longest
                + " has more than "
                + READING_CHARACTERS_MAX
                + " characters; choose a name of at most "
                + (READING_CHARACTERS_MAX - kind.longestSuffix().length()))
        : Optional.empty();
  }

  private Optional<NamedCheck> read(SubjectForms.Kind kind, Section section, Yaml.Entry entry) {
    String key = section.name(entry.key());
    if (!(entry.value() instanceof Yaml.Mapping)) {
      return forms
          .readShortForm(kind, section, entry)
          .map(subject -> withDefaults(nameOf(entry.key()), subject));
    }
    Section terms = section.section(key, entry.value()).orElseThrow();
    OptionalLong interval =
        millis(terms.duration("interval", Bounds.INTERVAL_MILLIS_MIN, Bounds.INTERVAL_MILLIS_MAX));
    OptionalLong timeout =
        millis(terms.duration("timeout", TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX));
    Optional<String> after =
        terms.value("after", Decoded.Accepted::new).map(other -> nameOf(other.value()));
    Optional<QuietHours> pause = terms.parse("pause", QuietHours::parse);
    Optional<NamedCheck.Subject> subject = forms.readLongForm(kind, entry.key(), terms);
    terms.finishWithValues();
    return subject.map(
        what -> new NamedCheck(nameOf(entry.key()), what, interval, timeout, after, pause));
  }

  /** Converts a key to a check name, which uses underscores like its readings. */
  private static String nameOf(String key) {
    return key.replace('-', '_');
  }

  private static OptionalLong millis(Optional<SourcedValue<Long>> given) {
    return given.isPresent() ? OptionalLong.of(given.get().value()) : OptionalLong.empty();
  }

  /**
   * Returns all checks, sorted so that each follows its {@code after} dependency. Reports cyclic
   * and unknown dependencies.
   */
  List<SourcedValue<NamedCheck>> sortByDependency(Section section) {
    List<SourcedValue<NamedCheck>> ordered = new ArrayList<>();
    Set<String> placed = new TreeSet<>();
    List<SourcedValue<NamedCheck>> left = new ArrayList<>(checks.values());
    boolean moved = true;
    while (moved) {
      moved = false;
      for (SourcedValue<NamedCheck> check : List.copyOf(left)) {
        if (check.value().after().map(placed::contains).orElse(true)) {
          ordered.add(check);
          placed.add(check.value().name());
          left.remove(check);
          moved = true;
        }
      }
    }
    for (SourcedValue<NamedCheck> check : left) {
      String after = check.value().after().orElseThrow();
      section.reportError(
          check.origin(),
          section.name(check.value().name())
              + ": after: "
              + (checks.containsKey(after)
                  ? Wording.quote(after)
                      + " also depends on this check; remove one of the dependencies"
                  : "there is no named check "
                      + Wording.quote(after)
                      + "; use the name of a configured check"));
    }
    return ordered;
  }
}
