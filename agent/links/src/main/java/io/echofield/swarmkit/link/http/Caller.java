package io.echofield.swarmkit.link.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.http.HttpWire.Call;
import io.echofield.swarmkit.link.http.HttpWire.Opening;
import io.echofield.swarmkit.link.http.HubAuthenticator.Rank;
import io.echofield.swarmkit.link.http.OutboundFrames.Batch;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The hub's state for one connected node. Thread-safe; never blocks. */
final class Caller {
  /**
   * Maximum number of concurrent calls per node. A node needs two, and a third after one was
   * interrupted.
   */
  private static final int CALLS_MAX = 4;

  // Set at construction.
  final Bytes id;
  final Opening opening;
  final Author author;
  final Rank rank;
  final OutboundFrames outbound = new OutboundFrames();

  /**
   * Held while a frame of this caller is delivered, which wakes other callers. Always taken before
   * the monitor of this object, to avoid a deadlock.
   */
  private final Object receiveLock = new Object();

  /** Number of the last accepted frame; written only while holding {@code receiveLock}. */
  private volatile long lastAccepted;

  // Guarded by this.
  @GuardedBy("this")
  private int activeCalls;

  @GuardedBy("this")
  private long silentSinceMillis;

  @GuardedBy("this")
  private Optional<LongPoll> longPoll = Optional.empty();

  @GuardedBy("this")
  private boolean responseScheduled;

  @GuardedBy("this")
  private boolean timedOut;

  private long lastKeepAliveMillis;

  @GuardedBy("this")
  private long slowTimeoutMillis;

  /** What a metered caller wants to receive; empty if the caller is not metered. */
  private volatile Optional<Listening> subscription;

  /** A long poll: a call that is held open until there are frames to return. */
  record LongPoll(HubExchange reply, int capacityBytes, long pulseMillis, long untilMillis) {}

  /** Receives the frames of one call. */
  interface FrameConsumer {
    /** Delivers a frame. Returns false if there is no capacity for it or for later frames. */
    boolean accept(HttpFrame frame);
  }

  Caller(
      Bytes id,
      Opening opening,
      Author author,
      Rank rank,
      Optional<Listening> subscription,
      long nowMillis) {
    this.id = id;
    this.opening = opening;
    this.author = author;
    this.rank = rank;
    this.subscription = subscription;
    this.silentSinceMillis = nowMillis;
  }

  boolean isMember() {
    return rank == Rank.MEMBER;
  }

  boolean isMetered() {
    return subscription.isPresent();
  }

  /** Whether the caller is subscribed to this channel. */
  boolean isSubscribedTo(Channel channel) {
    return isSubscribedTo(subscription, channel);
  }

  private static boolean isSubscribedTo(Optional<Listening> subscription, Channel channel) {
    return subscription
        .map(requested ->
            switch (requested) {
              case FEED -> channel == Channel.FEED;
              case TAILS -> channel == Channel.FEED || channel == Channel.TAIL;
              case ALL -> true;
            })
        .orElse(channel != Channel.FEED);
  }

  /**
   * Changes what a metered caller receives, and drops frames that it no longer wants.
   *
   * @return the newly subscribed channels
   */
  synchronized Set<Channel> subscribe(Listening requested) {
    Optional<Listening> before = subscription;
    if (before.isEmpty() || before.get() == requested) {
      return Set.of();
    }
    subscription = Optional.of(requested);
    outbound.keepOnly(this::isSubscribedTo);
    return Arrays.stream(Channel.values())
        .filter(channel -> isSubscribedTo(channel) && !isSubscribedTo(before, channel))
        .collect(Collectors.toSet());
  }

  /** Whether {@code other} is a newer connection of the same link. */
  boolean isReplacedBy(Caller other) {
    return author.equals(other.author)
        && opening.process() == other.opening.process()
        && opening.link().equals(other.opening.link());
  }

  /**
   * Records the round-trip time of the login. A metered caller on a slow link gets a longer idle
   * timeout.
   */
  synchronized void recordRoundTrip(long roundTripMillis) {
    if (isMetered() && roundTripMillis >= LineSpeed.LATE_ANSWER_MILLIS) {
      slowTimeoutMillis = LineSpeed.slowTimeoutMillis(roundTripMillis);
    }
  }

  /** Counts a new call; returns false if there are too many. */
  synchronized boolean tryBeginCall() {
    return ++activeCalls <= CALLS_MAX;
  }

  synchronized void endCall(long nowMillis) {
    activeCalls--;
    silentSinceMillis = nowMillis;
  }

  /** Returns whether {@link #isTimedOut} has changed since the last check. */
  synchronized boolean checkTimeout(long silentMillisMax, long nowMillis) {
    boolean before = timedOut;
    timedOut = silentMillis(nowMillis) > silentMillisMax + slowTimeoutMillis;
    return timedOut != before;
  }

  /** Whether the caller had been idle for too long at the last check. */
  synchronized boolean isTimedOut() {
    return timedOut;
  }

  /** Returns how long the caller has had no call in progress. */
  synchronized long silentMillis(long nowMillis) {
    return activeCalls > 0 || longPoll.isPresent() ? 0 : nowMillis - silentSinceMillis;
  }

  /**
   * Accepts a frame unless it was accepted before.
   *
   * @return false to ignore the rest of the call: an earlier frame is missing, or {@code consumer}
   *     has no room
   */
  boolean accept(long number, HttpFrame frame, FrameConsumer consumer) {
    synchronized (receiveLock) {
      if (number <= lastAccepted) {
        return true;
      }
      if (number > lastAccepted + 1 || !consumer.accept(frame)) {
        return false;
      }
      lastAccepted = number;
      return true;
    }
  }

  /** Returns the number of the last accepted frame. */
  long lastAccepted() {
    return lastAccepted;
  }

  /**
   * Holds a long poll open until frames are available. A new poll supersedes the previous poll, so
   * unacknowledged frames are resent.
   *
   * @return the previous call, which has to be ended without frames
   */
  synchronized Optional<LongPoll> hold(
      HubExchange reply, Call call, long nowMillis, long untilMillis) {
    Optional<LongPoll> before = longPoll;
    // Subtract a second, because the hub checks only once a second.
    long pulseMillis =
        call.keepAliveSeconds() > 0 ? (call.keepAliveSeconds() - 1) * 1_000L : Long.MAX_VALUE;
    longPoll = Optional.of(new LongPoll(reply, call.capacityBytes(), pulseMillis, untilMillis));
    lastKeepAliveMillis = nowMillis;
    outbound.rewind();
    return before;
  }

  /** Removes and returns the pending long poll if its response is due. */
  synchronized Optional<LongPoll> releaseIfDue(long nowMillis) {
    responseScheduled = false;
    Optional<LongPoll> due =
        longPoll.filter(call -> outbound.hasMore() || nowMillis >= call.untilMillis());
    if (due.isPresent()) {
      longPoll = Optional.empty();
      silentSinceMillis = nowMillis;
    }
    return due;
  }

  /**
   * Whether a response should be scheduled: a long poll is pending, frames are queued, and no
   * response is scheduled yet.
   */
  synchronized boolean tryScheduleResponse() {
    boolean due = longPoll.isPresent() && !responseScheduled && outbound.hasMore();
    responseScheduled |= due;
    return due;
  }

  /** Returns the pending long poll if a keep-alive is due on it. */
  synchronized Optional<LongPoll> pollKeepAlive(long nowMillis) {
    Optional<LongPoll> due =
        longPoll.filter(call -> nowMillis - lastKeepAliveMillis >= call.pulseMillis());
    lastKeepAliveMillis = due.isPresent() ? nowMillis : lastKeepAliveMillis;
    return due;
  }

  /** Removes and returns the pending long poll, whether or not it is due. */
  synchronized Optional<LongPoll> removeLongPoll() {
    Optional<LongPoll> last = longPoll;
    longPoll = Optional.empty();
    return last;
  }

  Batch nextBatch(int capacityBytes) {
    return outbound.next(Math.clamp(capacityBytes, 0, CallSizer.BYTES_MAX));
  }
}
