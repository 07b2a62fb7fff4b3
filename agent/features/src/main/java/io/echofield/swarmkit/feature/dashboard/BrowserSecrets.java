package io.echofield.swarmkit.feature.dashboard;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the reader's key or a login's token from a request, and keeps a copy in a cookie. */
final class BrowserSecrets {
  static final String HEADER = "X-EchoField-Key";

  private static final String BEARER = "Bearer ";

  /**
   * Cookie attributes. The lifetime is 400 days, the most that browsers allow. Without a path, the
   * cookie is sent only to {@code act/}.
   */
  private static final String COOKIE_ATTRIBUTES =
      "; Max-Age=34560000; Secure; HttpOnly; SameSite=Strict";

  private BrowserSecrets() {}

  /**
   * Returns the secret in a request's headers. The dashboard has its own header, because a proxy's
   * password may occupy {@code Authorization}.
   */
  static Optional<String> fromHeaders(HttpExchange exchange) {
    Headers headers = exchange.getRequestHeaders();
    Optional<String> bearer =
        Optional.ofNullable(headers.getFirst("Authorization"))
            .filter(header -> header.startsWith(BEARER))
            .map(header -> header.substring(BEARER.length()));
    return Optional.ofNullable(headers.getFirst(HEADER)).or(() -> bearer);
  }

  /**
   * Returns the valid secret from the request, falling back to its cookie, and renews the cookie.
   * Safari deletes script-written storage after some weeks without a visit, but keeps cookies set
   * by the server. The cookie authorises no other request.
   */
  static Optional<String> renewCookie(
      HttpExchange exchange, String kind, Predicate<String> isValid) {
    Headers headers = exchange.getRequestHeaders();
    // Nodes on different ports of one host would overwrite each other's cookie.
    int origin = String.valueOf(headers.getFirst("Origin")).hashCode();
    String start = "__Secure-echofield-" + kind + "-" + Integer.toHexString(origin) + "=";
    Stream<String> kept =
        headers.getOrDefault("Cookie", List.of()).stream()
            .flatMap(line -> Stream.of(line.split("; *")))
            .filter(cookie -> cookie.startsWith(start))
            .map(cookie -> cookie.substring(start.length()));
    Optional<String> valid =
        Stream.concat(fromHeaders(exchange).stream(), kept).filter(isValid).findFirst();
    valid.ifPresent(secret ->
        exchange.getResponseHeaders().add("Set-Cookie", start + secret + COOKIE_ATTRIBUTES));
    return valid;
  }
}
