package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.RoundTrip;
import io.echofield.swarmkit.link.http.HttpClientCalls.PendingCall;
import io.echofield.swarmkit.link.http.HttpFault.CallException;
import io.echofield.swarmkit.link.http.HttpWire.Call;
import io.echofield.swarmkit.link.http.HttpWire.Kind;
import io.echofield.swarmkit.link.http.HttpWire.Opening;
import io.echofield.swarmkit.link.http.HubCredentials.Proof;
import io.echofield.swarmkit.link.http.OutboundFrames.Batch;
import io.echofield.swarmkit.wire.FrameCipher;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Optional;

/**
 * One connection to a hub, from authentication to the final request. Runs on the link's thread.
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

  /** Timeout for the final call that closes the session. */
  static final long LEAVE_MILLIS_MAX = 500;

  /** Timeout for a call that the hub answers immediately. Some networks take seconds to wake up. */
  private static final long ANSWER_MILLIS_MAX = 15_000;

  /** How long calls may fail and be repeated before the link counts as down. */
  private static final long RETRY_WINDOW_MILLIS = 3_000;

  /** Retry delay after a failed call, or while the node's inbox is full. */
  private static final long RETRY_DELAY_MILLIS = 200;

  /** Pause after a failed call on a metered link. */
  private static final long METERED_RETRY_DELAY_MILLIS = 1_000;

  /** Delay before the next long poll, so that it can carry the node's replies. */
  private static final long BATCH_DELAY_MILLIS = 10;

  /** Batching delay on a metered link, where each extra call costs money. */
  private static final long METERED_BATCH_DELAY_MILLIS = 50;

  /**
   * Maximum size of the frames piggybacked on a long poll. More are sent in separate calls, which
   * the hub acknowledges immediately.
   */
  private static final int PIGGYBACK_BYTES_MAX = 16_384;

  /**
   * Head start for a long poll with frames, so that it arrives before a call with later frame
   * numbers.
   */
  private static final long PIGGYBACK_DELAY_MILLIS = 100;

  /** Average size from which frames are treated as bulk data. */
  private static final int BULK_FRAME_BYTES_MIN = 8_192;

  private static final long IDLE_MILLIS = 60_000;

  /** Approximate combined size of the request and response headers. */
  private static final int HEADER_BYTES = 256;

  /** Interval for checking whether the hub has closed a superseded long poll. */
  private static final long REPLACED_CHECK_MILLIS = 1_000;

  // Set at construction.
  private final HttpLink link;
  private final OutboundFrames outbound;
  private final LongPollTimeout pollTimeout;

  // State of the open session.
  private final Deque<HttpFrame> inbound = new ArrayDeque<>();
  private Bytes id = Bytes.EMPTY;
  private byte[] challenge;
  private long lastReceived;
  private Exchange poll;
  private Exchange push;
  private long deliveredBytes;
  private long nextCallMillis;
  private long nextPushMillis;
  private long failingSinceMillis;
  private HttpFault fault;

  /** Whether the hub has accepted this caller as a metered one, which gets a filtered feed. */
  private boolean getsFeed;

  /** The subscription that the last long poll requested. */
  private Optional<Listening> requestedSubscription = Optional.empty();

  /**
   * An HTTP call in progress.
   *
   * @param waitSeconds how long the hub may delay its answer
   * @param replaced whether a later call superseded this call, which the hub then closes
   */
  private record Exchange(
      PendingCall pendingCall,
      long lastFrame,
      int frames,
      int bytes,
      int waitSeconds,
      boolean replaced,
      long startedMillis) {
    boolean isDone() {
      return pendingCall.isDone();
    }

    /**
     * Returns a copy marked as superseded by {@code later}. Its response acknowledges the frames of
     * the later call.
     */
    Exchange replacedBy(Exchange later) {
      return new Exchange(
          pendingCall, later.lastFrame, later.frames, later.bytes, 0, true, later.startedMillis);
    }
  }

  HttpSession(HttpLink link) {
    this.link = link;
    this.outbound = link.outbound;
    this.pollTimeout = link.pollTimeout;
  }

  /** Whether the hub accepted this node. */
  boolean wasUp() {
    return !id.isEmpty();
  }

  /** Proves this node's identity to the hub. */
  void open() throws CallException, InterruptedException {
    // This time includes the TCP and TLS handshakes, so it is more than one round trip.
    long firstMillis = requestChallenge();
    link.speed.classify(firstMillis, this::probe, LinkThread.monoMillis());
    if (link.speed.isSlow() && firstMillis < LineSpeed.LATE_ANSWER_MILLIS) {
      var _ = probe(); // Measure again, because the link may have become fast.
    }
    link.lineMode.begin(link.speed.isSlow());
    if (link.lineMode.isSlow()) {
      link.uploadSizer.startSmall();
      link.downloadSizer.startSmall();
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
        callAndWait(
            HttpWire.message(
                Kind.OPEN,
                out -> {
                  opening.write(out);
                  out.write(proof.mac().toArray());
                  out.write(proof.signature().toArray());
                  if (isMetered()) {
                    out.writeByte(HttpWire.code(Listening.FEED));
                  } else if (!proof.membership().isEmpty()) {
                    out.writeByte(0);
                  }
                  out.write(proof.membership().toArray());
                }));
    recordRoundTrip(LinkThread.monoMillis() - startMillis, 0);
    if (link.lineMode.isSlow()) {
      link.calls.allowSlowDial(true);
    } else {
      link.calls.adaptDialTimeout(firstMillis);
    }
    getsFeed = answer.length > HttpWire.SESSION_BYTES;
    if (getsFeed) {
      link.calls.enableHeaderCalls();
      pollTimeout.setHubLimits(Byte.toUnsignedInt(answer[HttpWire.SESSION_BYTES]), true);
    } else {
      pollTimeout.setHubLimits(WAIT_SECONDS_MAX, false);
    }
    id = Bytes.copyOf(answer, 0, Math.min(answer.length, HttpWire.SESSION_BYTES));
  }

  /** Gets a new challenge, and returns how many milliseconds that took. */
  private long requestChallenge() throws CallException, InterruptedException {
    long startMillis = LinkThread.monoMillis();
    challenge = callAndWait(HttpWire.message(Kind.ASK, out -> {}));
    return LinkThread.monoMillis() - startMillis;
  }

  private long probe() throws CallException, InterruptedException {
    long millis = requestChallenge();
    recordRoundTrip(millis, 0);
    return millis;
  }

  /** Records the round-trip time of a call that the hub answered immediately. */
  private void recordRoundTrip(long millis, int bodyBytes) {
    int bytes = HEADER_BYTES + bodyBytes;
    link.speed.onAnswer(millis, bytes, bytes + deliveredBytes, LinkThread.monoMillis());
    deliveredBytes = 0;
  }

  private long timeoutMillis() {
    return link.speed.timeoutMillis(link.speed.retryTimeoutMillis(ANSWER_MILLIS_MAX));
  }

  /** Returns a call's duration minus the round-trip time of a slow link. */
  private long transferMillis(long millis) {
    return millis - link.speed.slowRoundTrip().map(RoundTrip::millis).orElse(0L);
  }

  private boolean isMetered() {
    return link.listening().isPresent();
  }

  private byte[] callAndWait(byte[] body) throws CallException, InterruptedException {
    PendingCall pendingCall = call(body, timeoutMillis(), HttpWire.HEAD_BYTES_MAX);
    while (!pendingCall.isDone()) {
      if (link.thread.isStopping()) {
        pendingCall.cancel();
        throw new CallException(HttpFault.STOPPED, 0);
      }
      link.thread.sleep(IDLE_MILLIS);
    }
    try (DataInputStream in = pendingCall.result()) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new CallException(HttpFault.ofCall(e, link.address(), ""), 0);
    }
  }

  private PendingCall call(byte[] body, long millisMax, int answerBytesMax) {
    return wakeAtEnd(link.calls.call(body, Duration.ofMillis(millisMax), answerBytesMax));
  }

  private PendingCall wakeAtEnd(PendingCall pendingCall) {
    var _ = pendingCall.answer().whenComplete((answer, failure) -> link.thread.wake());
    return pendingCall;
  }

  /** Exchanges frames until the link stops or the hub is gone; returns the reason. */
  HttpFault run() throws InterruptedException {
    while (true) {
      if (poll != null && poll.isDone()) {
        onPollEnded();
      }
      if (push != null && push.isDone()) {
        Exchange ended = push;
        push = null;
        onCallEnded(ended, false);
      }
      if (push != null && push.replaced() && isLate(push)) {
        onReplacedCallTimeout();
      }
      boolean room = deliver();
      link.reportQueue();
      boolean over = link.thread.isStopping() && (outbound.isEmpty() || link.thread.isGraceOver());
      if (over || fault != null || link.lineMode.isOutdated()) {
        return end();
      }
      long now = LinkThread.monoMillis();
      if (now >= nextCallMillis) {
        startDueCalls(room, now);
      }
      long next = Math.max(nextCallMillis, push == null && outbound.hasMore() ? nextPushMillis : 0);
      long longest = room && !link.thread.isStopping() ? IDLE_MILLIS : RETRY_DELAY_MILLIS;
      longest =
          push != null && push.replaced() ? Math.min(longest, REPLACED_CHECK_MILLIS) : longest;
      link.thread.sleep(next > now ? Math.min(next - now, longest) : longest);
    }
  }

  private void onPollEnded() {
    boolean hadRoom = inbound.isEmpty();
    Exchange ended = poll;
    poll = null;
    onCallEnded(ended, true);

    long now = LinkThread.monoMillis();
    if (hadRoom && fault == null && hasOnlyFileData() && now >= nextCallMillis) {
      // Delivery decrypts the parts. Let the next ones travel meanwhile.
      startDueCalls(true, now);
    }
  }

  /** Starts the calls that are due. */
  private void startDueCalls(boolean room, long now) {
    boolean mayPoll = room && !link.thread.isStopping();
    if (poll == null && mayPoll) {
      startLongPoll(now);
    } else if (mayPoll && getsFeed && push == null && shouldReplacePoll(now)) {
      Exchange earlier = poll;
      startLongPoll(now);
      push = earlier.replacedBy(poll);
    }
    boolean mustFlush = link.thread.isStopping() && !outbound.isEmpty();
    if (push == null && (mustFlush || (outbound.hasMore() && now >= nextPushMillis))) {
      push = exchange(outbound.next(link.uploadSizer.bytes()), 0, now);
    }
  }

  /** Whether the current long poll should be replaced by a new one. */
  private boolean shouldReplacePoll(long now) {
    boolean hasNewFrames = !link.lineMode.isSlow() && outbound.hasMore() && now >= nextPushMillis;
    return !link.listening().equals(requestedSubscription)
        || (hasNewFrames && outbound.waitingBytes() <= PIGGYBACK_BYTES_MAX);
  }

  /** Starts a long poll. */
  private void startLongPoll(long now) {
    // Do not piggyback on a slow link: the frames are acknowledged only when the poll ends, which
    // looks like congestion.
    boolean piggyback =
        !link.lineMode.isSlow()
            && push == null
            && outbound.hasMore()
            && outbound.waitingBytes() <= PIGGYBACK_BYTES_MAX;
    Batch batch = piggyback ? outbound.next(PIGGYBACK_BYTES_MAX) : outbound.emptyBatch();
    nextPushMillis = piggyback ? now + PIGGYBACK_DELAY_MILLIS : nextPushMillis;
    requestedSubscription = link.listening();
    // After a failure on a metered link, request an immediate response to test the connection.
    poll = exchange(batch, isMetered() && failingSinceMillis > 0 ? 0 : pollTimeout.seconds(), now);
  }

  private Exchange exchange(Batch batch, int waitSeconds, long now) {
    int room = waitSeconds > 0 ? link.downloadSizer.bytes() : 0;
    int pulse = waitSeconds > 0 ? pollTimeout.keepAliveSeconds() : 0;
    Call call =
        new Call(
            id,
            false,
            requestedSubscription,
            waitSeconds,
            pulse,
            room,
            lastReceived + (hasOnlyFileData() ? inbound.size() : 0),
            batch.first());
    byte[] head = HttpWire.message(Kind.CALL, call::write);
    int bytes = head.length + batch.size();
    // A frame above the current call size is sent alone, and gets extra time.
    long slow = bytes > link.uploadSizer.bytes() + HttpWire.HEAD_BYTES_MAX ? bytes : 0;
    long millisMax = waitSeconds * 1_000L + timeoutMillis() + slow;
    int answerBytesMax = HttpWire.HEAD_BYTES_MAX + Math.max(room, HttpFrame.BYTES_MAX);
    PendingCall pendingCall =
        isBulk(batch.frames())
            ? wakeAtEnd(
                link.calls.stream(head, batch, Duration.ofMillis(millisMax), answerBytesMax))
            : call(body(call, batch), millisMax, answerBytesMax);
    int frames = batch.frames().size();
    return new Exchange(pendingCall, batch.last(), frames, bytes, waitSeconds, false, now);
  }

  /** Whether these are large frames on a link where time matters more than a few extra bytes. */
  private boolean isBulk(Collection<HttpFrame> frames) {
    return !isMetered()
        && !link.lineMode.isSlow()
        && frames.stream().mapToInt(HttpFrame::size).average().orElse(0) >= BULK_FRAME_BYTES_MIN;
  }

  /**
   * Whether the undelivered frames are all parts of files. These may be acknowledged before their
   * delivery, because the node requests lost ones again.
   */
  private boolean hasOnlyFileData() {
    return isBulk(inbound)
        && inbound.stream().allMatch(frame -> FrameCipher.isTransfer(frame.payload()));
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

  private void onCallEnded(Exchange exchange, boolean isLongPoll) {
    long now = LinkThread.monoMillis();

    try (DataInputStream in = exchange.pendingCall().result()) {
      long taken = in.readLong();
      long number = in.readLong();
      int bytes = in.available();
      deliveredBytes += bytes;
      for (Optional<HttpFrame> frame = HttpFrame.read(in);
          frame.isPresent();
          frame = HttpFrame.read(in), number++) {
        if (number == lastReceived + inbound.size() + 1) {
          inbound.add(frame.get());
        }
      }
      outbound.acknowledge(taken).forEach(link::recordSent);
      if (taken < exchange.lastFrame()) { // The hub's inbox is full, or an earlier call was lost.
        outbound.rewind();
        nextCallMillis = now + RETRY_DELAY_MILLIS;
      }
      if (isLongPoll) {
        if (exchange.waitSeconds() > 0) {
          pollTimeout.recordSuccess(now - exchange.startedMillis());
        }
        link.downloadSizer.recordDuration(
            bytes, exchange.pendingCall().bodyNanos().get() / 1_000_000);
        nextCallMillis = Math.max(nextCallMillis, now + batchDelayMillis());
        // The poll has arrived, so it needs no more head start.
        nextPushMillis = isMetered() ? nextPushMillis : 0;
      } else {
        link.uploadSizer.recordDuration(
            exchange.bytes(), transferMillis(now - exchange.startedMillis()));
        // A superseded call may have completed before its replacement reached the hub.
        if (!exchange.replaced() || (exchange.frames() > 0 && taken >= exchange.lastFrame())) {
          recordRoundTrip(now - exchange.startedMillis(), exchange.bytes());
        }
      }
      failingSinceMillis = 0;
    } catch (CallException e) {
      onCallFailed(e, exchange, isLongPoll, now);
    } catch (IOException e) {
      fault = HttpFault.ofCall(e, link.address(), "");
    }
  }

  /** Returns how long to wait for the node's replies to the frames that have just arrived. */
  private long batchDelayMillis() {
    if (inbound.isEmpty()) {
      return 0;
    } else if (isMetered()) {
      return METERED_BATCH_DELAY_MILLIS;
    }
    return hasOnlyFileData() || outbound.waitingBytes() > PIGGYBACK_BYTES_MAX
        ? 0
        : BATCH_DELAY_MILLIS;
  }

  private void onCallFailed(CallException e, Exchange exchange, boolean isLongPoll, long now) {
    outbound.rewind();
    nextCallMillis = now + (isMetered() ? METERED_RETRY_DELAY_MILLIS : RETRY_DELAY_MILLIS);
    long lasted = now - exchange.startedMillis();
    if (e.isRefusal()) {
      fault = e.fault();
    } else if (e.status() == HttpFault.TOO_LARGE) {
      onTooLarge(e, exchange);
    } else if (wasCutOff(e, exchange, lasted)) {
      pollTimeout.recordFailure(lasted);
    } else {
      if (lasted >= exchange.waitSeconds() * 1_000L && exchange.waitSeconds() > 0) {
        pollTimeout.recordFailure(lasted); // The long poll was never answered.
      }
      link.uploadSizer.halve();
      if (isLongPoll && lasted > ANSWER_MILLIS_MAX) {
        link.downloadSizer.halve();
      }
      if (failingSinceMillis == 0) {
        failingSinceMillis = now;
      } else if (now - failingSinceMillis > RETRY_WINDOW_MILLIS) {
        fault = e.fault();
      }
      cancelCalls(); // Cancel all calls, because a stale connection may never respond.
    }
  }

  /** Whether a long poll was cut off, for example by a proxy's idle timeout. */
  private static boolean wasCutOff(CallException e, Exchange exchange, long lastedMillis) {
    return !e.isUnreachable()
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
  private void onReplacedCallTimeout() {
    cancelCalls();
    failingSinceMillis = failingSinceMillis == 0 ? LinkThread.monoMillis() : failingSinceMillis;
  }

  private void onTooLarge(CallException e, Exchange exchange) {
    if (exchange.frames() > 1) {
      link.uploadSizer.onTooLarge(exchange.bytes());
    } else {
      link.onFrameTooLarge(exchange.bytes());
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
      lastReceived++;
    }
    return true;
  }

  private void cancelCalls() {
    for (Exchange exchange : new Exchange[] {poll, push}) {
      if (exchange != null) {
        exchange.pendingCall().cancel();
      }
    }
    poll = null;
    push = null;
    outbound.rewind();
  }

  private HttpFault end() throws InterruptedException {
    cancelCalls();
    if (fault != null) {
      return fault;
    }
    Call last =
        new Call(id, true, Optional.empty(), 0, 0, 0, lastReceived, outbound.emptyBatch().first());
    PendingCall pendingCall =
        call(body(last, outbound.emptyBatch()), LEAVE_MILLIS_MAX, HttpWire.HEAD_BYTES_MAX);
    long endMillis = LinkThread.monoMillis() + LEAVE_MILLIS_MAX;
    while (!pendingCall.isDone() && LinkThread.monoMillis() < endMillis) {
      link.thread.sleep(LEAVE_MILLIS_MAX);
    }
    pendingCall.cancel();
    return link.thread.isStopping()
        ? HttpFault.STOPPED
        : HttpFault.temporary(link.lineMode.reconnectReason(), "");
  }
}
