package io.echofield.swarmkit.app.settings.rules;

import io.echofield.swarmkit.app.plugins.Plugins;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.remedy.RuleText;
import io.echofield.swarmkit.setting.ValueReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads conditions as people type them: {@code mem > 90%} means {@code mem_pct > 90}.
 *
 * <p>A reading of a plugin may have such a short name. With plugins, a name is therefore kept as it
 * is, unless a per cent sign follows.
 */
final class ShortNames {
  private static final String DISK = "disk";

  /** Readings by their short names; {@link #DISK} depends on the comparison. */
  private static final Map<String, String> READING_BY_SHORT_NAME =
      Map.ofEntries(
          Map.entry("battery", "battery_pct"),
          Map.entry("cpu", "cpu_pct"),
          Map.entry("disk_free", "disk_free_pct"),
          Map.entry("disk_used", "disk_pct"),
          Map.entry("load", "load1"),
          Map.entry("mem", "mem_pct"),
          Map.entry("memory", "mem_pct"),
          Map.entry("ram", "mem_pct"),
          Map.entry("swap", "swap_pct"),
          Map.entry("temp", "temp_c"),
          Map.entry("temperature", "temp_c"));

  private static final String COMPARISON = "\\s*[<>]=?\\s*([0-9.]+)";

  /** A comparison with a per cent sign, which is group 3. Group 1 is the name. */
  private static final Pattern PER_CENT =
      Pattern.compile(
          "(?<![\\w.-])([\\w.-]+[._-]pct|disk[._-]free|disk[._-]used|disk"
              + "|battery|cpu|mem|memory|ram|swap)"
              + COMPARISON
              + "("
              + ValueReader.PER_CENT
              + ")");

  private static final Pattern LOAD_IN_PER_CENT =
      Pattern.compile("(?<![\\w.-])(?:load|load1)" + COMPARISON + ValueReader.PER_CENT);

  private ShortNames() {}

  /** Parses a condition. Error messages include the column and a suggested fix. */
  static Decoded<List<Term>> parse(String condition) {
    return parse(condition, () -> Plugins.find().hasAny());
  }

  /**
   * Reads a condition.
   *
   * @param hasPlugins tests whether plugins are installed; called only if a short name is used
   */
  static Decoded<List<Term>> parse(String condition, BooleanSupplier hasPlugins) {
    Matcher load = LOAD_IN_PER_CENT.matcher(condition);
    if (condition.length() <= RuleText.CHARACTERS_MAX && load.find()) {
      return new Decoded.Rejected<>(
          "column " + (load.start() + 1) + ": " + loadPercentAdvice(load.group(1)));
    }
    Set<String> percentReadings = new TreeSet<>();
    StringBuilder plain = new StringBuilder(condition);
    Matcher percent = PER_CENT.matcher(condition);
    while (condition.length() <= RuleText.CHARACTERS_MAX && percent.find()) {
      percentReadings.add(percent.group(1).replaceAll("[.-]", "_"));
      plain.replace(percent.start(3), percent.end(3), " ".repeat(percent.group(3).length()));
    }
    int sign = plain.indexOf("%");
    if (sign >= 0 && condition.length() <= RuleText.CHARACTERS_MAX) {
      return new Decoded.Rejected<>(
          "column "
              + (sign + 1)
              + ": only readings that end in _pct are percentages; write it like"
              + " `video_free_pct < 10%`");
    }
    return RuleText.parse(plain.toString())
        .fold(
            terms ->
                new Decoded.Accepted<>(
                    terms.stream()
                        .map(term ->
                            percentReadings.contains(term.reading())
                                ? expand(term)
                                : expandUnlessPlugins(term, hasPlugins))
                        .toList()),
            reason ->
                new Decoded.Rejected<>(
                    reason + "; write it like `disk_free_pct < 10 for 3 cycles`"));
  }

  private static Term expandUnlessPlugins(Term term, BooleanSupplier hasPlugins) {
    Term full = expand(term);
    return full.equals(term) || hasPlugins.getAsBoolean() ? term : full;
  }

  private static Term expand(Term term) {
    return new Term(name(term), term.comparison(), term.thresholdMilli(), term.hold());
  }

  /**
   * Returns the full name of a reading. {@code disk} means free space when tested for a low value
   * and used space otherwise, since only those indicate trouble.
   */
  private static String name(Term term) {
    if (term.reading().equals(DISK)) {
      boolean isLow =
          term.comparison() == Comparison.LESS || term.comparison() == Comparison.LESS_OR_EQUAL;
      return isLow ? "disk_free_pct" : "disk_pct";
    }
    return READING_BY_SHORT_NAME.getOrDefault(term.reading(), term.reading());
  }

  private static String loadPercentAdvice(String percent) {
    int processors = Runtime.getRuntime().availableProcessors();
    String same =
        percent.matches("[0-9]{1,4}(\\.[0-9]{1,3})?")
            ? Reading.decimal(
                new BigDecimal(percent)
                    .multiply(BigDecimal.valueOf(10L * processors))
                    .setScale(0, RoundingMode.HALF_UP)
                    .longValueExact())
            : Integer.toString(processors);
    return "load is not a percentage but a number of busy CPUs; this machine has "
        + processors
        + ", so write `load1 > "
        + same
        + "`";
  }
}
