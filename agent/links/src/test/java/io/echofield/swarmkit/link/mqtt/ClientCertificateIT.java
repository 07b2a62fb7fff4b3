package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTimes;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.fixtures.BrokerKeys;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.Tinyproxy;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Address;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Broker;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests links whose server wants a certificate or a protocol name, with files made by openssl. */
@Needs.Mosquitto
@Needs.Servers
@Needs.Tools
class ClientCertificateIT {
  private static final Duration SOON = Duration.ofSeconds(15);
  private static final String GIVE =
      "set client_cert and client_key to this node's certificate and key";

  @TempDir Path folder;

  private final List<MqttLink> links = new ArrayList<>();
  private final List<Process> servers = new ArrayList<>();
  private BrokerKeys server;

  @BeforeEach
  void makeKeys() {
    server = BrokerKeys.generate(folder, "broker", "ip:127.0.0.1");
    openssl("req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -subj /CN=factory");
  }

  @AfterEach
  void end() {
    links.forEach(link -> link.stop(0));
    servers.forEach(Process::destroyForcibly);
  }

  @Test
  void everyFormOfKeyLogsInWithoutAUserName() {
    openssl("genrsa -traditional -out rsa.key 2048");
    openssl("ecparam -name secp384r1 -genkey -out ec.key");
    openssl("genpkey -algorithm ed25519 -out ed.key");
    openssl("pkey -in ec.key -out pkcs8.key");
    try (Mosquitto broker = broker("use_identity_as_username true")) {
      for (String key : List.of("rsa", "ec", "ed", "pkcs8")) {
        certify("van-" + key, key + ".key", "ca");
        MqttLink link = start(broker.port(), tls("van-" + key + ".pem", key + ".key"));
        awaitUp(link);
        link.stop(0); // the next one has the same client ID
        assertThat(broker.log()).contains("u'van-" + key + "'");
      }
    }
  }

  @Test
  void aChainMayBeInAnyOrderWithTheKeyInTheSameFile() throws IOException {
    openssl(
        "req -x509 -newkey rsa:2048 -nodes -keyout site.key -out site.pem -subj /CN=site"
            + " -CA ca.pem -CAkey ca.key");
    openssl("genrsa -out van.key 2048");
    certify("van", "van.key", "site");
    Files.writeString(
        folder.resolve("all.pem"), read("site.pem") + read("van.key") + read("van.pem"));
    try (Mosquitto broker = broker()) {
      awaitUp(start(broker.port(), tls("all.pem", "all.pem")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tlsv1.2", "tlsv1.3"})
  void aBrokerThatWantsACertificateIsUnderstood(String version) {
    openssl("req -x509 -newkey rsa:2048 -nodes -keyout own.key -out own.pem -subj /CN=other");
    try (Mosquitto broker = broker("tls_version " + version)) {
      LinkStatus none = fault(start(broker.port(), Tls.pinned(server.pin())));
      assertThat(none.reason() + "; " + none.next())
          .startsWith("the broker at 127.0.0.1:" + broker.port())
          .endsWith(GIVE);
      LinkStatus other = fault(start(broker.port(), tls("own.pem", "own.key")));
      assertThat(other.reason()).contains("this link's certificate");
      assertThat(other.next()).isNotEmpty();
    }
  }

  @Test
  void anExpiredCertificateIsNamedWithItsDate() {
    BrokerKeys old =
        BrokerKeys.generate(
            folder, "old", "dns:van", "-startdate", "2001/01/01 00:00:00", "-validity", "9");
    try (Mosquitto broker =
        Mosquitto.start(
            folder,
            "allow_anonymous true",
            "certfile " + server.certificate(),
            "keyfile " + server.key(),
            "require_certificate true",
            "cafile " + old.certificate())) {
      LinkStatus status = fault(start(broker.port(), tls("old.pem", "old.key")));
      assertThat(status.reason()).contains("this link's certificate, which expired on 2001-01-1");
    }
  }

  @Test
  void filesThatDoNotFitAreNamedUntilTheyAreReplaced() throws IOException {
    openssl("genrsa -traditional -out van.key 2048");
    openssl("genrsa -out other.key 2048");
    openssl("rsa -in van.key -aes128 -passout pass:secret -traditional -out locked.key");
    openssl("pkey -in van.key -aes128 -passout pass:secret -out locked8.key");
    certify("van", "van.key", "ca");
    Path key = folder.resolve("current.key");
    try (Mosquitto broker = broker()) {
      MqttLink link = start(broker.port(), tls("van.pem", "current.key"));
      awaitReason(link, "no client certificate for 127.0.0.1:" + broker.port() + ": there is no");
      replace("other.key", key);
      awaitReason(link, "do not belong together");
      for (String locked : List.of("locked.key", "locked8.key")) {
        replace(locked, key);
        awaitReason(link, key + " is encrypted with a password");
        assertThat(link.status().next()).contains("openssl pkey -in " + key + " -out ");
      }
      Files.writeString(key, read("van.key").substring(0, 900));
      awaitReason(link, key + " holds a damaged private key");
      replace("van.pem", key);
      awaitReason(link, key + " holds no private key");
      replace("van.key", key);
      awaitUp(link);
    }
  }

  @Test
  void aServerGetsTheProtocolNameThatItWants() throws IOException {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      int port = alpnDoor("x-amzn-mqtt-ca", broker.port());
      LinkStatus other = fault(start(port, Tls.pinned(server.pin()).withAlpn("mqtt")));
      assertThat(other.reason()).endsWith("does not support the protocol mqtt");
      Tls right = Tls.pinned(server.pin()).withAlpn("x-amzn-mqtt-ca");
      MqttLink link = start(port, right);
      awaitUp(link);
      link.stop(0);
      try (Tinyproxy proxy = new Tinyproxy(folder)) {
        Optional<String> at = Optional.of("127.0.0.1:" + proxy.port());
        Proxies proxies = new Proxies(name -> at.filter(any -> name.equals("all_proxy")));
        int next = alpnDoor("x-amzn-mqtt-ca", broker.port());
        awaitUp(start(next, right, proxies.includingLocalhost()));
        assertThat(proxy.requests()).contains("CONNECT 127.0.0.1:" + next + " HTTP/1.1");
      }
    }
  }

  /** Wants client certificates of the authority "factory". */
  private Mosquitto broker(String... more) {
    List<String> lines = new ArrayList<>(List.of(server.mosquittoConfig()));
    lines.add("require_certificate true");
    lines.add("cafile " + folder.resolve("ca.pem"));
    lines.addAll(List.of(more));
    return Mosquitto.start(folder, lines.toArray(String[]::new));
  }

  private Tls tls(String certificate, String key) {
    return Tls.pinned(server.pin())
        .withClientCertificate(folder.resolve(certificate), folder.resolve(key));
  }

  private void certify(String name, String key, String authority) {
    openssl(
        "req -x509 -key %s -out %s.pem -subj /CN=%s -CA %s.pem -CAkey %s.key -extensions usr_cert"
            .formatted(key, name, name, authority, authority));
  }

  private String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  private void replace(String file, Path target) throws IOException {
    Files.copy(folder.resolve(file), target, StandardCopyOption.REPLACE_EXISTING);
  }

  private void openssl(String arguments) {
    try {
      Process run = command(arguments).redirectErrorStream(true).start();
      String said = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(run.waitFor()).as(said).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private ProcessBuilder command(String arguments) {
    List<String> command = new ArrayList<>(List.of("openssl"));
    command.addAll(List.of(arguments.split(" ")));
    return new ProcessBuilder(command).directory(folder.toFile());
  }

  /** Passes one connection with this protocol on to a broker. */
  private int alpnDoor(String protocol, int brokerPort) throws IOException {
    int port = FreePort.find();
    Process door =
        command(
                Texts.format(
                    "s_server -quiet -accept 127.0.0.1:%d -cert broker.pem -key broker.key -alpn %s",
                    port, protocol))
            .redirectError(folder.resolve("door.log").toFile())
            .start();
    servers.add(door);
    await(SOON).until(() -> listens(port));
    Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort);
    pass(door.getInputStream(), broker.getOutputStream());
    pass(broker.getInputStream(), door.getOutputStream());
    return port;
  }

  private static boolean listens(int port) {
    try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return probe.isConnected();
    } catch (IOException e) {
      return false; // not yet
    }
  }

  private static void pass(InputStream from, OutputStream to) {
    Thread thread =
        new Thread(
            () -> {
              byte[] buffer = new byte[8_192];
              try {
                for (int count = 0; count >= 0; count = from.read(buffer)) {
                  to.write(buffer, 0, count);
                  to.flush();
                }
              } catch (IOException e) {
                // closed
              }
            },
            "alpn-door");
    thread.setDaemon(true);
    thread.start();
  }

  private MqttLink start(int port, Tls tls) {
    return start(port, tls, Proxies.NONE);
  }

  private MqttLink start(int port, Tls tls, Proxies proxies) {
    List<Address> addresses = List.of(new Address("127.0.0.1", port));
    MqttLinkSettings settings =
        withTimes(
                MqttLinkSettings.of(new LinkName("mast"), "127.0.0.1", port, "swarm"),
                MqttLinkSettings.KEEP_ALIVE_MILLIS,
                50,
                100)
            .with(new Broker(addresses, Optional.empty(), Optional.of(tls), proxies));
    MqttLink link = new MqttLink(settings, new Random(7));
    links.add(link);
    link.start(new LinkHello(new NodeId("node-a"), 17, Bytes.ofHex("7b7d")), new LinkRecorder());
    assertThat(link.offer(new Outgoing(Channel.BEACON, 0, Bytes.ofHex("00")))).isTrue();
    return link;
  }

  private static void awaitUp(MqttLink link) {
    await(SOON)
        .untilAsserted(() ->
            assertThat(link.status().state())
                .as(link.status().reason())
                .isEqualTo(LinkStatus.State.UP));
  }

  private static void awaitReason(MqttLink link, String part) {
    await(SOON).untilAsserted(() -> assertThat(link.status().reason()).contains(part));
  }

  private static LinkStatus fault(MqttLink link) {
    await(SOON).until(() -> link.status().state() == LinkStatus.State.DOWN);
    return link.status();
  }
}
