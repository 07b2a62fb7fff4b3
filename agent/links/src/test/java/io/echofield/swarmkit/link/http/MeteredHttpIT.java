package io.echofield.swarmkit.link.http;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.fixtures.ForgetfulNetwork;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.http.HttpWire.Call;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Waits;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests callers that pay for each byte, with real calls on loopback. */
@Needs.Time
class MeteredHttpIT extends HttpEnds {
  /** A proxy's limit for silent calls, which is 30 or 60 s elsewhere. */
  private static final int SILENT_MILLIS_MAX = 5_000;

  private End van(String address) {
    return new End("van", address, HubTestKeys.SWARM, Optional.empty(), Optional.of(Tariff.OPEN))
        .awaitUp();
  }

  private static String address(int port) {
    return "http://127.0.0.1:" + port;
  }

  @Test
  @Shows("L-6")
  void aMeteredCallerReceivesTheFeedAndTheChannelsThatItRequests() {
    Hub hub = new Hub(0);
    End base = new End("base", hub.link.port(), HubTestKeys.SWARM).awaitUp();
    for (Channel channel : new Channel[] {Channel.BEACON, Channel.HEAD, Channel.TAIL}) {
      base.link.offer(out(channel, 0, "kept"));
    }
    await(SOON).until(() -> hub.events.received().size() == 3);

    End van = van(address(hub.link.port()));
    assertThat(base.link.offer(out(Channel.FEED, 0, "from a caller"))).isFalse();
    hub.link.offer(out(Channel.DELTA, 0, "entry"));
    hub.link.offer(out(Channel.FEED, 0, "feed"));
    await(SOON).until(() -> !van.events.received().isEmpty());
    await(SOON).until(() -> !base.events.received().isEmpty());
    assertThat(van.events.received()).extracting(Incoming::channel).containsExactly(Channel.FEED);
    assertThat(base.events.received()).extracting(Incoming::channel).containsExactly(Channel.DELTA);

    van.events.clear();
    van.link.listen(Listening.TAILS);
    await(SOON).until(() -> !van.events.received().isEmpty());
    assertThat(van.events.received()).extracting(Incoming::channel).containsExactly(Channel.TAIL);

    van.events.clear();
    van.link.listen(Listening.ALL);
    await(SOON).until(() -> van.events.received().size() == 2);
    assertThat(van.events.received())
        .extracting(Incoming::channel)
        .containsExactlyInAnyOrder(Channel.BEACON, Channel.HEAD);
    hub.link.offer(out(Channel.DELTA, 0, "entry"));
    await(SOON).until(() -> !van.events.received(Channel.DELTA).isEmpty());
  }

  /** Starts a proxy that passes on bodies, but no headers; returns its address. */
  private String proxy(Hub hub) throws IOException {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] answer = post(hub, exchange.getRequestBody().readAllBytes());
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    proxy.setExecutor(task -> new Thread(task, "proxy").start());
    proxy.start();
    closing.add(() -> proxy.stop(0));
    return address(proxy.getAddress().getPort());
  }

  @Test
  @Shows("L-8")
  void aShortCallAndItsAnswerTravelInAHeader() throws Exception {
    Hub hub = new Hub(0);
    byte[] ask = HttpWire.message(HttpWire.Kind.ASK, out -> {});
    HttpResponse<byte[]> answer =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create(address(hub.link.port()) + "/link"))
                    .header(HttpWire.HEADER, HttpWire.toHeader(out -> out.write(ask)))
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build(),
                HttpResponse.BodyHandlers.ofByteArray());
    assertThat(answer.body()).isEmpty();
    DataInputStream in =
        HttpWire.ofHeader(answer.headers().firstValue(HttpWire.HEADER).orElseThrow());
    assertThat(HttpWire.code(in)).isEqualTo(HttpWire.Code.DONE);
    assertThat(in.readAllBytes()).hasSize(HttpWire.CHALLENGE_BYTES);
  }

  @Test
  void aProxyThatRemovesTheHeaderGetsTheCallInTheBody() throws IOException {
    Hub hub = new Hub(0);
    End van = van(proxy(hub));
    hub.link.offer(out(Channel.FEED, 0, "feed"));
    await(SOON).until(() -> !van.events.received().isEmpty());
    assertThat(van.events.states()).containsExactly("up");
  }

  @Test
  @Shows("L-7")
  void aWaitingCallOutlivesAProxyThatEndsSilentOnes() throws Exception {
    Hub hub = new Hub(0);
    TcpProxy relay =
        TcpProxy.to(
            hub.link.port(),
            (caller, target) -> {
              target.setSoTimeout(SILENT_MILLIS_MAX);
              return (data, count) -> true;
            });
    closing.add(relay::close);
    Optional<Listening> feed = Optional.of(Listening.FEED);
    Call call = new Call(session(hub, "van", feed), false, feed, 240, 1, 65_536, 0, 1);
    HttpClientCalls calls =
        new HttpClientCalls(
            settings(address(relay.port()), Optional.empty(), Optional.of(Tariff.OPEN)),
            new Traffic(),
            new LineSpeed());
    calls.refreshClients();
    HttpClientCalls.PendingCall waiting =
        calls.call(HttpWire.message(HttpWire.Kind.CALL, call::write), Waits.ampleTimeout(), 1_000);
    Duration longer = Duration.ofMillis(SILENT_MILLIS_MAX + 500);
    await(SOON).during(longer).until(() -> !waiting.isDone());
    hub.link.offer(out(Channel.FEED, 0, "feed"));
    DataInputStream in = waiting.result();
    assertThat(in.readLong()).isZero();
    assertThat(in.readLong()).isEqualTo(1);
    assertThat(HttpFrame.read(in).map(HttpFrame::payload)).contains(bytes("feed"));
  }

  @Test
  @Shows("L-4")
  void aLineThatSilentlyLostTheWaitingCallIsReplacedByTheNextOne() throws Exception {
    Hub hub = new Hub(0);
    ForgetfulNetwork network = new ForgetfulNetwork();
    AtomicInteger calls = new AtomicInteger();
    TcpProxy relay =
        TcpProxy.to(
            hub.link.port(),
            (caller, target) -> {
              TcpProxy.Filter forgetful = network.filter(caller, target);
              return (data, count) -> {
                if (new String(data, 0, count, StandardCharsets.ISO_8859_1).startsWith("POST ")) {
                  calls.incrementAndGet();
                }
                return forgetful.forwards(data, count);
              };
            });
    closing.add(relay::close);
    End van = van(address(relay.port()));
    hub.link.offer(out(Channel.FEED, 0, "before"));
    await(SOON).until(() -> van.events.received().size() == 1);
    // Two calls open the session, and the third has brought the frame.
    await("the next call waits", SOON).until(() -> calls.get() >= 4);
    network.forget();
    van.link.offer(out(Channel.BEACON, 0, "beacon"));
    await(SOON).until(() -> !hub.events.received().isEmpty());
    hub.link.offer(out(Channel.FEED, 0, "after"));
    await(SOON).until(() -> van.events.received().size() == 2);
    assertThat(texts(van.events, Channel.FEED)).containsExactly("before", "after");
    assertThat(van.events.states()).containsExactly("up");
  }
}
