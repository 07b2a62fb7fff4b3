package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.text.Texts;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns a plugin's performance data, {@code 'label'=value[unit];warn;crit;min;max}, into readings.
 * Each value gets a reading of its own, or is counted as left out.
 */
final class PluginNumbers {
  /**
   * Maximum number of values per plugin. Further ones are dropped, because each takes space in the
   * health history.
   */
  static final int NUMBERS_MAX = 32;

  /**
   * Matches at every equals sign, with its label and number if it has them. The lookbehinds keep a
   * search from starting again inside a label, which is quadratic.
   */
  private static final Pattern LABELLED_VALUE =
      Pattern.compile(
          "(?:(?<!')'((?:[^']++|'')++)'|(?:\\G|(?<![^\\s'=|]))([^\\s'=|]++))?"
              + "=([+-]?(?:[0-9]++(?:[.,][0-9]++)?+|\\.[0-9]++)(?:[eE][+-]?[0-9]++)?+"
              // The lookahead rejects a prefix of 1.2.3, 12:30 or 0x10.
              + "(?![.,:][0-9]|[xX][0-9a-fA-F]))?");

  private static final int NUMBER_CHARACTERS_MAX = 400;
  private static final double VALUE_MAX = 9e15;
  private static final int NAME_CHARACTERS_MAX = 32;

  /** One performance value; {@code milli} is empty if it is not a number or is out of range. */
  private record Value(String label, Optional<Long> milli) {}

  private final String checkName;
  private final SortedMap<String, Reading> readings = new TreeMap<>();
  private final SortedMap<String, String> reasons = new TreeMap<>();
  private final List<String> invalidLabels = new ArrayList<>();
  private final List<String> excessLabels = new ArrayList<>();

  /** Parses lines of performance data. */
  PluginNumbers(String checkName, List<String> data) {
    this.checkName = checkName;
    List<Value> unnamed = new ArrayList<>();
    for (String line : data) {
      for (Matcher part = LABELLED_VALUE.matcher(line); part.find(); ) {
        Value value = parseValue(part);
        if (value.milli().isEmpty()) {
          invalidLabels.add(value.label());
        } else if (readings.size() >= NUMBERS_MAX) {
          excessLabels.add(value.label());
        } else if (isNameAvailable(defaultName(value.label()))) {
          Reading reading = add(defaultName(value.label()), value.milli().get());
          if (sanitise(value.label()).isEmpty()) {
            reasons.putAll(NamedFindings.reasonMap(reading, "label " + value.label()));
          }
        } else {
          unnamed.add(value);
        }
      }
    }
    // Resolve name collisions last, so that no value loses the default name that a rule may refer
    // to.
    unnamed.forEach(this::addRenamed);
    if (droppedMessage().isPresent()) {
      addDroppedCount();
    }
  }

  /** Returns the readings, in the order of their names. */
  List<Reading> readings() {
    return List.copyOf(readings.values());
  }

  /** Returns the original labels of renamed readings, and notes about omitted values. */
  SortedMap<String, String> reasons() {
    return new TreeMap<>(reasons);
  }

  /** Returns a message with the number of dropped values; empty if none were dropped. */
  Optional<String> droppedMessage() {
    int count = invalidLabels.size() + excessLabels.size();
    if (count == 0) {
      return Optional.empty();
    }
    return Optional.of(count == 1 ? "1 value is left out" : count + " values are left out");
  }

  private static Value parseValue(Matcher part) {
    String label = part.group(1) == null ? part.group(2) : part.group(1);
    return label == null
        ? new Value("a value without a label", Optional.empty())
        : new Value(label, Optional.ofNullable(part.group(3)).flatMap(PluginNumbers::milli));
  }

  private static Optional<Long> milli(String number) {
    if (number.length() > NUMBER_CHARACTERS_MAX) {
      return Optional.empty();
    }
    String plain = number.replace(',', '.');
    // Check the magnitude as a double first, because rounding a BigDecimal with a huge exponent is
    // slow.
    double size = Math.abs(Double.parseDouble(plain));
    if (size > VALUE_MAX) {
      return Optional.empty();
    }
    return Optional.of(
        size < 1e-4
            ? 0
            : new BigDecimal(plain)
                .movePointRight(3)
                .setScale(0, RoundingMode.HALF_UP)
                .longValue());
  }

  private void addRenamed(Value value) {
    if (readings.size() >= NUMBERS_MAX) {
      excessLabels.add(value.label());
    } else {
      Reading reading = add(fallbackName(value.label()), value.milli().orElseThrow());
      reasons.putAll(NamedFindings.reasonMap(reading, "label " + value.label()));
    }
  }

  private void addDroppedCount() {
    List<String> causes = new ArrayList<>();
    if (!excessLabels.isEmpty()) {
      causes.add(
          Texts.format(
              "a plugin may report at most %d values: %s", NUMBERS_MAX, abbreviate(excessLabels)));
    }
    if (!invalidLabels.isEmpty()) {
      causes.add("not a number, or too large: " + abbreviate(invalidLabels));
    }
    long count = (long) invalidLabels.size() + excessLabels.size();
    Reading reading = add(fallbackName("left_out"), count * 1_000);
    reasons.putAll(NamedFindings.reasonMap(reading, String.join("; ", causes)));
  }

  private static String abbreviate(List<String> labels) {
    return labels.getFirst() + (labels.size() > 1 ? " and " + (labels.size() - 1) + " more" : "");
  }

  private Reading add(String name, long milli) {
    Reading reading = new Reading(name, milli, HealthState.OK);
    readings.put(name, reading);
    return reading;
  }

  private boolean isNameAvailable(String name) {
    return !readings.containsKey(name) && !name.equals(checkName + "_up");
  }

  private String defaultName(String label) {
    String name = checkName + "_" + sanitise(label);
    return name.substring(0, Math.min(NAME_CHARACTERS_MAX, name.length()));
  }

  /**
   * Returns an unused reading name. It keeps the end of the label, where long labels differ, and
   * adds a number if necessary.
   */
  private String fallbackName(String label) {
    String name = nameFromSuffix(sanitise(label));
    for (int number = 2; !isNameAvailable(name); number++) {
      name = nameFromSuffix(sanitise(label + "_" + number));
    }
    return name;
  }

  private String nameFromSuffix(String word) {
    int from = Math.max(0, word.length() - (NAME_CHARACTERS_MAX - checkName.length() - 1));
    int nextPart = from == 0 ? -1 : word.indexOf('_', from - 1);
    return checkName + "_" + word.substring(nextPart < 0 ? from : nextPart + 1);
  }

  private static String sanitise(String label) {
    if (label.equals("/")) {
      return "root";
    }
    String plain = label.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
    return plain.replaceAll("^_|_$", "");
  }
}
