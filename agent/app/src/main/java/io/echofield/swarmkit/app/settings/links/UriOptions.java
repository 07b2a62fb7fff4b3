package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.notice.UrlOptions;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The user and the options of a link's address, decoded. If an option is repeated, the last value
 * wins.
 *
 * @param parts the options that have a value, in the order in which they are read
 */
record UriOptions(
    Optional<String> userName, Map<String, String> values, List<LinkOptions.Option<?>> parts) {
  static final String PASSWORD_IN_URL_ERROR =
      "must not hold a password; write it into a file (chmod 600) and set password_file";

  /**
   * Parses the user and query of a URL. Rejects options other than {@code name} and those in {@code
   * known}.
   *
   * @param user the URL's user part, or null
   * @param query the URL's query, or null
   */
  static Decoded<UriOptions> parse(String user, String query, List<LinkOptions.Option<?>> known) {
    Map<String, String> values = new TreeMap<>();
    Optional<String> userName;
    try {
      userName = Optional.ofNullable(user).map(UrlOptions::decode);
      for (String option : (query == null ? "" : query).split("&", -1)) {
        if (!option.isEmpty()) {
          String[] words = option.split("=", 2);
          values.put(
              UrlOptions.decode(words[0]), words.length == 1 ? "" : UrlOptions.decode(words[1]));
        }
      }
    } catch (IllegalArgumentException e) {
      return new Decoded.Rejected<>("must not have a lone %; write it as %25");
    }
    List<LinkOptions.Option<?>> parts = new ArrayList<>(known);
    parts.add(0, LinkOptions.NAME);
    SortedSet<String> names = new TreeSet<>(parts.stream().map(LinkOptions.Option::name).toList());
    parts.removeIf(part -> !values.containsKey(part.name()));
    return Decoding.acceptUnless(
        unknownOptionError(values, names), new UriOptions(userName, values, parts));
  }

  /** Returns an error for the first unknown option, if any. */
  private static Optional<String> unknownOptionError(
      Map<String, String> options, SortedSet<String> known) {
    return options.keySet().stream()
        .filter(option -> !known.contains(option))
        .findFirst()
        .map(option ->
            "unknown option "
                + Wording.quote(option)
                + "; the nearest known one is `"
                + Wording.nearest(option, known).orElseThrow()
                + "`");
  }
}
