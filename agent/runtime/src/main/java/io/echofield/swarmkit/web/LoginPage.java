package io.echofield.swarmkit.web;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A captive portal, such as a hotel's login page. Until a user has logged in, such a network
 * answers in place of every server. Immutable.
 *
 * @param url the URL of the page, safe to print
 * @param site the URL without its path, which may contain secrets
 * @param certain whether the network identified itself as a captive portal, with status 511
 */
public record LoginPage(String url, String site, boolean certain) {
  public static final String REASON = "this network asks for a login first";

  /** Hint to append to a certificate error, which is how a captive portal shows itself over TLS. */
  public static final String CAPTIVE_PORTAL_HINT =
      "; if the network here asks for a login, any http:// page in a browser shows it";

  /** "Network Authentication Required". Source: RFC 6585 section 6. */
  private static final int LOGIN_REQUIRED = 511;

  /** The HTTP statuses of temporary redirects. A server that has moved uses permanent ones. */
  private static final Set<Integer> TEMPORARY_REDIRECTS = Set.of(302, 303, 307);

  private static final int URL_CHARACTERS_MAX = 200;

  /**
   * Returns the login page if a response comes from a captive portal: it has status 511, or is a
   * temporary redirect to another host without TLS. With TLS, only the real server can respond.
   *
   * @param location the redirect target, as received
   * @param requestedUrl the requested address, with any scheme
   */
  public static Optional<LoginPage> of(int status, Optional<String> location, String requestedUrl) {
    Optional<URI> server = parseUri(requestedUrl);
    Optional<URI> page = location.flatMap(LoginPage::parseUri).filter(LoginPage::isWeb);
    if (status == LOGIN_REQUIRED) {
      // Without a location, any plain HTTP address leads to the login page.
      return page.or(() -> server.map(LoginPage::toPlainHttp)).map(to -> page(to, true));
    }
    boolean plain = server.filter(from -> from.getScheme().matches("http|ws")).isPresent();
    if (!TEMPORARY_REDIRECTS.contains(status) || !plain) {
      return Optional.empty();
    }
    return page.filter(to -> !to.getHost().equalsIgnoreCase(server.orElseThrow().getHost()))
        .map(to -> page(to, false));
  }

  private static LoginPage page(URI page, boolean certain) {
    String site = page.getScheme() + "://" + page.getRawAuthority();
    return new LoginPage(printable(page.toString()), printable(site), certain);
  }

  private static URI toPlainHttp(URI address) {
    return URI.create("http://" + address.getRawAuthority());
  }

  /**
   * Returns advice for the user.
   *
   * @param requester the component that requested the address, such as "the link"
   */
  public String advice(String requester) {
    return "open "
        + url
        + " in a browser"
        + (certain ? "" : "; if it asks for no login, give " + requester + " that address");
  }

  /** Sanitises an untrusted address for output to a log or terminal. */
  public static String printable(String address) {
    String text = address.replaceAll("[^!#-~]", "?");
    return text.length() <= URL_CHARACTERS_MAX
        ? text
        : text.substring(0, URL_CHARACTERS_MAX) + "...";
  }

  private static Optional<URI> parseUri(String text) {
    try {
      URI uri = URI.create(text.strip());
      return Optional.of(uri)
          .filter(address -> address.getScheme() != null && address.getHost() != null);
    } catch (IllegalArgumentException e) {
      // Login pages embed other URLs in their query, often without escaping them.
      int query = text.indexOf('?');
      return query < 0 ? Optional.empty() : parseUri(text.substring(0, query));
    }
  }

  private static boolean isWeb(URI uri) {
    return uri.getScheme().toLowerCase(Locale.ROOT).matches("https?");
  }
}
