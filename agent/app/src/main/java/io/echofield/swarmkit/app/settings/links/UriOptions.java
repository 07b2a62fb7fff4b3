package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Wording;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The options behind the question mark of a link's address, read one after the other. */
final class UriOptions {
  /** The parts of a link by name, from options in its address or from keys beside it. */
  interface Parts {
    /** Reads one part; empty if it is missing, or bad, which is reported as a fault. */
    <T> Optional<T> read(String name, Function<String, Decoded<T>> how);
  }

  private static final Pattern SEPARATOR = Pattern.compile("&");

  private final Map<String, String> options;
  private Optional<String> fault = Optional.empty();

  /** {@code options}: as {@link #split} gives them. */
  UriOptions(Map<String, String> options) {
    this.options = options;
  }

  /**
   * Names and values, decoded. A later option of one name wins.
   *
   * @param query null: there is none
   * @throws IllegalArgumentException if a per cent sign stands alone
   */
  static Map<String, String> split(String query) {
    Map<String, String> options = new TreeMap<>();
    for (String option : SEPARATOR.split(query == null ? "" : query, -1)) {
      if (!option.isEmpty()) {
        int equals = option.indexOf('=');
        String name = equals < 0 ? option : option.substring(0, equals);
        options.put(decoded(name), equals < 0 ? "" : decoded(option.substring(equals + 1)));
      }
    }
    return options;
  }

  /** Per cent signs only: a plus is a plus. */
  static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** What is wrong with the first option that is none of these; empty if all are. */
  static Optional<String> unknown(Map<String, String> options, SortedSet<String> known) {
    return options.keySet().stream()
        .filter(option -> !known.contains(option))
        .findFirst()
        .map(
            option ->
                "unknown option "
                    + Wording.shown(option)
                    + "; the nearest known one is `"
                    + Wording.nearest(option, known).orElseThrow()
                    + "`");
  }

  /** Reads an option; a bad one counts as missing, and {@link #fault} returns the first reason. */
  <T> Optional<T> read(String option, Function<String, Decoded<T>> how) {
    return Optional.ofNullable(options.get(option))
        .flatMap(
            text ->
                how.apply(text)
                    .fold(
                        Optional::of,
                        reason -> {
                          fault = fault.or(() -> Optional.of(option + ": " + reason));
                          return Optional.empty();
                        }));
  }

  Optional<String> fault() {
    return fault;
  }
}
