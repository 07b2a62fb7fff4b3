package io.echofield.swarmkit.feature.dashboard;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the origin of mutating requests. Other sites cannot read a login's token, so this is a
 * second barrier.
 */
final class RequestOrigin {
  private static final Pattern ORIGIN = Pattern.compile("(https?)://([^/\\s]+)");
  private static final Pattern LOOPBACK =
      Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]+)?");

  private RequestOrigin() {}

  /** Returns why a request is refused; empty if it is not. */
  static Optional<String> refusalReason(HttpExchange exchange) {
    boolean isPrivate =
        exchange instanceof HttpsExchange
            || exchange.getLocalAddress().getAddress().isLoopbackAddress();
    return refusalReason(exchange.getRequestHeaders(), isPrivate);
  }

  /**
   * Returns why a request with these headers is refused. {@code isPrivate} is true if the
   * connection is encrypted or local.
   */
  static Optional<String> refusalReason(Headers headers, boolean isPrivate) {
    String origin = headers.getFirst("Origin");
    String site = headers.getFirst("Sec-Fetch-Site");
    Matcher parts = ORIGIN.matcher(origin == null ? "" : origin);
    boolean hasOrigin = parts.matches();
    // A proxy may change Host, so Sec-Fetch-Site takes precedence. Non-browser clients send neither
    // it nor Origin.
    boolean sameOrigin =
        site != null
            ? site.equals("same-origin")
            : origin == null
                || (hasOrigin && parts.group(2).equalsIgnoreCase(headers.getFirst("Host")));
    if (!sameOrigin) {
      return Optional.of("this request comes from another site");
    }
    boolean plainHttp =
        hasOrigin && parts.group(1).equals("http") && !LOOPBACK.matcher(parts.group(2)).matches();
    return plainHttp || !isPrivate
        ? Optional.of("changes from another machine require https")
        : Optional.empty();
  }
}
