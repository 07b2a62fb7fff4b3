package io.echofield.swarmkit.link.nearby;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the probe with a socket that answers like various brokers. */
class BeaconProbeTest {
  private static final byte[] WELCOME = {0x20, 2, 0, 0};
  private static final byte[] REFUSAL = {0x20, 2, 0, 5};

  private ServerSocket server;
  private CompletableFuture<byte[]> told;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  private boolean hearsFrom(byte[]... packets) {
    told =
        CompletableFuture.supplyAsync(() -> {
          try (Socket client = server.accept()) {
            for (byte[] packet : packets) {
              client.getOutputStream().write(packet);
            }
            client.shutdownOutput();
            return client.getInputStream().readAllBytes();
          } catch (IOException e) {
            return new byte[0];
          }
        });
    return BeaconProbe.receivesMatching(
        "127.0.0.1",
        server.getLocalPort(),
        "swarm/beacon/+",
        Bytes.copyOf("beacon".getBytes(UTF_8))::equals);
  }

  private static byte[] publish(String payload) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    new DataOutputStream(body).writeUTF("swarm/beacon/base");
    body.write(payload.getBytes(UTF_8));
    ByteArrayOutputStream packet = new ByteArrayOutputStream();
    packet.write(0x31);
    packet.write(body.size());
    body.writeTo(packet);
    return packet.toByteArray();
  }

  @Test
  @Shows("N-3")
  void aStrangerLearnsNothingButATopic() throws Exception {
    assertThat(hearsFrom(WELCOME, publish("other"), publish("beacon"))).isTrue();
    String all = new String(told.join(), UTF_8);
    // The flags of CONNECT request a clean session, without name, password or will.
    assertThat(all).startsWith("\20\32\0\4MQTT\4\2").contains("swarm/beacon/+");
    assertThat(all.length()).isLessThan(60);
  }

  @Test
  void aBrokerWithoutABeaconIsNotOfTheSwarm() throws Exception {
    assertThat(hearsFrom(WELCOME, publish("other"))).isFalse();
    assertThat(hearsFrom(REFUSAL, publish("beacon"))).isFalse();
    assertThat(hearsFrom()).isFalse();
  }

  @Test
  @Shows("N-6")
  void aNonMqttAnswerEndsTheProbe() {
    byte[] endless = {0x30, (byte) 0xFF, (byte) 0xFF, (byte) 0xFF, 0x7F};
    byte[] cut = {0x30, 3, 0, 99, 1};
    assertThat(hearsFrom(WELCOME, endless)).isFalse();
    assertThat(hearsFrom(WELCOME, cut)).isFalse();
    assertThat(hearsFrom("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8))).isFalse();
  }

  @Test
  @Shows("N-2")
  @Needs.Time
  @Gate
  void aBrokerIsKnownByItsKey(@TempDir Path keys) throws Exception {
    BrokerCertificate certificate = BrokerCertificate.loadOrCreate(keys);
    certificate.renew(new TreeSet<>(List.of("base")));
    char[] password = certificate.password().toCharArray();
    KeyStore store = KeyStore.getInstance(certificate.keyStore().toFile(), password);
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(store, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    server.close();
    server =
        context.getServerSocketFactory().createServerSocket(0, 2, InetAddress.getLoopbackAddress());
    Bytes other = Bytes.copyOf(new byte[32]);
    for (Bytes pin : List.of(certificate.pin(), other)) {
      CompletableFuture<Void> served =
          CompletableFuture.runAsync(() -> {
            try (Socket client = server.accept()) {
              client.getInputStream().readAllBytes();
            } catch (IOException e) {
              // The client refused the key.
            }
          });
      assertThat(BeaconProbe.hasKey("127.0.0.1", server.getLocalPort(), pin))
          .isEqualTo(!pin.equals(other));
      served.join();
    }
  }
}
