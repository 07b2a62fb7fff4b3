package io.echofield.swarmkit.link.http;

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

/** One connection of another node to a hub. Thread-safe; never blocks. */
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
  private final Object intake = new Object();

  /** Number of the last accepted frame; written only while holding {@code intake}. */
  private volatile long taken;

  // Guarded by this.
  private int calls;
  private long silentSinceMillis;
  private Optional<Held> held = Optional.empty();
  private boolean planned;
  private boolean missed;
  private long pulsedMillis;
  private long slowTimeoutMillis;

  /** What a metered caller wants to receive; empty if the caller is not metered. */
  private volatile Optional<Listening> listening;

  /** A long poll: a call that is held open until there are frames to return. */
  record Held(HubExchange reply, int room, long pulseMillis, long untilMillis) {}

  /** Receives the frames of one call. */
  interface Taker {
    /** Delivers a frame. Returns false if there is no capacity for it or for later frames. */
    boolean take(HttpFrame frame);
  }

  Caller(
      Bytes id,
      Opening opening,
      Author author,
      Rank rank,
      Optional<Listening> listening,
      long nowMillis) {
    this.id = id;
    this.opening = opening;
    this.author = author;
    this.rank = rank;
    this.listening = listening;
    this.silentSinceMillis = nowMillis;
  }

  boolean isMember() {
    return rank == Rank.MEMBER;
  }

  boolean isMetered() {
    return listening.isPresent();
  }

  /** Whether the caller is subscribed to this channel. */
  boolean hears(Channel channel) {
    return hears(listening, channel);
  }

  private static boolean hears(Optional<Listening> listening, Channel channel) {
    return listening
        .map(
            wish ->
                switch (wish) {
                  case FEED -> channel == Channel.FEED;
                  case TAILS -> channel == Channel.FEED || channel == Channel.TAIL;
                  case ALL -> true;
                })
        .orElse(channel != Channel.FEED);
  }

  /**
   * Changes what a metered caller receives, and drops frames that it no longer wants.
   *
   * @return the channels that it did not receive before
   */
  synchronized Set<Channel> listens(Listening wish) {
    Optional<Listening> before = listening;
    if (before.isEmpty() || before.get() == wish) {
      return Set.of();
    }
    listening = Optional.of(wish);
    outbound.keepOnly(this::hears);
    return Arrays.stream(Channel.values())
        .filter(channel -> hears(channel) && !hears(before, channel))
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
  synchronized void measured(long roundTripMillis) {
    if (isMetered() && roundTripMillis >= LineSpeed.LATE_MILLIS) {
      slowTimeoutMillis = LineSpeed.slowTimeoutMillis(roundTripMillis);
    }
  }

  /** Counts a new call; returns false if there are too many. */
  synchronized boolean begins() {
    return ++calls <= CALLS_MAX;
  }

  synchronized void ends(long nowMillis) {
    calls--;
    silentSinceMillis = nowMillis;
  }

  /**
   * Whether the caller has just exceeded the idle timeout. Returns true only once per idle period.
   */
  synchronized boolean isMissed(long silentMillisMax, long nowMillis) {
    boolean before = missed;
    missed = silentMillis(nowMillis) > silentMillisMax + slowTimeoutMillis;
    return missed && !before;
  }

  /** Returns how long the caller has had no call in progress. */
  synchronized long silentMillis(long nowMillis) {
    return calls > 0 || held.isPresent() ? 0 : nowMillis - silentSinceMillis;
  }

  /**
   * Accepts a frame unless it was accepted before.
   *
   * @return false to ignore the rest of the call: an earlier frame is missing, or {@code taker} has
   *     no room
   */
  boolean take(long number, HttpFrame frame, Taker taker) {
    synchronized (intake) {
      if (number <= taken) {
        return true;
      }
      if (number > taken + 1 || !taker.take(frame)) {
        return false;
      }
      taken = number;
      return true;
    }
  }

  /** Returns the number of the last accepted frame. */
  long taken() {
    return taken;
  }

  /**
   * Keeps a call open until there are frames for it. Its arrival means that the caller no longer
   * relies on the previous one, so unconfirmed frames will be sent again.
   *
   * @return the previous call, which has to be ended without frames
   */
  synchronized Optional<Held> hold(HubExchange reply, Call call, long nowMillis, long untilMillis) {
    Optional<Held> before = held;
    // Subtract a second, because the hub checks only once a second.
    long pulseMillis =
        call.pulseSeconds() > 0 ? (call.pulseSeconds() - 1) * 1_000L : Long.MAX_VALUE;
    held = Optional.of(new Held(reply, call.room(), pulseMillis, untilMillis));
    pulsedMillis = nowMillis;
    outbound.rewind();
    return before;
  }

  /** Returns the waiting call if it is time to answer it, and removes it. */
  synchronized Optional<Held> release(long nowMillis) {
    planned = false;
    Optional<Held> due = held.filter(call -> outbound.hasMore() || nowMillis >= call.untilMillis());
    if (due.isPresent()) {
      held = Optional.empty();
      silentSinceMillis = nowMillis;
    }
    return due;
  }

  /**
   * Whether to schedule an answer: a call waits, there are frames for it, and no answer is
   * scheduled.
   */
  synchronized boolean wakes() {
    boolean due = held.isPresent() && !planned && outbound.hasMore();
    planned |= due;
    return due;
  }

  /** Returns the pending long poll if a keep-alive is due on it. */
  synchronized Optional<Held> pulse(long nowMillis) {
    Optional<Held> due = held.filter(call -> nowMillis - pulsedMillis >= call.pulseMillis());
    pulsedMillis = due.isPresent() ? nowMillis : pulsedMillis;
    return due;
  }

  /** Removes and returns the pending long poll, whether or not it is due. */
  synchronized Optional<Held> leave() {
    Optional<Held> last = held;
    held = Optional.empty();
    return last;
  }

  Batch next(int room) {
    return outbound.next(Math.min(Math.max(room, 0), CallSizer.BYTES_MAX));
  }
}
