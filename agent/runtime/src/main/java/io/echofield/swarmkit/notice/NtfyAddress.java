package io.echofield.swarmkit.notice;

import io.echofield.swarmkit.core.id.Decoded;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Checks the address of an ntfy topic, and finds its access token in any position that Apprise or
 * shoutrrr accept. Has no side effects.
 */
final class NtfyAddress {
  private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9_-]{1,64}");

  /** Matches a user name that is treated as an access token. */
  private static final Pattern TOKEN_AS_USER = Pattern.compile("tk_.+");

  /**
   * Matches an access token exactly as the server issues it. A password will not match by chance.
   */
  private static final Pattern TOKEN = Pattern.compile("tk_[A-Za-z0-9_-]{29}");

  private static final int HTTP_PORT = 80;

  private NtfyAddress() {}

  /**
   * Returns the address with its topic as the path, and any access token as the option {@code
   * token}.
   */
  static Decoded<Address> of(Address parsed) {
    String topic = parsed.path().replaceFirst("/$", "");
    SortedMap<String, String> options = new TreeMap<>(parsed.options());
    // Ignore options that only restate the defaults.
    options.remove("mode", "private");
    options.remove("scheme", parsed.tls() ? "https" : "http");
    boolean basic = options.remove("auth", "basic");
    boolean token = options.remove("auth", "token");
    if (!TOPIC.matcher(topic).matches()) {
      return new Decoded.Rejected<>(
          (topic.isEmpty() ? "has no topic" : "must have a topic of a-z, A-Z, 0-9, _ and -")
              + "; write ntfy://"
              + parsed.displayHost()
              + "/TOPIC");
    } else if (parsed.tls() && (parsed.port() == HTTP_PORT || options.remove("scheme", "http"))) {
      return new Decoded.Rejected<>(
          "asks for TLS and for plain HTTP; for a server without TLS write ntfy+http://");
    } else if (!List.of("token").containsAll(options.keySet())) {
      return new Decoded.Rejected<>(UrlOptions.unknownOptionMessage(List.of("token")));
    }
    if (token || (!basic && hasTokenAsLogin(parsed))) {
      options.putIfAbsent("token", parsed.password().isEmpty() ? parsed.user() : parsed.password());
    }
    return options.getOrDefault("token", "none").matches("[!-~]+")
        ? new Decoded.Accepted<>(parsed.withPathAndOptions(topic, options))
        : new Decoded.Rejected<>("has no valid token; write the one that begins with tk_");
  }

  private static boolean hasTokenAsLogin(Address parsed) {
    return parsed.password().isEmpty()
        ? TOKEN_AS_USER.matcher(parsed.user()).matches()
        : TOKEN.matcher(parsed.password()).matches();
  }
}
