package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An MQTT link as a URI: {@code mqtt://[USER@]HOST[:PORT][,HOST[:PORT]...][/PATH][?OPTION=...]},
 * with {@code mqtts://} over TLS, with {@code ws://} and {@code wss://} over WebSocket.
 *
 * @param tls whether the connection is encrypted
 * @param brokers the brokers' addresses; an IPv6 address has no brackets, and its zone follows a
 *     percent sign
 * @param webSocketPath the WebSocket path; empty for plain MQTT
 * @param options the user name and the query options
 */
record MqttUri(
    boolean tls, List<HostPort> brokers, Optional<String> webSocketPath, UriOptions options) {

  /** Maximum number of brokers in one link. Trying more nodes of a cluster is not worthwhile. */
  static final int BROKERS_MAX = 8;

  /** The default WebSocket path. Most brokers use it, and Mosquitto accepts any path. */
  private static final String DEFAULT_PATH = "/mqtt";

  private static final Pattern COMMA = Pattern.compile(",");

  /**
   * The syntax of an MQTT link. Groups: 1 ws for WebSocket, 2 an s for TLS, 3 the user, 4 the
   * hosts, 5 the path, 6 options.
   */
  private static final Pattern URL_PATTERN =
      Pattern.compile("(mqtt|ws)(s?)://(?:([^@/?#]+)@)?([^@/?#]+)(/[^?#\\s]*)?(?:\\?([^#]*))?");

  /**
   * Matches one broker: group 1 or 2 is the host, and group 3 the port. An IPv6 zone may be
   * percent-encoded as in a URL.
   */
  private static final Pattern BROKER =
      Pattern.compile(
          "(?:\\[([0-9a-fA-F:.]{2,45}(?:%[A-Za-z0-9._~-]{1,32})?)]|([A-Za-z0-9._-]{1,253}))"
              + "(?::([0-9]{1,5}))?");

  private static final Pattern ZONE = Pattern.compile("%25(?=[^]])");

  MqttUri {
    brokers = List.copyOf(brokers);
  }

  /**
   * Parses an MQTT link. Errors never quote a URI with a user part, which may contain a password.
   */
  static Decoded<MqttUri> parse(String text) {
    Matcher form = URL_PATTERN.matcher(text);
    if (!form.matches()) {
      return invalidAddress(text);
    }
    boolean webSocket = form.group(1).equals("ws");
    boolean tls = !form.group(2).isEmpty();
    String path = form.group(5) == null ? "" : form.group(5);
    if (!webSocket && path.length() > 1) {
      return new Decoded.Rejected<>(
          "has a path, which is only valid for WebSocket; write ws:// or wss://, or remove"
              + " the path");
    }
    if (form.group(3) != null && form.group(3).contains(":")) {
      return new Decoded.Rejected<>(UriOptions.PASSWORD_IN_URL_ERROR);
    }
    List<HostPort> brokers = new ArrayList<>();
    for (String one : COMMA.split(form.group(4), -1)) {
      Matcher broker = BROKER.matcher(ZONE.matcher(one).replaceFirst("%"));
      if (!broker.matches()) {
        return invalidAddress(text);
      }
      int port =
          broker.group(3) == null ? defaultPort(webSocket, tls) : Integer.parseInt(broker.group(3));
      if (port < 1 || port > HostPort.PORT_MAX) {
        return new Decoded.Rejected<>(
            "must have a port from 1 to 65535, not " + port + "; correct it");
      }
      brokers.add(new HostPort(broker.group(1) == null ? broker.group(2) : broker.group(1), port));
    }
    if (brokers.size() > BROKERS_MAX) {
      return new Decoded.Rejected<>("names more than " + BROKERS_MAX + " brokers; leave some out");
    }
    String pathOrDefault = path.isEmpty() ? DEFAULT_PATH : path;
    Optional<String> webSocketPath = webSocket ? Optional.of(pathOrDefault) : Optional.empty();
    return Decoding.map(
        UriOptions.parse(form.group(3), form.group(6), LinkOptions.MQTT_OPTIONS),
        options -> new MqttUri(tls, brokers, webSocketPath, options));
  }

  /** Merges several URIs into one link. They may differ only in host and port. */
  static Decoded<MqttUri> merge(List<MqttUri> uris) {
    MqttUri first = uris.getFirst();
    List<HostPort> brokers = new ArrayList<>();
    for (MqttUri uri : uris) {
      MqttUri moved = new MqttUri(uri.tls, first.brokers, uri.webSocketPath, uri.options);
      if (!moved.equals(first)) {
        return new Decoded.Rejected<>(
            "the addresses of one link must lead to one broker or cluster and differ in host and"
                + " port alone; make two links");
      }
      brokers.addAll(uri.brokers);
    }
    return brokers.size() > BROKERS_MAX
        ? new Decoded.Rejected<>("names more than " + BROKERS_MAX + " brokers; leave some out")
        : new Decoded.Accepted<>(
            new MqttUri(first.tls, brokers, first.webSocketPath, first.options));
  }

  private static int defaultPort(boolean webSocket, boolean tls) {
    if (webSocket) {
      return tls ? 443 : 80;
    }
    return tls ? MqttLinkSetting.TLS_PORT_DEFAULT : MqttLinkSetting.PORT_DEFAULT;
  }

  private static Decoded<MqttUri> invalidAddress(String text) {
    return new Decoded.Rejected<>(
        "must be an address of a broker"
            + (text.contains("@") ? "" : ", not " + Wording.quote(text))
            + "; write it like mqtt://192.0.2.7:1883");
  }
}
