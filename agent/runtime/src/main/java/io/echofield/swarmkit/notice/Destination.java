package io.echofield.swarmkit.notice;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A configured destination for alerts.
 *
 * @param address a URL, an MQTT topic or a command. {@code file:PATH} stands for the first address
 *     in that file, {@code file:PATH#2} for the second
 * @param method a webhook's HTTP method, such as POST; {@value #MAIL} for a program that expects a
 *     complete mail, as sendmail does; otherwise empty
 * @param headers a webhook's HTTP headers; a value may also be {@code file:PATH}
 * @param template template for a webhook's body; empty for the default JSON
 */
public record Destination(
    Kind kind, String address, String method, SortedMap<String, String> headers, String template) {
  /** The kinds of destination. */
  public enum Kind {
    /** A service that the scheme of the URL selects. */
    URL,
    /** A topic on the MQTT brokers of this node. */
    TOPIC,
    /** A program that reads the message from its standard input. */
    PROGRAM
  }

  /** Prefix of an address that is read from a file. */
  public static final String FILE = "file:";

  /** The {@code method} value for programs that expect a complete mail, like sendmail. */
  public static final String MAIL = "mail";

  private static final int CHARACTERS_MAX = 80;

  public Destination {
    headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
  }

  /** Returns a destination without method, headers or template. */
  public static Destination of(Kind kind, String address) {
    return new Destination(kind, address, "", new TreeMap<>(), "");
  }

  /**
   * Returns the destination's display name, without any secret: {@code ntfy at ntfy.example.org}.
   * At most 80 characters.
   */
  public String name() {
    String name =
        switch (kind) {
          case TOPIC -> "topic " + address;
          // Omit the arguments, which may contain secrets.
          case PROGRAM -> "program " + address.strip().split("\\s", 2)[0];
          case URL ->
              address.startsWith(FILE)
                  ? "the address in " + address.substring(FILE.length())
                  : Address.parseLiteral(address)
                      .fold(Address::name, reason -> "an invalid address");
        };
    return name.length() > CHARACTERS_MAX ? name.substring(0, CHARACTERS_MAX - 3) + "..." : name;
  }

  /** Returns only the display name, because the address and headers may contain secrets. */
  @Override
  public String toString() {
    return name();
  }
}
