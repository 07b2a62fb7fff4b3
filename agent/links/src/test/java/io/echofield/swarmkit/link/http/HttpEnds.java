package io.echofield.swarmkit.link.http;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.link.http.HttpWire.Kind;
import io.echofield.swarmkit.link.http.HttpWire.Opening;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;

/** The hubs and callers of a test on loopback. */
abstract class HttpEnds {
  static final Duration SOON = Duration.ofSeconds(10);

  final List<Runnable> closing = new ArrayList<>();

  @AfterEach
  void close() {
    for (int i = closing.size() - 1; i >= 0; i--) {
      closing.get(i).run();
    }
  }

  final class Hub {
    final LinkRecorder events = new LinkRecorder();
    final HttpHub link;

    Hub(int port) {
      this(port, Optional.empty());
    }

    Hub(int port, Optional<Supplier<SSLContext>> tls) {
      link =
          new HttpHub(
              new HubSettings(new LinkName("callers"), "127.0.0.1", port, "all", tls),
              new Author(Bytes.copyOf(new byte[Author.BYTES])),
              new HubTestKeys.Door());
      link.start(hello("hub"), events);
      closing.add(() -> link.stop(0));
      await(SOON).until(() -> events.upCount() == 1);
    }
  }

  final class End {
    final LinkRecorder events = new LinkRecorder();
    final HttpLink link;

    End(String node, int port, String secret) {
      this(node, "http://127.0.0.1:" + port, secret, Optional.empty());
    }

    End(String node, String address, String secret, Optional<Tls> tls) {
      this(node, address, secret, tls, Optional.empty());
    }

    End(String node, String address, String secret, Optional<Tls> tls, Optional<Tariff> tariff) {
      link =
          new HttpLink(
              settings(address, tls, tariff), new HubTestKeys(node, secret), new Random(1));
      link.start(hello(node), events);
      closing.add(() -> link.stop(0));
    }

    End awaitUp() {
      await(SOON).until(() -> events.upCount() > 0);
      return this;
    }
  }

  static HttpLinkSettings settings(String address, Optional<Tls> tls, Optional<Tariff> tariff) {
    return new HttpLinkSettings(
        new LinkName("hq"),
        URI.create(address),
        "all",
        Optional.empty(),
        tls,
        Proxies.NONE,
        tariff);
  }

  static LinkHello hello(String node) {
    return new LinkHello(new NodeId(node), 1, Bytes.EMPTY);
  }

  static Outgoing out(Channel channel, int slot, String text) {
    return new Outgoing(channel, slot, bytes(text));
  }

  static Bytes bytes(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }

  static List<String> texts(LinkRecorder events, Channel channel) {
    return events.payloads(channel).stream()
        .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
        .toList();
  }

  static void say(Link link, String text) {
    if (!link.offer(out(Channel.DELTA, 0, text))) { // the queue is full
      await(SOON).until(() -> link.offer(out(Channel.DELTA, 0, text)));
    }
  }

  static byte[] post(Hub hub, byte[] call) throws IOException, InterruptedException {
    URI target = URI.create("http://127.0.0.1:" + hub.link.port() + "/link");
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(target)
                .POST(HttpRequest.BodyPublishers.ofByteArray(call))
                .build(),
            HttpResponse.BodyHandlers.ofByteArray())
        .body();
  }

  static byte[] answer(Hub hub, byte[] call) throws Exception {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(post(hub, call)));
    assertThat(HttpWire.code(in)).isEqualTo(HttpWire.Code.DONE);
    return in.readAllBytes();
  }

  /** Connects by hand; returns the ID of the session. */
  static Bytes session(Hub hub, String node, Optional<Listening> wish) throws Exception {
    HubTestKeys keys = new HubTestKeys(node, HubTestKeys.SWARM);
    Bytes challenge = Bytes.copyOf(answer(hub, HttpWire.message(Kind.ASK, out -> {})));
    Opening opening = new Opening(challenge, 1, new NodeId(node), "x", "all", keys.publicKey());
    HubCredentials.Proof proof = keys.prove(opening.statement());
    byte[] answer =
        answer(
            hub,
            HttpWire.message(
                Kind.OPEN,
                out -> {
                  opening.write(out);
                  out.write(proof.mac().toArray());
                  out.write(proof.signature().toArray());
                  if (wish.isPresent()) {
                    out.writeByte(HttpWire.code(wish.get()));
                  }
                }));
    assertThat(answer).hasSize(HttpWire.SESSION_BYTES + (wish.isPresent() ? 1 : 0));
    return Bytes.copyOf(answer, 0, HttpWire.SESSION_BYTES);
  }

  static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
