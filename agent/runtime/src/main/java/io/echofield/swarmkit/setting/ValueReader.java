package io.echofield.swarmkit.setting;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.remedy.TimeSpan;
import io.echofield.swarmkit.remedy.YesNo;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Parses single values from command-line options and configuration files.
 *
 * <p>Error messages have the form "must be ...; advice". The caller prefixes the name of the option
 * or key.
 */
public final class ValueReader {
  /**
   * Regular expression for the spaces before a unit. It does not backtrack, so each run of spaces
   * is tried once.
   */
  public static final String SPACES = "(?<![\\s\\p{Zs}])[\\s\\p{Zs}]*+";

  /** Regular expression for a per cent sign after a number. */
  public static final String PER_CENT = SPACES + "%";

  private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,9}(\\.[0-9]{1,3})?");
  private static final Pattern INTEGER = Pattern.compile("[0-9]{1,9}");
  private static final Pattern TOPIC_PREFIX = Pattern.compile("[^\\p{C}+#$][^\\p{C}+#]{0,199}");
  private static final Pattern LEVEL = Pattern.compile("[a-z0-9-]+");

  /** The keywords that mean "disabled". */
  private static final List<String> DISABLED_KEYWORDS = List.of("off", "none");

  private static final Pattern SEPARATOR = Pattern.compile("[\\s,]+");

  private ValueReader() {}

  /** Parses a time span and returns it in milliseconds. */
  public static Decoded<Long> duration(String text, long minMillis, long maxMillis) {
    OptionalLong millis = TimeSpan.millis(text);
    if (millis.isEmpty()) {
      return refused(
          "a duration, not " + Wording.quote(text),
          TimeSpan.advice(text).orElse("write it like 30s, 5m or 2h"));
    }
    if (millis.getAsLong() < minMillis || millis.getAsLong() > maxMillis) {
      String range = Spans.text(minMillis) + " to " + Spans.text(maxMillis);
      String advice =
          millis.getAsLong() < minMillis ? Spans.text(minMillis) : Spans.text(maxMillis);
      return refused(range + ", not " + Wording.quote(text), "write " + advice);
    }
    return new Decoded.Accepted<>(millis.getAsLong());
  }

  /** Parses a size such as {@code 500MB} or {@code 1.5GB}, and returns it in bytes. */
  public static Decoded<Long> size(String text, int minMegabytes) {
    long bytes = SizeSyntax.DISK_SPACE.parse(text).orElse(-1L);
    if (bytes >= minMegabytes * 1_000_000L) {
      return new Decoded.Accepted<>(bytes);
    }
    return refused(
        "a size of at least " + minMegabytes + "MB, not " + Wording.quote(text),
        "write it like 500MB or 20GB");
  }

  /** Formats a size so that {@link #size} reads it back exactly. */
  public static String sizeText(long bytes) {
    String text = "";
    for (int unit = 0; unit < 3; unit++) {
      BigDecimal number = BigDecimal.valueOf(bytes, 6 + 3 * unit).stripTrailingZeros();
      if (unit == 0 || (number.longValue() > 0 && number.scale() <= 3)) {
        text = number.toPlainString() + "MGT".charAt(unit) + "B";
      }
    }
    return text;
  }

  public static Decoded<Boolean> flag(String text) {
    return YesNo.of(text)
        .<Decoded<Boolean>>map(Decoded.Accepted::new)
        .orElseGet(
            () -> refused("true or false, not " + Wording.quote(text), "write one of these words"));
  }

  public static Decoded<Integer> integer(String text, int min, int max) {
    int number = INTEGER.matcher(text).matches() ? Integer.parseInt(text) : -1;
    if (number < min || number > max) {
      return refused(
          "a whole number from " + min + " to " + max + ", not " + Wording.quote(text),
          "use a number in this range");
    }
    return new Decoded.Accepted<>(number);
  }

  /**
   * Parses a number with at most three decimals and returns it in thousandths.
   *
   * @param unit regular expression for the unit that may follow the number
   */
  public static Decoded<Long> decimal(String written, long min, long max, String unit) {
    String text = written.replaceFirst(unit + "$", "");
    if (!DECIMAL.matcher(text).matches()
        || toThousandths(text) < min * 1_000
        || toThousandths(text) > max * 1_000) {
      return refused(
          "a number from " + min + " to " + max + ", not " + Wording.quote(written),
          "write it with at most three decimals and without a unit");
    }
    return new Decoded.Accepted<>(toThousandths(text));
  }

  public static Decoded<String> nonBlank(String text) {
    return text.isBlank()
        ? refused("a non-empty string, not " + Wording.quote(text), "set a value or remove the key")
        : new Decoded.Accepted<>(text);
  }

  public static Decoded<NodeId> nodeId(String text) {
    if (!NodeId.isLegal(text)) {
      return refused(
          "1 to "
              + NodeId.CHARACTERS_MAX
              + " characters of a-z, 0-9 and - (not first), not "
              + Wording.quote(text),
          "write for example `" + NodeId.nearest(text) + "`");
    }
    return new Decoded.Accepted<>(new NodeId(text));
  }

  /** Parses node IDs separated by spaces or commas. */
  public static Decoded<List<NodeId>> nodeIds(String text) {
    List<NodeId> nodes = new ArrayList<>();
    for (String word : SEPARATOR.split(text, -1)) {
      if (!word.isEmpty()) {
        Decoded<NodeId> node = nodeId(word);
        if (node instanceof Decoded.Rejected<NodeId> rejected) {
          return new Decoded.Rejected<>(rejected.reason());
        }
        nodes.add(new NodeId(word));
      }
    }
    return new Decoded.Accepted<>(nodes);
  }

  /** Parses one level of an MQTT topic. */
  public static Decoded<String> topicLevel(String text, int charactersMax) {
    if (text.length() > charactersMax || !LEVEL.matcher(text).matches()) {
      return refused(
          "1 to " + charactersMax + " characters of a-z, 0-9 and -, not " + Wording.quote(text),
          "choose another name");
    }
    return new Decoded.Accepted<>(text);
  }

  /**
   * Parses one of the given keywords. YAML tools turn {@code off} into {@code false}, so any false
   * value selects {@code off} or {@code none}, if that is a keyword.
   */
  public static <E> Decoded<E> keyword(String text, Map<String, E> words) {
    E value = words.get(text);
    if (value == null && YesNo.of(text).equals(Optional.of(false))) {
      value =
          DISABLED_KEYWORDS.stream()
              .map(words::get)
              .filter(Objects::nonNull)
              .findFirst()
              .orElse(null);
    }
    return value == null
        ? refused(
            "one of " + String.join(", ", words.keySet()) + ", not " + Wording.quote(text),
            Wording.correctionFor(text, words.keySet())
                .map(word -> "the nearest is `" + word + "`")
                .orElse("write one of these words"))
        : new Decoded.Accepted<>(value);
  }

  /** Returns an enum's constants by keyword, in declaration order. */
  public static <E extends Enum<E>> Map<String, E> keywords(
      Class<E> type, Function<E, String> wordOf) {
    Map<String, E> words = new LinkedHashMap<>();
    for (E each : type.getEnumConstants()) {
      words.put(wordOf.apply(each), each);
    }
    return words;
  }

  private static long toThousandths(String decimal) {
    return new BigDecimal(decimal).movePointRight(3).longValueExact();
  }

  /** Accepts a string that matches the pattern; see {@link #refused} for the other arguments. */
  public static Decoded<String> matching(
      String text, Pattern pattern, String expected, String advice) {
    return pattern.matcher(text).matches()
        ? new Decoded.Accepted<>(text)
        : refused(expected + ", not " + Wording.quote(text), advice);
  }

  /** Returns an error that says what a value must be, and what to do. */
  public static <T> Decoded<T> refused(String expected, String advice) {
    return new Decoded.Rejected<>("must be " + expected + "; " + advice);
  }

  /** Parses the topic levels that precede the swarm's topics. A trailing slash is allowed. */
  public static Decoded<String> topicPrefix(String text) {
    String prefix = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
    return TOPIC_PREFIX.matcher(prefix).matches()
        ? new Decoded.Accepted<>(prefix)
        : new Decoded.Rejected<>(
            "must be topic levels without + and #, at most 200 characters, not "
                + Wording.quote(text)
                + "; write them like fleet/alpha");
  }
}
