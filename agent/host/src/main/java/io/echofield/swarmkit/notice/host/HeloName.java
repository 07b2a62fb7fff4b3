package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.machine.FileText;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Determines the host name that is sent in SMTP's HELO and EHLO. Source: RFC 5321, 4.1.1.1. */
final class HeloName {
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");
  private static final int BYTES_MAX = 256;
  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final Pattern DOMAIN = Pattern.compile(LABEL + "(\\." + LABEL + ")*");

  private HeloName() {}

  /** Returns the host name, with its domain if DNS knows one. */
  static Optional<String> find() {
    try {
      String host = FileText.read(HOST_NAME, BYTES_MAX).strip();
      return of(host, host.contains(".") ? host : canonicalHostName());
    } catch (IOException e) {
      // The host name file exists only on Linux.
      String name = canonicalHostName();
      return of(name, name);
    }
  }

  private static String canonicalHostName() {
    try {
      return InetAddress.getLocalHost().getCanonicalHostName();
    } catch (UnknownHostException e) {
      return "";
    }
  }

  /**
   * Returns the canonical name if it extends the host name, otherwise the host name; empty if mail
   * servers would reject it.
   */
  static Optional<String> of(String host, String canonical) {
    String plain = host.toLowerCase(Locale.ROOT).replace('_', '-');
    String full = canonical.toLowerCase(Locale.ROOT);
    return Optional.of(full.startsWith(plain + ".") ? full : plain)
        .filter(DOMAIN.asMatchPredicate())
        .filter(name -> !name.matches("localhost(\\..*)?|[0-9.]+"));
  }

  /** Returns an address literal: {@code [192.0.2.7]}. Source: RFC 5321, 4.1.3. */
  static String literal(InetAddress localAddress) {
    String text = localAddress.getHostAddress().replaceFirst("%.*", "");
    return "[" + (localAddress instanceof Inet6Address ? "IPv6:" : "") + text + "]";
  }
}
