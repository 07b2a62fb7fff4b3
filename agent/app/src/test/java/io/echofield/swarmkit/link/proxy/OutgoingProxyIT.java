package io.echofield.swarmkit.link.proxy;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.fixtures.BrokerKeys;
import io.echofield.swarmkit.fixtures.FakeWebServer;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.Tinyproxy;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.mqtt.MqttLink;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Address;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Broker;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.host.HostSenders;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reaches a real mosquitto and web services through a real tinyproxy. */
@Needs.Mosquitto
@Needs.Servers
class OutgoingProxyIT {
  private static final Duration SOON = Duration.ofSeconds(15);

  @TempDir Path folder;

  private final List<MqttLink> links = new ArrayList<>();

  @AfterEach
  void stopLinks() {
    links.forEach(link -> link.stop(0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mqtt", "mqtts", "ws", "wss"})
  void mqttGoesThroughTheProxyInEachForm(String scheme) throws IOException {
    boolean web = scheme.startsWith("ws");
    boolean secure = scheme.equals("mqtts") || scheme.equals("wss");
    BrokerKeys keys = BrokerKeys.generate(folder, "broker", "ip:127.0.0.1");
    int port = FreePort.find();
    List<String> lines = new ArrayList<>(List.of("allow_anonymous true"));
    // Mosquitto does not start if all its listeners are for WebSocket.
    lines.add("listener " + port + " 127.0.0.1");
    if (web) {
      lines.add("protocol websockets");
    }
    if (secure) {
      lines.addAll(List.of("certfile " + keys.certificate(), "keyfile " + keys.key()));
    }
    try (Mosquitto broker = Mosquitto.start(folder, lines.toArray(String[]::new));
        Tinyproxy proxy = new Tinyproxy(folder, "BasicAuth me secret")) {
      MqttLink link =
          start(
              new Broker(
                  List.of(new Address("127.0.0.1", port)),
                  web ? Optional.of("/mqtt") : Optional.empty(),
                  secure ? Optional.of(Tls.authorities(keys.certificate())) : Optional.empty(),
                  environment("http://me:secret@127.0.0.1:" + proxy.port())));
      awaitUp(link);
      assertThat(broker.port()).isNotEqualTo(port);
      // More than once if mosquitto opened this port later than its first one.
      assertThat(proxy.requests()).containsOnly("CONNECT 127.0.0.1:" + port + " HTTP/1.1");
    }
  }

  @Test
  void theCertificateHasToFitTheBrokerAndNotTheProxy() throws IOException {
    assertThat(reasonOfForeignCertificate()).endsWith("is for another host name");
  }

  @Test
  void theReasonOfARefusalSaysWhatToDo() throws IOException {
    try (Tinyproxy proxy = new Tinyproxy(folder, "BasicAuth me secret", "ConnectPort 443")) {
      String at = "127.0.0.1:" + proxy.port();
      LinkStatus port = fault(start(configured("http://me@" + at, "secret", "hq.test", 8883)));
      assertThat(port.reason())
          .isEqualTo(
              "the proxy " + at + " does not allow connections to hq.test:8883 (status 403)");
      assertThat(port.next())
          .isEqualTo(
              "ask its operator to allow port 8883; many proxies allow only port 443, so let the"
                  + " other side listen there too");

      LinkStatus password = fault(start(configured("http://me@" + at, "wrong", "hq.test", 443)));
      assertThat(password.reason())
          .isEqualTo("the proxy " + at + " does not accept this node's user name and password");
      assertThat(password.next()).contains("proxy_password_file");

      LinkStatus nobody = fault(start(configured("http://" + at, "", "hq.test", 443)));
      assertThat(nobody.reason())
          .isEqualTo("the proxy " + at + " requires a user name and a password");

      LinkStatus socks = fault(start(configured("socks5://" + at, "", "hq.test", 443)));
      assertThat(socks.reason()).startsWith(at + " does not answer as a proxy: ");
    }
  }

  @Test
  void aProxyThatIsGoneOrSilentIsNamed() throws IOException {
    String at;
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      at = "127.0.0.1:" + silent.getLocalPort();
      assertThat(fault(start(configured("http://" + at, "", "hq.test", 443))).reason())
          .isEqualTo("the proxy " + at + " did not connect to hq.test:443 in time");
    }
    assertThat(fault(start(configured("http://" + at, "", "hq.test", 443))).reason())
        .isEqualTo("nothing listens on the proxy " + at);
  }

  @Test
  void aLinkStopsWhileTheProxyIsSilent() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      MqttLink link =
          start(configured("http://127.0.0.1:" + silent.getLocalPort(), "", "hq.test", 443));
      silent.accept().getInputStream().read(); // the link waits for the answer now
      // A stop that cannot end the attempt is idle for 2.5 s.
      Waits.resultOf(CompletableFuture.runAsync(() -> link.stop(0)), Duration.ofMillis(1_500));
    }
  }

  @Test
  void aBrokerThatAProxyOfTheEnvironmentRefusesIsReachedDirectly() throws IOException {
    try (Mosquitto broker = Mosquitto.start(folder);
        Tinyproxy proxy = new Tinyproxy(folder, "ConnectPort 443")) {
      MqttLink link =
          start(
              new Broker(
                  List.of(new Address("127.0.0.1", broker.port())),
                  Optional.empty(),
                  Optional.empty(),
                  environment("127.0.0.1:" + proxy.port())));
      awaitUp(link);
      assertThat(proxy.requests()).hasSize(1);

      broker.stop();
      await(SOON).until(() -> link.status().reason().contains("direct"));
      assertThat(link.status().reason())
          .isEqualTo(
              Texts.format(
                  "the proxy 127.0.0.1:%d does not allow connections to 127.0.0.1:%d (status 403);"
                      + " a direct connection also failed",
                  proxy.port(), broker.port()));
    }
  }

  @Test
  void theReasonOfABrokerThatAnswersDirectlyIsTheOneShown() throws IOException {
    assertThat(reasonOfForeignCertificate("ConnectPort 443")).endsWith("is for another host name");
  }

  @Test
  void noticesGoThroughTheProxyToo() throws Exception {
    BrokerKeys keys = BrokerKeys.generate(folder, "web", "ip:127.0.0.1");
    try (FakeWebServer plain = FakeWebServer.start();
        FakeWebServer secure = FakeWebServer.start(keys.serverContext());
        Tinyproxy proxy = new Tinyproxy(folder, "BasicAuth me secret")) {
      HostSenders ways = ways(environment("me:secret@127.0.0.1:" + proxy.port()), keys);
      assertThat(send(ways, "http://" + plain.hostPort() + "/hook")).isEqualTo("answered 200");
      assertThat(send(ways, "https://" + secure.hostPort() + "/hook")).isEqualTo("answered 200");
      for (FakeWebServer service : List.of(plain, secure)) {
        FakeWebServer.Request request = service.takeOnlyRequest();
        assertThat(request.line()).isEqualTo("POST /hook");
        assertThat(request.header("Proxy-Authorization")).as("only for the proxy").isEmpty();
      }
      assertThat(proxy.requests())
          .contains(
              "POST http://" + plain.hostPort() + "/hook HTTP/1.1",
              "CONNECT " + secure.hostPort() + " HTTP/1.1");
    }
  }

  @Test
  void aNoticeThatTheProxyRefusesSaysWhyOrGoesDirectly() throws Exception {
    BrokerKeys keys = BrokerKeys.generate(folder, "web", "ip:127.0.0.1");
    try (FakeWebServer secure = FakeWebServer.start(keys.serverContext());
        FakeWebServer plain = FakeWebServer.start();
        Tinyproxy proxy = new Tinyproxy(folder, "ConnectPort 443", "BasicAuth me secret")) {
      String at = "127.0.0.1:" + proxy.port();
      assertThat(send(ways(environment("me:secret@" + at), keys), "https://" + secure.hostPort()))
          .isEqualTo("answered 200");
      assertThat(send(ways(environment("me:wrong@" + at), keys), "http://" + plain.hostPort()))
          .isEqualTo("answered 200");
      assertThat(send(ways(environment(at), keys), "http://" + plain.hostPort()))
          .isEqualTo("answered 200");

      assertThat(refused(ways(always("http://me@" + at, "wrong"), keys), "https://hq.test:8443/"))
          .isEqualTo(
              "cannot reach webhook at hq.test: the proxy "
                  + at
                  + " does not accept this node's user name and password; correct the user in"
                  + " `proxy`, or the proxy_password_file");
      assertThat(refused(ways(always("http://me@" + at, "secret"), keys), "https://hq.test:8443/"))
          .contains("does not allow connections to hq.test:8443 (status 403)");
      assertThat(refused(ways(always("socks5://" + at, ""), keys), "https://hq.test/"))
          .contains("only MQTT links support the SOCKS proxy");
    }
  }

  /** Links to a broker whose certificate is for another host, with such a proxy between them. */
  private String reasonOfForeignCertificate(String... proxyLines) throws IOException {
    BrokerKeys keys = BrokerKeys.generate(folder, "broker", "dns:elsewhere.test");
    try (Mosquitto broker = Mosquitto.start(folder, keys.mosquittoConfig());
        Tinyproxy proxy = new Tinyproxy(folder, proxyLines)) {
      MqttLink link =
          start(
              new Broker(
                  List.of(new Address("127.0.0.1", broker.port())),
                  Optional.empty(),
                  Optional.of(Tls.authorities(keys.certificate())),
                  environment("127.0.0.1:" + proxy.port())));
      return fault(link).reason();
    }
  }

  private static HostSenders ways(Proxies proxies, BrokerKeys keys) {
    return new HostSenders(
        (topic, json, deadline) -> {}, proxies, Tls.authorities(keys.certificate()));
  }

  private static String send(HostSenders ways, String address) throws DeliveryException {
    return ways.senderFor(Destination.of(Destination.Kind.URL, address))
        .send(
            new Alert("base", "mast-4 is silent", "a1", Instant.EPOCH, false),
            Waits.ampleDeadlineNanos());
  }

  private static String refused(HostSenders ways, String address) {
    return catchThrowableOfType(DeliveryException.class, () -> send(ways, address)).getMessage();
  }

  /** Those of variables, which also serve addresses of this machine. */
  private static Proxies environment(String proxy) {
    return new Proxies(
            name -> name.equals("all_proxy") ? Optional.of(proxy) : Optional.<String>empty())
        .includingLocalhost();
  }

  private static Proxies always(String proxy, String password) {
    ProxyServer server = ((Decoded.Accepted<ProxyServer>) ProxyServer.parse(proxy, "")).value();
    return new Proxies(name -> Optional.empty()).withProxy(server, password::toCharArray);
  }

  /** A broker that only the proxy knows. */
  private static Broker configured(String proxy, String password, String host, int port) {
    return new Broker(
        List.of(new Address(host, port)),
        Optional.empty(),
        Optional.empty(),
        always(proxy, password));
  }

  private MqttLink start(Broker broker) {
    MqttLinkSettings settings =
        MqttLinkSettings.of(new LinkName("mast"), "127.0.0.1", 1, "swarm").with(broker);
    MqttLink link = new MqttLink(settings, new Random(7));
    links.add(link);
    link.start(new LinkHello(new NodeId("node-a"), 17, Bytes.ofHex("7b7d")), new LinkRecorder());
    assertThat(link.offer(new Outgoing(Channel.BEACON, 0, Bytes.ofHex("00")))).isTrue();
    return link;
  }

  private static void awaitUp(MqttLink link) {
    await(SOON)
        .untilAsserted(() -> assertThat(link.status().state()).isEqualTo(LinkStatus.State.UP));
  }

  private static LinkStatus fault(MqttLink link) {
    await(SOON).until(() -> link.status().state() == LinkStatus.State.DOWN);
    return link.status();
  }
}
