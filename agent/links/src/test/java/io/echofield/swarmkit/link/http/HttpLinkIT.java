package io.echofield.swarmkit.link.http;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.http.HttpWire.Call;
import io.echofield.swarmkit.link.http.HttpWire.Kind;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests links with real calls on loopback. */
@Needs.Time
class HttpLinkIT extends HttpEnds {
  @Test
  @Shows({"L-4", "L-5"})
  void aFrameReachesTheHubAndAllOtherCallersButNotItsSender() {
    Hub hub = new Hub(0);
    End a = new End("a", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    End b = new End("b", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    assertThat(a.link.offer(out(Channel.BEACON, 0, "beacon"))).isTrue();
    assertThat(a.link.offer(out(Channel.TAIL, 15, "tail"))).isTrue();
    assertThat(a.link.offer(out(Channel.DELTA, 0, "delta"))).isTrue();
    assertThat(hub.link.offer(out(Channel.SYNC, 0, "ranges"))).isTrue();
    await(SOON).until(() -> b.events.received().size() == 4);
    await(SOON).until(() -> hub.events.received().size() == 3);
    await(SOON).until(() -> a.events.received().size() == 1);
    assertThat(b.events.received(Channel.BEACON))
        .containsExactly(
            new Incoming(Channel.BEACON, Optional.of(new NodeId("a")), false, bytes("beacon")));
    assertThat(texts(b.events, Channel.SYNC)).containsExactly("ranges");

    End late = new End("late", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    await(SOON).until(() -> late.events.received().size() == 2);
    assertThat(late.events.received()).allMatch(Incoming::retained);
    assertThat(texts(late.events, Channel.TAIL)).containsExactly("tail");
  }

  @Test
  @Shows("L-5")
  void aCallerThatReturnsGetsOnlyTheTailSegmentsThatItMissed() throws Exception {
    Hub hub = new Hub(0);
    assertThat(hub.link.offer(out(Channel.TAIL, 0, "old"))).isTrue();
    assertThat(hub.link.offer(out(Channel.HEAD, 0, "head"))).isTrue();
    End first = new End("a", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    await(SOON).until(() -> first.events.received().size() == 2);
    say(first.link, "this call acknowledges both");
    await(SOON).until(() -> hub.events.received().size() == 1);
    first.link.stop(0);

    var _ = hub.link.offer(out(Channel.TAIL, 15, "missed"));
    End again = new End("a", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    await(SOON).until(() -> texts(again.events, Channel.TAIL).contains("missed"));
    assertThat(texts(again.events, Channel.TAIL)).containsExactly("missed");
    assertThat(texts(again.events, Channel.HEAD)).containsExactly("head");
    End other = new End("b", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    await(SOON).until(() -> texts(other.events, Channel.TAIL).equals(List.of("old", "missed")));
  }

  @Test
  void manyFramesArriveOnceAndInOrderInBothDirectionsTogether() {
    Hub hub = new Hub(0);
    End a = new End("a", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    int count = 5_000;
    List<String> all = IntStream.range(0, count).mapToObj(i -> i + "x".repeat(200)).toList();
    Thread other = new Thread(() -> all.forEach(text -> say(hub.link, text)));
    other.start();
    all.forEach(text -> say(a.link, text));
    await(SOON).until(() -> hub.events.received().size() >= count);
    await(SOON).until(() -> a.events.received().size() >= count);
    assertThat(texts(hub.events, Channel.DELTA)).isEqualTo(all);
    assertThat(texts(a.events, Channel.DELTA)).isEqualTo(all);
  }

  @Test
  @Shows("L-3")
  void partsOfFilesArriveOnceAndInOrderDespiteAFullInbox() {
    Hub hub = new Hub(0);
    End a = new End("a", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    Bytes transferPrefix = Bytes.ofHex("08041200");
    List<Bytes> parts =
        IntStream.range(0, 50)
            .mapToObj(i -> transferPrefix.concat(bytes(i + "x".repeat(32_768))))
            .toList();
    a.events.refuse(3);

    for (Bytes part : parts) {
      assertThat(hub.link.offerPacket(new NodeId("a"), part)).isTrue();
      assertThat(a.link.offerPacket(new NodeId("hub"), part)).isTrue();
    }
    say(hub.link, "end");
    say(a.link, "end");

    for (LinkRecorder events : List.of(hub.events, a.events)) {
      await(SOON).until(() -> texts(events, Channel.DELTA).contains("end"));
      assertThat(events.payloads(Channel.FEED)).isEqualTo(parts);
    }
  }

  @Test
  void aHubPrefersChaChaAndStillAcceptsAes(@TempDir Path keys) throws Exception {
    BrokerCertificate key = BrokerCertificate.loadOrCreate(keys);
    Hub hub = new Hub(0, Optional.of(() -> Tls.server(key.keyStore(), key.password())));
    String aes = "TLS_AES_256_GCM_SHA384";
    String chaCha = "TLS_CHACHA20_POLY1305_SHA256";

    assertThat(negotiate(hub, key.pin(), aes, chaCha)).isEqualTo(chaCha);
    assertThat(negotiate(hub, key.pin(), aes)).isEqualTo(aes);
  }

  private static String negotiate(Hub hub, Bytes pin, String... suites) throws IOException {
    try (SSLSocket socket = (SSLSocket) Tls.pinned(pin).socket()) {
      socket.setEnabledCipherSuites(suites);
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), hub.link.port()));
      return socket.getSession().getCipherSuite();
    }
  }

  @Test
  void overTlsAHubIsKnownByItsKey(@TempDir Path keys) throws Exception {
    BrokerCertificate certificate = BrokerCertificate.loadOrCreate(keys);
    Hub hub =
        new Hub(0, Optional.of(() -> Tls.server(certificate.keyStore(), certificate.password())));
    String address = "https://127.0.0.1:" + hub.link.port();
    Bytes pin = certificate.pin();
    End a = new End("a", address, HubTestKeys.SWARM, Optional.of(Tls.pinned(pin))).awaitUp();
    say(a.link, "secret");
    await(SOON).until(() -> hub.events.received().size() == 1);
    hub.link.renewTls();
    say(a.link, "again");
    await(SOON).until(() -> hub.events.received().size() == 2);
    assertThat(a.events.states()).containsExactly("up");

    Bytes other = Bytes.ofHex("00".repeat(32));
    End b = new End("b", address, HubTestKeys.SWARM, Optional.of(Tls.pinned(other)));
    // Perhaps nothing listens yet: the hub may still be taking its new certificate.
    String reason = "has a key that does not match this link's pin";
    await(SOON).until(() -> b.link.status().reason().contains(reason));
    End c = new End("c", "http" + address.substring(5), HubTestKeys.SWARM, Optional.empty());
    await(SOON).until(() -> c.link.status().state() == State.DOWN);
    assertThat(c.link.status().next()).contains("https://");
  }

  @Test
  void aStrangerGetsOnlyTheReasonForItsRefusal() {
    Hub hub = new Hub(0);
    hub.link.offer(out(Channel.BEACON, 0, "beacon"));
    End stranger = new End("x", hub.link.port(), "another swarm");
    await(SOON).until(() -> stranger.link.status().state() == State.DOWN);
    LinkStatus status = stranger.link.status();
    assertThat(status.reason()).contains("does not know this node as a member of its swarm");
    assertThat(status.next()).contains("echofield swarm members");
    assertThat(stranger.events.received()).isEmpty();
    assertThat(stranger.events.states()).isEmpty();
  }

  @Test
  void aRestartedHubIsFoundAndGetsItsRetainedFramesAgain() {
    Hub first = new Hub(0);
    End a = new End("a", first.link.port(), HubTestKeys.SWARM).awaitUp();
    say(a.link, "before");
    await(SOON).until(() -> texts(first.events, Channel.DELTA).contains("before"));
    first.link.stop(0);
    await(SOON).until(() -> a.link.status().state() == State.DOWN);
    Hub second = new Hub(first.link.port());
    await(SOON).until(() -> a.events.upCount() == 2);
    say(a.link, "after");
    await(SOON).until(() -> texts(second.events, Channel.DELTA).contains("after"));
    assertThat(texts(second.events, Channel.DELTA)).containsExactly("after");
  }

  @Test
  void aNodeWithoutRoomDelaysFramesAndLosesNone() {
    Hub hub = new Hub(0);
    End a = new End("a", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    hub.events.refuse(3);
    IntStream.range(0, 5).forEach(i -> say(a.link, "" + i));
    await(SOON).until(() -> hub.events.received().size() >= 5);
    a.events.refuse(3);
    IntStream.range(0, 5).forEach(i -> say(hub.link, "" + i));
    await(SOON).until(() -> a.events.received().size() >= 5);
    assertThat(texts(hub.events, Channel.DELTA)).containsExactly("0", "1", "2", "3", "4");
    assertThat(texts(a.events, Channel.DELTA)).containsExactly("0", "1", "2", "3", "4");
  }

  @Test
  void aSlowOrNonReadingCallerBlocksNoOther() throws IOException {
    Hub hub = new Hub(0);
    List<Socket> slow = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), hub.link.port());
      closing.add(() -> closeQuietly(socket));
      slow.add(socket);
      String head = "POST /link HTTP/1.1\r\nHost: x\r\nContent-Length: 2000000000\r\n\r\nEF";
      String part = i % 2 == 0 ? head : head.substring(0, 20);
      socket.getOutputStream().write(part.getBytes(StandardCharsets.US_ASCII));
    }
    End a = new End("a", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    say(a.link, "through");
    await(SOON).until(() -> hub.events.received().size() == 1);
    assertThat(slow).noneMatch(Socket::isClosed);
  }

  @Test
  void aMemberThatNeverReadsItsAnswerBlocksNoOther() throws Exception {
    Hub hub = new Hub(0);
    End a = new End("a", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    Bytes id = session(hub, "deaf", Optional.empty());
    Call call = new Call(id, false, Optional.empty(), 25, 0, CallSizer.BYTES_MAX, 0, 1);
    byte[] body = HttpWire.message(Kind.CALL, call::write);
    Socket socket = new Socket();
    closing.add(() -> closeQuietly(socket));
    socket.setReceiveBufferSize(1_024);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), hub.link.port()));
    String head = "POST /link HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length + "\r\n\r\n";
    socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
    socket.getOutputStream().write(body);

    String large = "x".repeat(40_000);
    for (int i = 0; i < 200; i++) {
      say(hub.link, i + large);
    }
    await(SOON).until(() -> a.events.received().size() == 200);
    assertThat(texts(a.events, Channel.DELTA)).startsWith("0" + large).endsWith("199" + large);
  }

  @Test
  void aProxyThatTakesShortCallsOnlyGetsShorterFrames() throws Exception {
    Hub hub = new Hub(0);
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", exchange -> passOn(exchange, hub));
    ExecutorService threads = Executors.newCachedThreadPool();
    proxy.setExecutor(threads);
    proxy.start();
    closing.add(() -> proxy.stop(0));
    closing.add(threads::shutdownNow);
    End a = new End("a", proxy.getAddress().getPort(), HubTestKeys.SWARM).awaitUp();
    IntStream.range(0, 20).forEach(i -> say(a.link, i + "x".repeat(2_000)));
    await(SOON).until(() -> hub.events.received().size() == 20);
    say(a.link, "x".repeat(30_000));
    await(SOON).until(() -> a.events.upCount() == 2);
    assertThat(a.link.limits().frameBytesMax()).isBetween(10_000, 20_000);
  }

  /** Refuses large calls, as nginx does with {@code client_max_body_size 20k}. */
  private static void passOn(HttpExchange exchange, Hub hub) throws IOException {
    byte[] call = exchange.getRequestBody().readAllBytes();
    if (call.length > 20_000) {
      exchange.sendResponseHeaders(413, -1);
    } else {
      try {
        byte[] answer = post(hub, call);
        exchange.sendResponseHeaders(200, answer.length);
        exchange.getResponseBody().write(answer);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    exchange.close();
  }

  @ParameterizedTest
  @CsvSource({
    "GET, '', 404, This is a node of an EchoField swarm",
    "POST, '', 200, EFH1",
    "POST, a form with words, 200, EFH1",
    "POST, EFH1, 200, EFH1",
  })
  void anInvalidRequestGetsAShortAnswer(String method, String body, int status, String answer)
      throws Exception {
    Hub hub = new Hub(0);
    HttpResponse<String> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + hub.link.port() + "/prefix/link"))
                    .method(method, HttpRequest.BodyPublishers.ofString(body))
                    .build(),
                HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).startsWith(answer).hasSizeLessThan(200);
  }
}
