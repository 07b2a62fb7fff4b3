package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.TlsListener;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.link.tls.TlsFault;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the listener for other machines in a child process, as a node runs it. */
@Needs.Time
class TlsListenerIT {
  private static final Duration RENEWAL_MAX = Duration.ofSeconds(25);

  @TempDir Path folder;
  private BrokerClients fleet;

  @BeforeEach
  void makeKeys() throws Exception {
    fleet = new BrokerClients(folder);
  }

  @Test
  @Needs.Mosquitto
  void portsAccountsAndCertificateSurviveAKilledChild() throws Exception {
    BrokerAccess members = BrokerClients.members("base", "van-1");
    List<BrokerState> states = new CopyOnWriteArrayList<>();
    ChildBroker broker = new ChildBroker(fleet.settings(members));
    try {
      BrokerEndpoints endpoints = broker.start(states::add);
      int tlsPort = endpoints.tlsPort().orElseThrow();
      broker.admit(
          BrokerClients.with(
              BrokerClients.members("base"),
              List.of(),
              List.of(BrokerClients.tool("home", List.of("swarm/#"), List.of()))));
      await().until(() -> !isAdmitted(tlsPort, "van-1") && isAdmitted(tlsPort, "base"));

      ProcessHandle.of(endpoints.pid()).orElseThrow().destroyForcibly();
      await(Duration.ofSeconds(30)).until(() -> states.contains(BrokerState.RUNNING));
      assertThat(isAdmitted(tlsPort, "van-1")).isFalse();
      assertThat(isAdmitted(tlsPort, "base")).isTrue();

      String exported = fleet.certificate().authorityPem();
      assertThat(fleet.certificate().renew(new TreeSet<>(List.of("base.example")))).isTrue();
      await(RENEWAL_MAX).until(() -> namesServed(tlsPort, exported).contains("base.example"));
      readWithMosquitto(endpoints.port(), tlsPort, exported);
    } finally {
      broker.stop();
    }
  }

  @Test
  @Shows("K-22")
  void anInheritedKeyIsServedAtItsHostsAndToAClientThatRefusedTheOwnOne() throws Exception {
    BrokerCertificate lost = BrokerCertificate.loadOrCreate(folder.resolve("lost"));
    Bytes own = fleet.certificate().pin();
    fleet
        .certificate()
        .inherit(lost.exportAll().get(0), pin -> List.of("127.0.0.2", "Base.example"));
    ChildBroker broker = new ChildBroker(fleet.settings(BrokerClients.members("base")));
    try {
      int port = broker.start(state -> {}).tlsPort().orElseThrow();

      assertThat(serves(lost.pin(), "127.0.0.2", "127.0.0.2", port)).isTrue();
      assertThat(serves(own, "127.0.0.1", "127.0.0.1", port)).isTrue();
      assertThat(serves(lost.pin(), "base.example", "127.0.0.1", port)).isTrue();
      assertThat(serves(own, "standby.example", "127.0.0.2", port)).isTrue();
      await().until(() -> serves(lost.pin(), "unknown.example", "127.0.0.1", port));
      Tls member = Tls.pinned(lost.pin());
      assertThat(serves(member, "first.example", "127.0.0.1", port)).isFalse();
      assertThat(serves(member, "second.example", "127.0.0.1", port))
          .as("it has asked for its key")
          .isTrue();

      String exported = fleet.certificate().authorityPem();
      fleet.certificate().renew(new TreeSet<>(List.of("new.example")));
      await(RENEWAL_MAX).until(() -> namesServed(port, exported).contains("new.example"));
      assertThat(serves(lost.pin(), "127.0.0.2", "127.0.0.2", port)).isTrue();
    } finally {
      broker.stop();
    }
  }

  private static boolean serves(Bytes pin, String name, String address, int port)
      throws IOException {
    return serves(Tls.pinned(pin), name, address, port);
  }

  private static boolean serves(Tls tls, String name, String address, int port) throws IOException {
    try (Socket plain = new Socket(InetAddress.getAllByName(address)[0], port);
        SSLSocket socket = (SSLSocket) tls.wrap(plain, name, port)) {
      socket.startHandshake();
      return true;
    } catch (SSLHandshakeException anotherKey) {
      assertThat(TlsFault.mayOfferAnotherKey(anotherKey)).isTrue();
      return false;
    }
  }

  @Test
  void chaCha20IsPreferredAndClientsWithOnlyAesAreServed() throws Exception {
    ChildBroker broker = new ChildBroker(fleet.settings(BrokerClients.members("base")));
    try {
      int port = broker.start(state -> {}).tlsPort().orElseThrow();
      for (String prefix : List.of("TLS_", "TLS_ECDHE_ECDSA_WITH_")) {
        String small = prefix + "AES_128_GCM_SHA256";
        String large = prefix + "AES_256_GCM_SHA384";
        String chaCha = prefix + "CHACHA20_POLY1305_SHA256";
        assertThat(chosen(port, large, small, chaCha)).isEqualTo(chaCha);
        assertThat(chosen(port, small)).isEqualTo(small);
        assertThat(chosen(port, large)).isEqualTo(large);
      }
    } finally {
      broker.stop();
    }
  }

  @Test
  void aTakenPortIsFoundOnEitherListener() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();
      assertPortInUse(fleet.settings(BrokerClients.members("base"), 0, port), port);
      assertPortInUse(fleet.settings(BrokerClients.members("base"), port, 0), port);
    }
    int free = FreePort.find();
    assertPortInUse(fleet.settings(BrokerClients.members("base"), free, free), free);
  }

  @Test
  void anUnreadableKeyIsReportedBeforeAnythingStarts() throws Exception {
    TlsListener good = fleet.listener(0);
    Path missing = folder.resolve("missing.p12");
    assertThat(failureOf(with(new TlsListener("0.0.0.0", 0, missing, "x"))))
        .hasMessageContaining("missing.p12");
    assertThat(failureOf(with(new TlsListener("0.0.0.0", 0, good.keyStore(), "wrong"))))
        .hasMessageContaining("broker.p12")
        .hasMessageContaining("password");
    assertThat(folder.resolve("broker")).doesNotExist();
  }

  private void readWithMosquitto(int port, int tlsPort, String exported) throws Exception {
    try (Client base = Client.node(port, "base")) {
      assertThat(base.publish("swarm/health/base", "well", true)).isZero();
    }
    Path authority = Files.writeString(folder.resolve("authority.pem"), exported);
    for (String version : new String[] {"311", "5"}) {
      Tool read =
          Tool.run(
              "mosquitto_sub",
              tlsPort,
              "-V",
              version,
              "-h",
              "127.0.0.1",
              "--cafile",
              authority.toString(),
              "-u",
              "home",
              "-P",
              BrokerClients.toolPassword("home"),
              "-t",
              "swarm/#",
              "-C",
              "1");
      assertThat(read).isEqualTo(new Tool(0, "well"));
    }
  }

  private boolean isAdmitted(int tlsPort, String node) throws Exception {
    try {
      Client.connect(
              "ssl://127.0.0.1:" + tlsPort,
              Optional.of(fleet.socketFactory()),
              node,
              node,
              fleet.signedPassword(node),
              Optional.empty())
          .close();
      return true;
    } catch (MqttException e) {
      return false;
    }
  }

  private String chosen(int tlsPort, String... offered) throws Exception {
    String authority = fleet.certificate().authorityPem();
    try (SSLSocket socket =
        (SSLSocket) BrokerClients.trusting(authority).createSocket("127.0.0.1", tlsPort)) {
      socket.setEnabledCipherSuites(offered);
      socket.startHandshake();
      return socket.getSession().getCipherSuite();
    }
  }

  private static String namesServed(int tlsPort, String authority) throws Exception {
    try (SSLSocket socket =
        (SSLSocket) BrokerClients.trusting(authority).createSocket("127.0.0.1", tlsPort)) {
      socket.startHandshake();
      X509Certificate served = (X509Certificate) socket.getSession().getPeerCertificates()[0];
      return served.getSubjectAlternativeNames().toString();
    }
  }

  private BrokerSettings with(TlsListener tls) {
    return new BrokerSettings(
        "127.0.0.1",
        0,
        folder.resolve("broker"),
        "swarm",
        Anonymous.NONE,
        Optional.of(tls),
        false,
        BrokerClients.members("base"));
  }

  private static void assertPortInUse(BrokerSettings settings, int port) {
    BrokerException failure = failureOf(settings);
    assertThat(failure.reason()).isEqualTo(Reason.PORT_IN_USE);
    assertThat(failure).hasMessageContaining("port " + port + " on ");
  }

  private static BrokerException failureOf(BrokerSettings settings) {
    InProcessBroker broker = new InProcessBroker(settings);
    try {
      broker.start(state -> {});
    } catch (BrokerException e) {
      return e;
    }
    broker.stop();
    throw new AssertionError("the broker started");
  }
}
