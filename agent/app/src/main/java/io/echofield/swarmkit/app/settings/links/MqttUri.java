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
 * @param brokers an IPv6 address without brackets, and with its zone behind a per cent sign
 * @param webSocketPath absent: no WebSocket
 * @param options the user, and what stands behind the question mark
 */
record MqttUri(
    boolean tls, List<HostPort> brokers, Optional<String> webSocketPath, UriOptions options) {

  /** A cluster has no more that are worth trying. */
  static final int BROKERS_MAX = 8;

  /** Where most brokers speak MQTT, and mosquitto everywhere. */
  private static final String PATH_USUAL = "/mqtt";

  private static final Pattern COMMA = Pattern.compile(",");

  /** Groups: 1 ws for WebSocket, 2 an s for TLS, 3 the user, 4 the hosts, 5 the path, 6 options. */
  private static final Pattern FORM =
      Pattern.compile("(mqtt|ws)(s?)://(?:([^@/?#]+)@)?([^@/?#]+)(/[^?#\\s]*)?(?:\\?([^#]*))?");

  /** Group 1 or 2 is the host, 3 the port. A zone may be written as in an address of the web. */
  private static final Pattern BROKER =
      Pattern.compile(
          "(?:\\[([0-9a-fA-F:.]{2,45}(?:%[A-Za-z0-9._~-]{1,32})?)]|([A-Za-z0-9._-]{1,253}))"
              + "(?::([0-9]{1,5}))?");

  private static final Pattern ZONE = Pattern.compile("%25(?=[^]])");

  MqttUri {
    brokers = List.copyOf(brokers);
  }

  /** A reason never shows a URI with a user: it may contain a password. */
  static Decoded<MqttUri> parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return notOne(text);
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
      return new Decoded.Rejected<>(UriOptions.HOLDS_PASSWORD);
    }
    List<HostPort> brokers = new ArrayList<>();
    for (String one : COMMA.split(form.group(4), -1)) {
      Matcher broker = BROKER.matcher(ZONE.matcher(one).replaceFirst("%"));
      if (!broker.matches()) {
        return notOne(text);
      }
      int port =
          broker.group(3) == null ? usual(webSocket, tls) : Integer.parseInt(broker.group(3));
      if (port < 1 || port > HostPort.PORT_MAX) {
        return new Decoded.Rejected<>(
            "must have a port from 1 to 65535, not " + port + "; correct it");
      }
      brokers.add(new HostPort(broker.group(1) == null ? broker.group(2) : broker.group(1), port));
    }
    if (brokers.size() > BROKERS_MAX) {
      return new Decoded.Rejected<>("names more than " + BROKERS_MAX + " brokers; leave some out");
    }
    String pathOrDefault = path.isEmpty() ? PATH_USUAL : path;
    Optional<String> webSocketPath = webSocket ? Optional.of(pathOrDefault) : Optional.empty();
    return Decoding.map(
        UriOptions.parse(form.group(3), form.group(6), LinkOptions.OF_MQTT),
        options -> new MqttUri(tls, brokers, webSocketPath, options));
  }

  /** One link to all brokers of these addresses, which must agree in everything else. */
  static Decoded<MqttUri> together(List<MqttUri> uris) {
    MqttUri first = uris.get(0);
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

  private static int usual(boolean webSocket, boolean tls) {
    if (webSocket) {
      return tls ? 443 : 80;
    }
    return tls ? MqttLinkSetting.TLS_PORT_DEFAULT : MqttLinkSetting.PORT_DEFAULT;
  }

  private static Decoded<MqttUri> notOne(String text) {
    return new Decoded.Rejected<>(
        "must be an address of a broker"
            + (text.contains("@") ? "" : ", not " + Wording.shown(text))
            + "; write it like mqtt://192.0.2.7:1883");
  }
}
