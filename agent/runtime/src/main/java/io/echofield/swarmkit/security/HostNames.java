package io.echofield.swarmkit.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Selects the names and addresses that a certificate can hold. Makes no DNS lookups. */
final class HostNames {
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
  private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F.]*:[0-9a-fA-F:.]*");
  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final Pattern NAME = Pattern.compile(LABEL + "(\\." + LABEL + ")*");
  private static final Pattern ONLY_DIGITS_AND_DOTS = Pattern.compile("[0-9.]+");
  private static final int NAME_CHARACTERS_MAX = 253;

  private HostNames() {}

  static boolean isAddress(String text) {
    return IPV4.matcher(text).matches() || IPV6.matcher(text).matches();
  }

  /**
   * Returns the usable names in canonical spelling, without those that TLS clients cannot match.
   */
  static NavigableSet<String> usable(Collection<String> names) {
    NavigableSet<String> usable = new TreeSet<>();
    names.forEach(name -> canonicalise(name).ifPresent(usable::add));
    return usable;
  }

  private static Optional<String> canonicalise(String text) {
    String bare = text.split("%", 2)[0];
    if (isAddress(bare)) {
      try {
        InetAddress address = InetAddress.getByName(bare);
        return Optional.of(address)
            .filter(known -> !known.isAnyLocalAddress())
            .map(InetAddress::getHostAddress);
      } catch (UnknownHostException e) {
        return Optional.empty();
      }
    }
    String name = text.toLowerCase(Locale.ROOT);
    boolean legal =
        name.length() <= NAME_CHARACTERS_MAX
            && NAME.matcher(name).matches()
            && !ONLY_DIGITS_AND_DOTS.matcher(name).matches();
    return legal ? Optional.of(name) : Optional.empty();
  }
}
