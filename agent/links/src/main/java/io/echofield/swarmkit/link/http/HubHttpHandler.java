package io.echofield.swarmkit.link.http;

import com.sun.net.httpserver.HttpExchange;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.http.Caller.LongPoll;
import io.echofield.swarmkit.link.http.HttpFrame.MalformedException;
import io.echofield.swarmkit.link.http.HttpWire.Call;
import io.echofield.swarmkit.link.http.HttpWire.Code;
import io.echofield.swarmkit.link.http.HttpWire.Opening;
import io.echofield.swarmkit.link.http.HubAuthenticator.Rank;
import io.echofield.swarmkit.link.http.HubCredentials.Proof;
import io.echofield.swarmkit.link.http.OutboundFrames.Batch;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.web.CallThreads;
import io.echofield.swarmkit.web.HttpPort;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads the HTTP calls to a hub and writes its answers.
 *
 * <p>A waiting long poll does not occupy a thread. A slow transfer holds a thread until it times
 * out or another request needs the thread; see {@link CallThreads}.
 */
final class HubHttpHandler {
  /** How long a connection stays open between two calls. */
  static final int IDLE_SECONDS_MAX = HttpPort.IDLE_SECONDS_MAX;

  /** Maximum duration of a long poll. Only metered callers request this much. */
  static final int WAIT_SECONDS_MAX = 240;

  /** Base timeout for sending a response. One second per kB is added. */
  private static final long ANSWER_MILLIS_MAX = 15_000;

  private static final Batch EMPTY_BATCH = new Batch(0, List.of());

  private static final String BROWSER_MESSAGE =
      """
      This is a node of an EchoField swarm. Other nodes reach it by this address as a link:
      echofield agent run --link THIS-ADDRESS
      """;

  // Set at construction.
  private final Callers callers;
  private final HubAuthenticator authenticator;
  private final Consumer<Caller> connectListener;
  private final BiConsumer<Caller, Set<Channel>> subscribeListener;
  private final Consumer<Caller> ackListener;
  private final BiPredicate<Caller, HttpFrame> frameConsumer;
  private final Challenges challenges = new Challenges();
  private final SecureRandom random = new SecureRandom();
  private final CallThreads threads = new CallThreads("http-hub");
  private final ScheduledExecutorService timeoutScheduler = Daemons.timer("http-hub");

  /**
   * Creates a handler without a server.
   *
   * @param connectListener receives each new caller
   * @param subscribeListener called with the channels that a caller has newly subscribed to
   * @param ackListener called each time a caller acknowledges frames
   * @param frameConsumer receives the frames of callers; returns false if a frame cannot be
   *     accepted now
   */
  HubHttpHandler(
      Callers callers,
      HubAuthenticator authenticator,
      Consumer<Caller> connectListener,
      BiConsumer<Caller, Set<Channel>> subscribeListener,
      Consumer<Caller> ackListener,
      BiPredicate<Caller, HttpFrame> frameConsumer) {
    // Set the JVM-wide limits now, because the node's other servers may start before this one.
    HttpPort.configureJdkServer();
    this.callers = callers;
    this.authenticator = authenticator;
    this.connectListener = connectListener;
    this.subscribeListener = subscribeListener;
    this.ackListener = ackListener;
    this.frameConsumer =
        (caller, frame) -> CallThreads.runUninterrupted(() -> frameConsumer.test(caller, frame));
    callers.setHandlers(
        (caller, longPoll) -> threads.execute(() -> answer(caller, longPoll)),
        longPoll -> threads.execute(longPoll.reply()::sendKeepAlive));
  }

  /** Starts to listen. */
  HttpPort open(HubSettings hub, int port) throws IOException {
    HttpPort server =
        HttpPort.bind(
            new InetSocketAddress(hub.host(), port),
            hub.tls().map(Supplier::get),
            threads,
            hub.neighbours().orElse(any -> true));
    server.serve("/", this::handle);
    server.start();
    return server;
  }

  /** Ends the threads, after the server was closed. */
  void shutdown() {
    threads.close();
    timeoutScheduler.shutdownNow();
  }

  private void handle(HttpExchange exchange) {
    HubExchange reply = new HubExchange(exchange);
    try {
      if (!exchange.getRequestURI().getPath().endsWith(HttpHub.PATH)
          || !exchange.getRequestMethod().equals("POST")) {
        refuse(exchange);
        return;
      }
      DataInputStream in = reply.requestStream();
      switch (HttpWire.readKind(in)) {
        case ASK -> answer(reply, Code.DONE, challenges.issue());
        case OPEN -> open(reply, in);
        case CALL -> call(reply, in);
      }
    } catch (MalformedException e) {
      answerQuietly(reply, Code.MALFORMED);
    } catch (IOException | RuntimeException e) {
      reply.close(); // the caller is gone, or will repeat the call
    }
  }

  /** Rejects a request from a browser or from a link configured with the wrong path. */
  private static void refuse(HttpExchange exchange) throws IOException {
    byte[] text = BROWSER_MESSAGE.getBytes(StandardCharsets.US_ASCII);
    exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=us-ascii");
    HttpPort.send(exchange, 404, text);
    exchange.close();
  }

  private void open(HubExchange reply, DataInputStream in) throws IOException {
    Opening opening = Opening.read(in);
    Bytes mac = HttpWire.readBytes(in, HttpWire.MAC_BYTES);
    Bytes signature = HttpWire.readBytes(in, HttpWire.SIGNATURE_BYTES);
    Optional<Listening> listening = HttpWire.listening(in.read());
    Proof proof = new Proof(mac, signature, Bytes.copyOf(in.readNBytes(Entry.BYTES_MAX)));
    Optional<Rank> rank =
        challenges.tryRedeem(opening.challenge())
            ? authenticator.admit(opening.publicKey(), opening.statement(), proof)
            : Optional.empty();
    if (rank.isEmpty()) {
      answer(reply, Code.STRANGER, Bytes.EMPTY);
      return;
    }
    byte[] id = new byte[HttpWire.SESSION_BYTES];
    random.nextBytes(id);
    byte[] key = SwarmHash.sha256().digest(opening.publicKey().toArray());
    Caller caller =
        new Caller(
            Bytes.copyOf(id),
            opening,
            new Author(Bytes.copyOf(key, 0, Author.BYTES)),
            rank.get(),
            listening,
            LinkThread.monoMillis());
    caller.recordRoundTrip(Challenges.ageMillis(opening.challenge()));
    connectListener.accept(caller);
    if (callers.add(caller)) {
      Bytes wait = Bytes.copyOf(new byte[] {(byte) WAIT_SECONDS_MAX});
      answer(reply, Code.DONE, caller.isMetered() ? caller.id.concat(wait) : caller.id);
    } else {
      answer(reply, Code.FULL, Bytes.EMPTY);
    }
  }

  private void call(HubExchange reply, DataInputStream in) throws IOException {
    Call call = Call.read(in);
    Optional<Caller> known = callers.find(call.session());
    if (known.isEmpty()) {
      drain(in);
      answer(reply, Code.UNKNOWN, Bytes.EMPTY);
      return;
    }
    Caller caller = known.get();
    try {
      if (!caller.tryBeginCall()) {
        reply.close();
        return;
      }
      call.listening().ifPresent(requested -> updateSubscription(caller, requested));
      caller.outbound.acknowledge(call.lastReceived());
      ackListener.accept(caller);
      readFrames(caller, call.firstFrame(), in);
      if (call.isLast()) {
        callers.remove(caller);
      }
      if (call.waitSeconds() == 0 || call.isLast()) {
        write(reply, caller, EMPTY_BATCH);
        return;
      }
      long now = LinkThread.monoMillis();
      long until = now + Math.min(call.waitSeconds(), WAIT_SECONDS_MAX) * 1_000L;
      caller
          .hold(reply, call, now, until)
          .ifPresent(before -> threads.execute(() -> write(before.reply(), caller, EMPTY_BATCH)));
      callers.wake(caller);
    } finally {
      caller.endCall(LinkThread.monoMillis());
    }
  }

  private void updateSubscription(Caller caller, Listening requested) {
    Set<Channel> added = caller.subscribe(requested);
    if (!added.isEmpty() && caller.isMember()) {
      subscribeListener.accept(caller, added);
    }
  }

  private void readFrames(Caller caller, long first, DataInputStream in) throws IOException {
    long number = first;
    for (Optional<HttpFrame> frame = HttpFrame.read(in);
        frame.isPresent();
        frame = HttpFrame.read(in), number++) {
      if (!caller.accept(number, frame.get(), incoming -> frameConsumer.test(caller, incoming))) {
        drain(in);
        return;
      }
    }
  }

  /**
   * Reads the rest of a call. Otherwise the connection is reset and the caller never reads the
   * answer.
   */
  private static void drain(DataInputStream in) throws IOException {
    byte[] buffer = new byte[HubExchange.BUFFER_BYTES];
    int left = CallSizer.BYTES_MAX + HttpFrame.BYTES_MAX;
    for (int count = in.read(buffer); count > 0 && left > 0; count = in.read(buffer)) {
      left -= count;
    }
  }

  /** Completes a long poll. */
  private void answer(Caller caller, LongPoll longPoll) {
    write(longPoll.reply(), caller, caller.nextBatch(longPoll.capacityBytes()));
  }

  /** Sends frames. A caller that reads too slowly loses the connection, but not the frames. */
  private void write(HubExchange reply, Caller caller, Batch batch) {
    byte[] head =
        HttpWire.message(
            Code.DONE,
            out -> {
              out.writeLong(caller.lastAccepted());
              out.writeLong(batch.first());
            });
    int size = head.length + batch.size();
    ScheduledFuture<?> end =
        timeoutScheduler.schedule(
            () -> threads.execute(reply::close), ANSWER_MILLIS_MAX + size, TimeUnit.MILLISECONDS);
    try {
      reply.send(
          size,
          out -> {
            out.write(head);
            for (HttpFrame frame : batch.frames()) {
              frame.write(out);
            }
          });
    } catch (IOException e) {
      // The caller is gone; it requests the missing frames again.
    } finally {
      end.cancel(false);
    }
  }

  private static void answer(HubExchange reply, Code code, Bytes content) throws IOException {
    reply.send(HttpWire.message(code, out -> out.write(content.toArray())));
  }

  private static void answerQuietly(HubExchange reply, Code code) {
    try {
      answer(reply, code, Bytes.EMPTY);
    } catch (IOException e) {
      reply.close();
    }
  }
}
