package io.echofield.swarmkit.notice;

import io.echofield.swarmkit.core.id.Decoded;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the query options of an address. No refusal shows one: it may be a secret. Pure. */
public final class UrlOptions {
  private UrlOptions() {}

  /**
   * Returns the options by their names in lower case. Several {@code to} become one list.
   *
   * @param query null if the address has none
   * @param aliases what other tools call an option, with its name here
   * @param strict false: of an option that is there twice, the last one applies
   * @throws IllegalArgumentException if there is a lone %
   */
  static Decoded<SortedMap<String, String>> read(
      String query, Map<String, String> aliases, boolean strict) {
    SortedMap<String, String> options = new TreeMap<>();
    for (String option : query == null ? new String[0] : query.split("&", -1)) {
      if (option.isEmpty()) {
        continue;
      }
      String[] pair = option.split("=", 2);
      String written = decoded(pair[0]).toLowerCase(Locale.ROOT);
      String name = aliases.getOrDefault(written, written);
      String value = pair.length == 1 ? "" : decoded(pair[1]);
      String before = options.put(name, value);
      if (before != null && !before.equals(value)) {
        if (name.equals("to")) {
          options.put(name, before + "," + value);
        } else if (strict) {
          return new Decoded.Rejected<>("has a duplicate option after the ?; remove one");
        }
      }
    }
    return new Decoded.Accepted<>(options);
  }

  /** Returns the reason to refuse an option that is none of these. */
  static String unknown(List<String> known) {
    return "has an unknown option after the ?; valid options: " + String.join(", ", known);
  }

  /** Per cent signs only: a plus is a plus. */
  public static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
