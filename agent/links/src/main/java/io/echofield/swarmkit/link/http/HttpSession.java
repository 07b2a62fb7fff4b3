package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.RoundTrip;
import io.echofield.swarmkit.link.http.HttpClientCalls.Running;
import io.echofield.swarmkit.link.http.HttpFault.CallException;
import io.echofield.swarmkit.link.http.HttpWire.Call;
import io.echofield.swarmkit.link.http.HttpWire.Kind;
import io.echofield.swarmkit.link.http.HttpWire.Opening;
import io.echofield.swarmkit.link.http.HubCredentials.Proof;
import io.echofield.swarmkit.link.http.OutboundFrames.Batch;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * One connection to a hub, from the proof of membership to the last call. Runs on the link's
 * thread.
 *
 * <p>A long poll waits at the hub for frames and carries the frames to send. If more are queued
 * meanwhile, a second call carries them. Both sides number their frames, so an interrupted call
 * only has to be repeated.
 *
 * <p>On a metered link the second call replaces the long poll, which the hub then ends. That costs
 * the same traffic, and a silently lost first call does not delay the response. On a slow link
 * frames always go in a separate call, because the response to a replaced one would be sent twice.
 */
final class HttpSession {
  /**
   * Default duration of a long poll. Many proxies close an idle request after 30 s, and nearly all
   * after 60 s.
   */
  static final int WAIT_SECONDS_MAX = 25;

  /**
   * Maximum duration of a long poll at a hub of an earlier release, which does not support metered
   * callers.
   */
  private static final int RELEASED_WAIT_SECONDS = 60;

  /** Timeout for the final call that closes the session. */
  static final long LEAVE_MILLIS_MAX = 500;

  /** Timeout for a call that the hub answers immediately. Some networks take seconds to wake up. */
  private static final long ANSWER_MILLIS_MAX = 15_000;

  /** How long calls may fail and be repeated before the link counts as down. */
  private static final long PATIENCE_MILLIS = 3_000;

  /** Retry delay after a failed call, or while the node's inbox is full. */
  private static final long REST_MILLIS = 200;

  /** Pause after a failed call on a metered link. */
  private static final long METERED_REST_MILLIS = 1_000;

  /** Delay before the next long poll, so that it can carry the node's replies. */
  private static final long GATHER_MILLIS = 10;

  /** Batching delay on a metered link, where each extra call costs money. */
  private static final long METERED_GATHER_MILLIS = 50;

  /**
   * Maximum size of the frames piggybacked on a long poll. More are sent in separate calls, which
   * the hub acknowledges immediately.
   */
  private static final int RIDE_BYTES_MAX = 16_384;

  /**
   * Head start for a long poll with frames, so that it arrives before a call with later frame
   * numbers.
   */
  private static final long RIDE_MILLIS = 100;

  private static final long IDLE_MILLIS = 60_000;

  /** About the size of the headers of a call and its answer. */
  private static final int HEADER_BYTES = 256;

  /** How often to check whether the hub ended a replaced call. */
  private static final long LATE_MILLIS = 1_000;

  // Set at construction.
  private final HttpLink link;
  private final OutboundFrames outbound;
  private final LongPollTimeout waits;

  // State of the open session.
  private final Deque<HttpFrame> inbound = new ArrayDeque<>();
  private Bytes id = Bytes.EMPTY;
  private byte[] challenge;
  private long received;
  private Exchange poll;
  private Exchange push;
  private long deliveredBytes;
  private long restUntil;
  private long pushFrom;
  private long troubleSince;
  private HttpFault fault;

  /** Whether the hub sends only what a metered caller wants. */
  private boolean feeds;

  /** The subscription that the last long poll requested. */
  private Optional<Listening> asked = Optional.empty();

  /**
   * An HTTP call in progress.
   *
   * @param waitSeconds how long the hub may delay its answer
   * @param replaced whether a later call took its place, so that the hub ends it
   */
  private record Exchange(
      Running running,
      long last,
      int frames,
      int bytes,
      int waitSeconds,
      boolean replaced,
      long startedMillis) {
    boolean isDone() {
      return running.isDone();
    }

    /** Returns this call after {@code later} replaced it: its answer acknowledges those frames. */
    Exchange replacedBy(Exchange later) {
      return new Exchange(
          running, later.last, later.frames, later.bytes, 0, true, later.startedMillis);
    }
  }

  HttpSession(HttpLink link) {
    this.link = link;
    this.outbound = link.outbound;
    this.waits = link.waits;
  }

  /** Whether the hub accepted this node. */
  boolean wasUp() {
    return !id.isEmpty();
  }

  /** Proves this node's identity to the hub. */
  void open() throws CallException, InterruptedException {
    // This time includes the TCP and TLS handshakes, so it is more than one round trip.
    long firstMillis = askChallenge();
    link.speed.judge(firstMillis, this::probe, LinkThread.monoMillis());
    if (link.speed.isSlow() && firstMillis < LineSpeed.LATE_MILLIS) {
      long unused = probe(); // Measure again, because the link may have become fast.
    }
    link.line.begin(link.speed.isSlow());
    if (link.line.isSlow()) {
      link.upload.startSmall();
      link.download.startSmall();
    }
    long startMillis = LinkThread.monoMillis();
    Opening opening =
        new Opening(
            Bytes.copyOf(challenge),
            link.hello().session(),
            link.hello().node(),
            link.name().text(),
            link.cell(),
            link.credentials.publicKey());
    Proof proof = link.credentials.prove(opening.statement());
    byte[] answer =
        ask(
            HttpWire.message(
                Kind.OPEN,
                out -> {
                  opening.write(out);
                  out.write(proof.mac().toArray());
                  out.write(proof.signature().toArray());
                  if (metered()) {
                    out.writeByte(HttpWire.code(Listening.FEED));
                  } else if (!proof.membership().isEmpty()) {
                    out.writeByte(0);
                  }
                  out.write(proof.membership().toArray());
                }));
    answered(LinkThread.monoMillis() - startMillis, 0);
    if (link.line.isSlow()) {
      link.calls.allowSlowDial(true);
    } else {
      link.calls.expectDial(firstMillis);
    }
    feeds = answer.length > HttpWire.SESSION_BYTES;
    if (feeds) {
      link.calls.hubReadsHeaders();
      waits.hubAllows(Byte.toUnsignedInt(answer[HttpWire.SESSION_BYTES]), true);
    } else {
      waits.hubAllows(metered() ? RELEASED_WAIT_SECONDS : WAIT_SECONDS_MAX, false);
    }
    id = Bytes.copyOf(answer, 0, Math.min(answer.length, HttpWire.SESSION_BYTES));
  }

  /** Gets a new challenge, and returns how many milliseconds that took. */
  private long askChallenge() throws CallException, InterruptedException {
    long startMillis = LinkThread.monoMillis();
    challenge = ask(HttpWire.message(Kind.ASK, out -> {}));
    return LinkThread.monoMillis() - startMillis;
  }

  private long probe() throws CallException, InterruptedException {
    long millis = askChallenge();
    answered(millis, 0);
    return millis;
  }

  /** Reports a call that the hub answered immediately. */
  private void answered(long millis, int bodyBytes) {
    int bytes = HEADER_BYTES + bodyBytes;
    link.speed.answered(millis, bytes, bytes + deliveredBytes, LinkThread.monoMillis());
    deliveredBytes = 0;
  }

  private long timeoutMillis() {
    return link.speed.timeoutMillis(link.speed.retryTimeoutMillis(ANSWER_MILLIS_MAX));
  }

  /** Returns a call's duration minus the round-trip time of a slow link. */
  private long transferMillis(long millis) {
    return millis - link.speed.slowRoundTrip().map(RoundTrip::millis).orElse(0L);
  }

  private boolean metered() {
    return link.listening().isPresent();
  }

  private byte[] ask(byte[] body) throws CallException, InterruptedException {
    Running running = call(body, timeoutMillis(), HttpWire.HEAD_BYTES_MAX);
    while (!running.isDone()) {
      if (link.thread.isStopping()) {
        running.cancel();
        throw new CallException(HttpFault.STOPPED, 0);
      }
      link.thread.sleep(IDLE_MILLIS);
    }
    return running.result();
  }

  private Running call(byte[] body, long millisMax, int answerBytesMax) {
    Running running = link.calls.call(body, Duration.ofMillis(millisMax), answerBytesMax);
    var unused = running.answer().whenComplete((answer, failure) -> link.thread.wake());
    return running;
  }

  /** Exchanges frames until the link stops or the hub is gone; returns the reason. */
  HttpFault run() throws InterruptedException {
    while (true) {
      if (poll != null && poll.isDone()) {
        Exchange ended = poll;
        poll = null;
        ended(ended, true);
      }
      if (push != null && push.isDone()) {
        Exchange ended = push;
        push = null;
        ended(ended, false);
      }
      if (push != null && push.replaced() && isLate(push)) {
        notEnded();
      }
      boolean room = deliver();
      link.reportQueue();
      boolean over = link.thread.isStopping() && (outbound.isEmpty() || link.thread.isGraceOver());
      if (over || fault != null || link.line.isOutdated()) {
        return end();
      }
      long now = LinkThread.monoMillis();
      if (now >= restUntil) {
        begin(room, now);
      }
      long next = Math.max(restUntil, push == null && outbound.hasMore() ? pushFrom : 0);
      long longest = room && !link.thread.isStopping() ? IDLE_MILLIS : REST_MILLIS;
      longest = push != null && push.replaced() ? Math.min(longest, LATE_MILLIS) : longest;
      link.thread.sleep(next > now ? Math.min(next - now, longest) : longest);
    }
  }

  /** Starts the calls that are due. */
  private void begin(boolean room, long now) {
    boolean mayPoll = room && !link.thread.isStopping();
    if (poll == null && mayPoll) {
      beginWait(now);
    } else if (mayPoll && feeds && push == null && isOutdated(now)) {
      Exchange earlier = poll;
      beginWait(now);
      push = earlier.replacedBy(poll);
    }
    boolean unsure = link.thread.isStopping() && !outbound.isEmpty();
    if (push == null && (unsure || (outbound.hasMore() && now >= pushFrom))) {
      push = exchange(outbound.next(link.upload.bytes()), 0, now);
    }
  }

  /** Whether the current long poll should be replaced by a new one. */
  private boolean isOutdated(long now) {
    boolean news = !link.line.isSlow() && outbound.hasMore() && now >= pushFrom;
    return !link.listening().equals(asked) || (news && outbound.waitingBytes() <= RIDE_BYTES_MAX);
  }

  /** Starts a long poll. */
  private void beginWait(long now) {
    // Do not piggyback on a slow link: the frames are acknowledged only when the poll ends, which
    // looks like congestion.
    boolean rides =
        !link.line.isSlow()
            && push == null
            && outbound.hasMore()
            && outbound.waitingBytes() <= RIDE_BYTES_MAX;
    Batch batch = rides ? outbound.next(RIDE_BYTES_MAX) : outbound.none();
    pushFrom = rides ? now + RIDE_MILLIS : pushFrom;
    asked = link.listening();
    // After a failure on a metered link, request an immediate response to test the connection.
    poll = exchange(batch, metered() && troubleSince > 0 ? 0 : waits.seconds(), now);
  }

  private Exchange exchange(Batch batch, int waitSeconds, long now) {
    int room = waitSeconds > 0 ? link.download.bytes() : 0;
    int pulse = waitSeconds > 0 ? waits.pulseSeconds() : 0;
    Call call = new Call(id, false, asked, waitSeconds, pulse, room, received, batch.first());
    byte[] body = body(call, batch);
    // A frame above the current call size is sent alone, and gets extra time.
    long slow = body.length > link.upload.bytes() + HttpWire.HEAD_BYTES_MAX ? body.length : 0;
    long millisMax = waitSeconds * 1_000L + timeoutMillis() + slow;
    int answerBytesMax = HttpWire.HEAD_BYTES_MAX + Math.max(room, HttpFrame.BYTES_MAX);
    Running running = call(body, millisMax, answerBytesMax);
    int frames = batch.frames().size();
    return new Exchange(running, batch.last(), frames, body.length, waitSeconds, false, now);
  }

  private static byte[] body(Call call, Batch batch) {
    return HttpWire.message(
        Kind.CALL,
        out -> {
          call.write(out);
          for (HttpFrame frame : batch.frames()) {
            frame.write(out);
          }
        });
  }

  private void ended(Exchange exchange, boolean waited) {
    long now = LinkThread.monoMillis();
    long gather = metered() ? METERED_GATHER_MILLIS : GATHER_MILLIS;
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(exchange.running().result()))) {
      long taken = in.readLong();
      long number = in.readLong();
      int bytes = in.available();
      deliveredBytes += bytes;
      for (Optional<HttpFrame> frame = HttpFrame.read(in);
          frame.isPresent();
          frame = HttpFrame.read(in), number++) {
        if (number == received + inbound.size() + 1) {
          inbound.add(frame.get());
        }
      }
      outbound.acknowledged(taken).forEach(link::sent);
      if (taken < exchange.last()) { // The hub's inbox is full, or an earlier call was lost.
        outbound.rewind();
        restUntil = now + REST_MILLIS;
      }
      if (waited) {
        if (exchange.waitSeconds() > 0) {
          waits.answered(now - exchange.startedMillis());
        }
        link.download.took(bytes, exchange.running().bodyNanos().get() / 1_000_000);
        restUntil = inbound.isEmpty() ? restUntil : Math.max(restUntil, now + gather);
      } else {
        link.upload.took(exchange.bytes(), transferMillis(now - exchange.startedMillis()));
        // A replaced call may have ended by itself, before the later one arrived.
        if (!exchange.replaced() || (exchange.frames() > 0 && taken >= exchange.last())) {
          answered(now - exchange.startedMillis(), exchange.bytes());
        }
      }
      troubleSince = 0;
    } catch (CallException e) {
      failed(e, exchange, waited, now);
    } catch (IOException e) {
      fault = HttpFault.ofCall(e, link.address(), "");
    }
  }

  private void failed(CallException e, Exchange exchange, boolean waited, long now) {
    outbound.rewind();
    restUntil = now + (metered() ? METERED_REST_MILLIS : REST_MILLIS);
    long lasted = now - exchange.startedMillis();
    if (e.isRefusal()) {
      fault = e.fault();
    } else if (e.status() == HttpFault.TOO_LARGE) {
      refusedSize(e, exchange);
    } else if (isCut(e, exchange, lasted)) {
      waits.broke(lasted);
    } else {
      if (lasted >= exchange.waitSeconds() * 1_000L && exchange.waitSeconds() > 0) {
        waits.broke(lasted); // The long poll was never answered.
      }
      link.upload.slower();
      if (waited && lasted > ANSWER_MILLIS_MAX) {
        link.download.slower();
      }
      if (troubleSince == 0) {
        troubleSince = now;
      } else if (now - troubleSince > PATIENCE_MILLIS) {
        fault = e.fault();
      }
      hangUp(); // Cancel all calls, because a stale connection may never respond.
    }
  }

  /** Whether a call was interrupted while it waited, as by a proxy that ends silent calls. */
  private static boolean isCut(CallException e, Exchange exchange, long lastedMillis) {
    return !e.isUnreached()
        && lastedMillis > LongPollTimeout.SECONDS_MIN * 1_000L
        && lastedMillis < exchange.waitSeconds() * 1_000L;
  }

  private boolean isLate(Exchange exchange) {
    return LinkThread.monoMillis() - exchange.startedMillis() >= timeoutMillis() + exchange.bytes();
  }

  /**
   * Cancels both calls after the hub failed to end a replaced one: either that connection is dead,
   * or the replacement never arrived. The next call shows whether the hub is reachable.
   */
  private void notEnded() {
    hangUp();
    troubleSince = troubleSince == 0 ? LinkThread.monoMillis() : troubleSince;
  }

  private void refusedSize(CallException e, Exchange exchange) {
    if (exchange.frames() > 1) {
      link.upload.refused(exchange.bytes());
    } else {
      link.refusedFrame(exchange.bytes());
      fault = e.fault();
    }
  }

  /** Delivers the received frames to the node. Returns false if its inbox fills up first. */
  private boolean deliver() {
    while (!inbound.isEmpty()) {
      if (!link.deliver(inbound.getFirst())) {
        return false;
      }
      inbound.removeFirst();
      received++;
    }
    return true;
  }

  private void hangUp() {
    for (Exchange exchange : new Exchange[] {poll, push}) {
      if (exchange != null) {
        exchange.running().cancel();
      }
    }
    poll = null;
    push = null;
    outbound.rewind();
  }

  private HttpFault end() throws InterruptedException {
    hangUp();
    if (fault != null) {
      return fault;
    }
    Call last = new Call(id, true, Optional.empty(), 0, 0, 0, received, outbound.none().first());
    Running running = call(body(last, outbound.none()), LEAVE_MILLIS_MAX, HttpWire.HEAD_BYTES_MAX);
    long endMillis = LinkThread.monoMillis() + LEAVE_MILLIS_MAX;
    while (!running.isDone() && LinkThread.monoMillis() < endMillis) {
      link.thread.sleep(LEAVE_MILLIS_MAX);
    }
    running.cancel();
    return link.thread.isStopping() ? HttpFault.STOPPED : HttpFault.passing(link.line.change(), "");
  }
}
