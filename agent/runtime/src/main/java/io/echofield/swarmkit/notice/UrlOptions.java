package io.echofield.swarmkit.notice;

import io.echofield.swarmkit.core.id.Decoded;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Parses the query options of an address. Error messages never quote an option, since it may be a
 * secret. Has no side effects.
 */
public final class UrlOptions {
  private UrlOptions() {}

  /**
   * Parses the query into options with lower-case names. Repeated {@code to} options are merged
   * into one list.
   *
   * @param query null if the address has none
   * @param aliases maps the option names of other tools to ours
   * @throws IllegalArgumentException if there is a lone %
   */
  static Decoded<SortedMap<String, String>> parse(String query, Map<String, String> aliases) {
    SortedMap<String, String> options = new TreeMap<>();
    for (String option : query == null ? new String[0] : query.split("&", -1)) {
      if (option.isEmpty()) {
        continue;
      }
      String[] pair = option.split("=", 2);
      String written = decode(pair[0]).toLowerCase(Locale.ROOT);
      String name = aliases.getOrDefault(written, written);
      String value = pair.length == 1 ? "" : decode(pair[1]);
      String before = options.put(name, value);
      if (before != null && !before.equals(value)) {
        if (name.equals("to")) {
          options.put(name, before + "," + value);
        } else {
          return new Decoded.Rejected<>("has a duplicate option after the ?; remove one");
        }
      }
    }
    return new Decoded.Accepted<>(options);
  }

  /** Returns the error message for an unknown option. */
  static String unknownOptionMessage(List<String> known) {
    return "has an unknown option after the ?; valid options: " + String.join(", ", known);
  }

  /** Decodes percent escapes, but does not turn a plus into a space. */
  public static String decode(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
