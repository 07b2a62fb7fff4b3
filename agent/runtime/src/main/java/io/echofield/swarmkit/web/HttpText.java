package io.echofield.swarmkit.web;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Writes and reads the parts of URLs and headers. */
public final class HttpText {
  private HttpText() {}

  /** Returns HOST:PORT, with brackets around an IPv6 address. */
  public static String hostPort(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Returns the value of an HTTP Basic authorisation header. */
  public static String basicAuth(String user, String password) {
    byte[] credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(credentials);
  }

  /**
   * Decodes percent escapes, but does not turn a plus into a space. A string with an invalid escape
   * is returned unchanged.
   */
  public static String decode(String text) {
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return text;
    }
  }
}
