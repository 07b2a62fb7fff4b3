package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.app.ProxySetting;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Destination.Kind;
import io.echofield.swarmkit.notice.host.AddressFile;
import io.echofield.swarmkit.remedy.YesNo;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Parses the settings that hold one URL: the proxy and alert destinations. */
public final class UrlReader {
  private static final Pattern WITH_PORT = Pattern.compile(".*:[0-9]{1,5}/?");

  private UrlReader() {}

  /** Parses {@code notices.alive}, which is a URL or a file that contains one. */
  static Decoded<String> heartbeatUrl(String text, Function<String, Decoded<Path>> paths) {
    if (text.startsWith(Destination.FILE)) {
      return Decoding.map(file(text, paths), path -> AddressFile.address(path, 1));
    }
    return isHttpUrl(text)
        ? Decoding.map(Address.parse(text), good -> text)
        : new Decoded.Rejected<>(
            "must begin with https://, http:// or file:/; write the whole URL");
  }

  /** An address as {@code config show} prints it. */
  static String displayName(String address) {
    return Destination.of(Kind.URL, address).name();
  }

  public static Decoded<Path> file(String text, Function<String, Decoded<Path>> paths) {
    // The # character is reserved: it separates the file's path from the number of an address in
    // it.
    return text.contains("#")
        ? new Decoded.Rejected<>("must be a path without #; rename the file")
        : paths.apply(text.substring(Destination.FILE.length()));
  }

  public static boolean isHttpUrl(String text) {
    return text.startsWith("https://") || text.startsWith("http://");
  }

  /**
   * Parses a proxy URL, or the keyword for no proxy. Errors never quote the input, which may
   * contain a password.
   */
  static Decoded<String> proxy(String text) {
    if (text.equals(ProxySetting.NONE) || YesNo.of(text).equals(Optional.of(false))) {
      return new Decoded.Accepted<>(ProxySetting.NONE);
    }
    return Decoding.flatMap(ProxyServer.parse(text, ""), proxy -> validateProxy(proxy, text));
  }

  private static Decoded<String> validateProxy(ProxyServer proxy, String text) {
    if (!WITH_PORT.matcher(text).matches()) {
      return new Decoded.Rejected<>("must have the port of the proxy; " + ProxyServer.SYNTAX_HINT);
    }
    return proxy.password().isEmpty()
        ? new Decoded.Accepted<>(proxy.toString())
        : new Decoded.Rejected<>(
            "must not hold a password; write it into a file (chmod 600) and set "
                + SettingKey.PROXY_PASSWORD.name());
  }
}
