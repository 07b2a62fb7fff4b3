package io.echofield.swarmkit.notice;

import io.echofield.swarmkit.core.id.Decoded;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a service that delivers alerts. Immutable.
 *
 * <p>Error messages and display strings never contain secrets, as {@link #url} may: no users or
 * passwords, and no paths or options, since a topic or path can be secret too.
 *
 * @param url the string that was parsed
 * @param user the user name, or the bot token for Telegram; empty if there is none
 * @param host the server's host, also set for Telegram's default server
 * @param path the path without its leading slash, such as an ntfy topic or a Telegram chat
 * @param options {@code from}, {@code to} and {@code tls} for mail, {@code token} for ntfy, {@code
 *     topic} for Telegram; empty for a webhook, whose query is not interpreted
 */
public record Address(
    Service service,
    String url,
    boolean tls,
    String user,
    String password,
    String host,
    int port,
    String path,
    SortedMap<String, String> options) {
  /** The kinds of alert service. */
  public enum Service {
    NTFY("ntfy at "),
    MAIL("mail by "),
    TELEGRAM("Telegram at "),
    WEBHOOK("webhook at ");

    private final String namePrefix;

    Service(String namePrefix) {
      this.namePrefix = namePrefix;
    }
  }

  /** The accepted address formats, for error messages. */
  public static final String SYNTAX_HINT =
      "write ntfy://HOST/TOPIC, smtp://USER:PASSWORD@HOST/?to=ADDRESS, telegram://TOKEN/CHAT,"
          + " https://HOST/PATH or file:/PATH";

  private static final int PORT_MAX = 65_535;

  /** The mail submission port, which uses STARTTLS. */
  private static final int MAIL_PORT = 587;

  private static final int TLS_MAIL_PORT = 465;
  private static final int DISPLAY_HOST_LENGTH_MAX = 60;
  private static final int RECIPIENTS_MAX = 16;

  /** The service for each URL scheme, including the schemes that Apprise uses. */
  private static final Map<String, Service> SERVICE_BY_SCHEME =
      new TreeMap<>(
          Map.of(
              "ntfy", Service.NTFY,
              "ntfys", Service.NTFY,
              "ntfy+http", Service.NTFY,
              "smtp", Service.MAIL,
              "smtps", Service.MAIL,
              "telegram", Service.TELEGRAM,
              "tgram", Service.TELEGRAM,
              "https", Service.WEBHOOK,
              "http", Service.WEBHOOK));

  private static final List<String> PLAINTEXT_SCHEMES = List.of("ntfy+http", "smtp", "http");
  private static final Pattern SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]{0,15}):.*");

  /**
   * Matches an address. Group 1 is user and password, 2 or 3 the host, 4 the port, 5 the path, 6
   * the options. The login extends to the last @, because user names are often email addresses.
   */
  private static final Pattern URL_PATTERN =
      Pattern.compile(
          "[^:]+://(?:([^/?#]*)@)?(?:\\[([0-9a-fA-F:.]{2,45})]|([A-Za-z0-9._-]{1,253}))"
              + "(?::([0-9]{1,5}))?(?:/([^?#]*))?(?:\\?([^#]*))?");

  /**
   * Matches several addresses in one string, as Apprise accepts them. An option's value may be such
   * a list too.
   */
  private static final Pattern ADDRESS_LIST =
      Pattern.compile("[^:]+://(?:(?!://).)*[,;][A-Za-z][A-Za-z0-9+]{1,15}://.*");

  /** Matches variable references, which other tools or a shell would have expanded. */
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{\\w+}|(?<=[/:=])\\$[A-Z]+_[A-Z_]+(?![^@/&:?])");

  /** Alternative option names from shoutrrr. */
  private static final Map<String, String> ALIASES =
      Map.of("fromaddress", "from", "toaddresses", "to");

  private static final Pattern MAIL_ADDRESS =
      Pattern.compile("[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]{1,64}@[A-Za-z0-9.-]{1,253}");

  public Address {
    options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
  }

  /** Parses an address. An error message is worded to follow the setting's name. */
  public static Decoded<Address> parse(String text) {
    if (ADDRESS_LIST.matcher(text).matches()) {
      return reject("must be one address; write several as a list, or one per line in a file");
    } else if (VARIABLE.matcher(text).find()) {
      return reject("has a variable, which is not expanded; write its value, and a $ as %24");
    }
    return parseLiteral(text);
  }

  /**
   * As {@link #parse}, but takes what looks like a variable or a list as part of the address. For
   * sending: an address file and the {@code webhook} of an action may contain these characters.
   */
  public static Decoded<Address> parseLiteral(String text) {
    Matcher scheme = SCHEME.matcher(text);
    String word = scheme.matches() ? scheme.group(1).toLowerCase(Locale.ROOT) : "";
    Service service = SERVICE_BY_SCHEME.get(word);
    if (service == null) {
      return reject("must begin with a supported scheme; " + SYNTAX_HINT);
    }
    if (text.chars().anyMatch(c -> c <= ' ' || c == 0x7f)) {
      return reject("must not contain spaces; write a space in a password as %20");
    }
    try {
      return service == Service.TELEGRAM ? TelegramAddress.parse(text) : parse(service, word, text);
    } catch (IllegalArgumentException e) {
      return reject("must not have a lone %; write it as %25");
    }
  }

  private static Decoded<Address> parse(Service service, String scheme, String text) {
    Matcher form = URL_PATTERN.matcher(text);
    if (!form.matches()) {
      return reject(
          "must have a host; write "
              + scheme
              + "://HOST/.., and within user and password / as %2F, ? as %3F and # as %23");
    }
    String host = form.group(2) == null ? form.group(3) : form.group(2);
    if (service != Service.MAIL && host.contains("_")) {
      return reject("must not have _ in the host name; use another name for that host");
    } else if (form.group(2) != null && !isIpv6(host)) {
      return reject("must have an IPv6 address in the brackets; correct it");
    }
    boolean tls = !PLAINTEXT_SCHEMES.contains(scheme);
    int port = form.group(4) == null ? port(scheme) : Integer.parseInt(form.group(4));
    if (port < 1 || port > PORT_MAX) {
      return reject("must have a port from 1 to 65535, not " + port + "; correct it");
    }
    if (service == Service.MAIL) {
      // The port decides, because some users write smtps for STARTTLS, and others smtp for any
      // server.
      tls = port == TLS_MAIL_PORT || (tls && port != MAIL_PORT);
    }
    String[] login = orEmpty(form.group(1)).split(":", 2);
    Address address =
        new Address(
            service,
            text,
            tls,
            UrlOptions.decode(login[0]),
            login.length == 1 ? "" : UrlOptions.decode(login[1]),
            host,
            port,
            orEmpty(form.group(5)),
            new TreeMap<>());
    if (service == Service.WEBHOOK) {
      return new Decoded.Accepted<>(address);
    }
    return UrlOptions.parse(form.group(6), ALIASES)
        .fold(
            options -> {
              Address read = address.withPathAndOptions(address.path, options);
              return service == Service.NTFY ? NtfyAddress.of(read) : read.validateMail(scheme);
            },
            Address::reject);
  }

  /** Whether the string is an IPv6 literal. Requiring a colon rules out a DNS lookup. */
  private static boolean isIpv6(String text) {
    try {
      return text.contains(":") && InetAddress.getByName("[" + text + "]") != null;
    } catch (UnknownHostException e) {
      return false;
    }
  }

  private static int port(String scheme) {
    return switch (scheme) {
      case "smtp" -> MAIL_PORT;
      case "smtps" -> TLS_MAIL_PORT;
      case "http", "ntfy+http" -> 80;
      default -> 443;
    };
  }

  private Decoded<Address> validateMail(String scheme) {
    List<String> known = List.of("from", "to", "tls");
    SortedMap<String, String> all = new TreeMap<>(options);
    if (scheme.equals("smtps") && !tls) {
      all.putIfAbsent("tls", "yes");
    }
    if (MAIL_ADDRESS.matcher(user).matches()) {
      all.putIfAbsent("from", user);
    }
    if (!known.containsAll(options.keySet())) {
      return reject(UrlOptions.unknownOptionMessage(known));
    } else if (user.isEmpty() != password.isEmpty()) {
      return reject("must have both user and password, or neither; write USER:PASSWORD@HOST");
    } else if (!path.isEmpty()) {
      return reject("must not have a path; write smtp://" + displayHost() + "/?from=..&to=..");
    }
    for (String key : List.of("from", "to")) {
      if (!all.containsKey(key)) {
        return reject("has no `" + key + "`; add it after the ?, like " + key + "=ops@example.org");
      }
    }
    List<String> receivers = List.of(all.get("to").split(",", -1));
    if (!MAIL_ADDRESS.matcher(all.get("from")).matches()
        || receivers.size() > RECIPIENTS_MAX
        || !receivers.stream().allMatch(one -> MAIL_ADDRESS.matcher(one).matches())) {
      return reject(
          "must have mail addresses as `from` and `to`, like ops@example.org; separate"
              + " recipients with commas");
    }
    if (!List.of("yes", "no").contains(all.getOrDefault("tls", "yes"))) {
      return reject("tls: must be yes or no; write one of these words");
    }
    if (all.getOrDefault("tls", "yes").equals("no") && !password.isEmpty() && !isLocal()) {
      return reject("must not send a password without TLS; remove tls=no");
    }
    return new Decoded.Accepted<>(withPathAndOptions(path, all));
  }

  Address withPathAndOptions(String newPath, SortedMap<String, String> newOptions) {
    return new Address(service, url, tls, user, password, host, port, newPath, newOptions);
  }

  private static String orEmpty(String text) {
    return text == null ? "" : text;
  }

  private static Decoded<Address> reject(String reason) {
    return new Decoded.Rejected<>(reason);
  }

  /** Returns whether the host is this machine. */
  public boolean isLocal() {
    return host.equalsIgnoreCase("localhost")
        || host.equals("::1")
        || host.matches("127(\\.[0-9]{1,3}){3}");
  }

  /** Returns whether the address has a password or a token; topics and paths may be secrets too. */
  public boolean hasLogin() {
    return !password.isEmpty() || options.containsKey("token") || service == Service.TELEGRAM;
  }

  /** Returns the server's origin, such as {@code https://ntfy.example.org:443}. */
  public String origin() {
    String name = host.contains(":") ? "[" + host + "]" : host;
    return (tls ? "https://" : "http://") + name + ":" + port;
  }

  /** Returns the service and its host: {@code ntfy at ntfy.example.org}. */
  public String name() {
    return service == Service.TELEGRAM && host.equals(TelegramAddress.HOST)
        ? "Telegram"
        : service.namePrefix + displayHost();
  }

  String displayHost() {
    return host.length() > DISPLAY_HOST_LENGTH_MAX
        ? host.substring(0, DISPLAY_HOST_LENGTH_MAX) + "..."
        : host;
  }

  /** Returns only the display name, because the components contain secrets. */
  @Override
  public String toString() {
    return name();
  }
}
