package io.echofield.swarmkit.web;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The login page of a network, such as that of a hotel. Until somebody has logged in, such a
 * network answers in place of every server. Pure.
 *
 * @param url of the page, as text that is safe to print
 * @param site the same without the path, which may have secrets
 * @param certain whether the network says so itself
 */
public record LoginPage(String url, String site, boolean certain) {
  public static final String REASON = "this network asks for a login first";

  /** For a certificate that does not fit, since a network can have no other one for its page. */
  public static final String MAYBE =
      "; if the network here asks for a login, any http:// page in a browser shows it";

  /** "Network Authentication Required". Source: RFC 6585 section 6. */
  private static final int LOGIN_REQUIRED = 511;

  /** Redirects for this time only. A server that has moved uses others. */
  private static final Set<Integer> TEMPORARY = Set.of(302, 303, 307);

  private static final int URL_CHARACTERS_MAX = 200;

  /**
   * Returns the page if an answer comes from such a network and not from the server. It does if it
   * leads to another host and there is no TLS, which only the server itself can speak.
   *
   * @param location where the answer leads, as the network wrote it
   * @param asked address of the server, with any scheme
   */
  public static Optional<LoginPage> of(int status, Optional<String> location, String asked) {
    Optional<URI> server = uri(asked);
    Optional<URI> page = location.flatMap(LoginPage::uri).filter(LoginPage::isWeb);
    if (status == LOGIN_REQUIRED) {
      // Every plain address leads to the page.
      return page.or(() -> server.map(LoginPage::plain)).map(to -> page(to, true));
    }
    boolean plain = server.filter(from -> from.getScheme().matches("http|ws")).isPresent();
    if (!TEMPORARY.contains(status) || !plain) {
      return Optional.empty();
    }
    return page.filter(to -> !to.getHost().equalsIgnoreCase(server.orElseThrow().getHost()))
        .map(to -> page(to, false));
  }

  private static LoginPage page(URI page, boolean certain) {
    String site = page.getScheme() + "://" + page.getRawAuthority();
    return new LoginPage(printable(page.toString()), printable(site), certain);
  }

  private static URI plain(URI any) {
    return URI.create("http://" + any.getRawAuthority());
  }

  /**
   * Returns what a person can do.
   *
   * @param user of the address that was asked, such as "the link"
   */
  public String next(String user) {
    return "open "
        + url
        + " in a browser"
        + (certain ? "" : "; if it asks for no login, give " + user + " that address");
  }

  /** Makes an address from the network safe for a line of the log or a terminal. */
  public static String printable(String address) {
    String text = address.replaceAll("[^!#-~]", "?");
    return text.length() <= URL_CHARACTERS_MAX
        ? text
        : text.substring(0, URL_CHARACTERS_MAX) + "...";
  }

  private static Optional<URI> uri(String text) {
    try {
      URI uri = URI.create(text.strip());
      return Optional.of(uri).filter(any -> any.getScheme() != null && any.getHost() != null);
    } catch (IllegalArgumentException e) {
      // Login pages write other addresses into their own, often with signs that are illegal there.
      int query = text.indexOf('?');
      return query < 0 ? Optional.empty() : uri(text.substring(0, query));
    }
  }

  private static boolean isWeb(URI uri) {
    return uri.getScheme().toLowerCase(Locale.ROOT).matches("https?");
  }
}
