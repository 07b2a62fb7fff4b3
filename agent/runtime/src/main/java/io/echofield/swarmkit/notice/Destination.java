package io.echofield.swarmkit.notice;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where notices go, as the configuration has it.
 *
 * @param address a URL, an MQTT topic or a command. {@code file:PATH} stands for the first address
 *     in that file, {@code file:PATH#2} for the second
 * @param method of a webhook, such as POST; {@value #MAIL} for a program that reads a mail, as
 *     sendmail does, and not just the text; otherwise empty
 * @param headers of a webhook; a value may be {@code file:PATH} too
 * @param template of a webhook's body; empty: the usual JSON
 */
public record Destination(
    Kind kind, String address, String method, SortedMap<String, String> headers, String template) {
  /** What answers at the address. */
  public enum Kind {
    /** Taken from the scheme of the address. */
    URL,
    /** A topic on the MQTT brokers of this node. */
    TOPIC,
    /** A program that reads the message from its standard input. */
    PROGRAM
  }

  /** What an address begins with that stands in a file. */
  public static final String FILE = "file:";

  /** The method of programs like sendmail. */
  public static final String MAIL = "mail";

  private static final int CHARACTERS_MAX = 80;

  public Destination {
    headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
  }

  /** A destination that only has an address. */
  public static Destination of(Kind kind, String address) {
    return new Destination(kind, address, "", new TreeMap<>(), "");
  }

  /**
   * Returns its display name, without any secret: {@code ntfy at ntfy.example.org}. At most 80
   * characters.
   */
  public String name() {
    String name =
        switch (kind) {
          case TOPIC -> "topic " + address;
          // Arguments may be secrets.
          case PROGRAM -> "program " + address.strip().split("\\s", 2)[0];
          case URL ->
              address.startsWith(FILE)
                  ? "the address in " + address.substring(FILE.length())
                  : Address.parseTolerant(address)
                      .fold(Address::name, reason -> "an invalid address");
        };
    return name.length() > CHARACTERS_MAX ? name.substring(0, CHARACTERS_MAX - 3) + "..." : name;
  }

  /** The name, because address and headers may be secrets. */
  @Override
  public String toString() {
    return name();
  }
}
