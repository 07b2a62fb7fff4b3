package io.echofield.swarmkit.link;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.time.ClockStep;
import io.echofield.swarmkit.link.LinkStatus.State;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** Collects the state and counters of one link for its {@link Link#status}. Thread-safe. */
public final class LinkStatusRecorder {
  // Set at construction.
  private final LinkName name;
  private final String kind;

  // counters since the link was created
  private final LongAdder sentFrames = new LongAdder();
  private final LongAdder sentBytes = new LongAdder();
  private final HourlySum sentBytesLastHour = new HourlySum();
  private final LongAdder receivedFrames = new LongAdder();
  private final LongAdder receivedBytes = new LongAdder();
  private final LongAdder refusedFrames = new LongAdder();
  private final Traffic traffic = new Traffic();
  private final LineSpeed speed = new LineSpeed();

  @GuardedBy("this")
  private String address;

  @GuardedBy("this")
  private State state = State.CONNECTING;

  @GuardedBy("this")
  private String reason = "not connected yet";

  @GuardedBy("this")
  private String advice = "";

  @GuardedBy("this")
  private long attemptsAtStateChange;

  @GuardedBy("this")
  private boolean reachedOverSlowLine;

  @GuardedBy("this")
  private boolean discovered;

  @GuardedBy("this")
  private Optional<String> denial = Optional.empty();

  /** Wall-clock time at which the current state was entered. */
  @GuardedBy("this")
  private long sinceWallMillis = System.currentTimeMillis();

  @GuardedBy("this")
  private long sinceNanos = System.nanoTime();

  /**
   * Starts in {@link State#CONNECTING}.
   *
   * @param kind the type of link, such as "mqtt"
   * @param address the other side, without secrets
   */
  public LinkStatusRecorder(LinkName name, String kind, String address) {
    this.name = name;
    this.kind = kind;
    this.address = address;
  }

  LinkName name() {
    return name;
  }

  /**
   * Sets the state with a reason and a next step for operators; both may be empty. The timestamp is
   * updated only if the state changes.
   */
  public synchronized void setState(State newState, String newReason, String newAdvice) {
    reachedOverSlowLine = state != State.UP && speed.slowRoundTrip().isPresent();
    if (state != newState) {
      sinceWallMillis = System.currentTimeMillis();
      sinceNanos = System.nanoTime();
    }
    state = newState;

    attemptsAtStateChange = speed.attempts();
    reason = newReason;
    advice = newAdvice;
    denial = Optional.empty();
  }

  /**
   * Enters {@link State#DOWN}.
   *
   * @return whether the state or the reason changed, in which case the link should log it
   */
  public synchronized boolean markDown(String newReason, String newAdvice) {
    boolean changed = state != State.DOWN || !reason.equals(newReason);
    setState(State.DOWN, newReason, newAdvice);
    return changed;
  }

  /** Like {@link #markDown(String, String)}. For {@code denied}, see {@link Link#denial}. */
  public synchronized boolean markDown(
      String newReason, String newAdvice, Optional<String> denied) {
    boolean changed = markDown(newReason, newAdvice);
    denial = denied;
    return changed;
  }

  public synchronized Optional<String> denial() {
    return denial;
  }

  /** Enters {@link State#DOWN} after {@link Link#stop}. */
  public void markStopped() {
    setState(State.DOWN, "stopped", "");
  }

  /** Replaces the address of the other side, without secrets. */
  public synchronized void setAddress(String newAddress) {
    address = newAddress;
  }

  /** Marks the link as discovered rather than configured. */
  public synchronized void markDiscovered() {
    discovered = true;
  }

  public synchronized State state() {
    return state;
  }

  /** Counts one sent payload. */
  public void recordSent(long bytes) {
    sentFrames.increment();
    sentBytes.add(bytes);
    sentBytesLastHour.add(bytes, LinkThread.monoMillis());
  }

  /** Returns the {@link Airtime} of a radio link. */
  public Airtime airtime(int bitsPerSecond, int budgetBytesPerSecond) {
    return new Airtime(
        bitsPerSecond,
        budgetBytesPerSecond,
        sentBytesLastHour.sum(LinkThread.monoMillis()),
        sentBytes.sum());
  }

  /** Returns the counter of the link's bytes on the wire. */
  public Traffic traffic() {
    return traffic;
  }

  /** Returns the link's speed measurements. */
  public LineSpeed speed() {
    return speed;
  }

  /** Counts one received payload. */
  public void recordReceived(long bytes) {
    receivedFrames.increment();
    receivedBytes.add(bytes);
  }

  /** Counts payloads that were refused in either direction. */
  public void recordRefused(int frames) {
    refusedFrames.add(frames);
  }

  public synchronized LinkStatus status() {
    Optional<RoundTrip> roundTrip = speed.roundTrip();
    // A login takes a minute on a slow connection. Showing the previous attempt's timeout meanwhile
    // would mislead, unless that attempt also reached the server.
    boolean loggingIn =
        state == State.DOWN
            && !reachedOverSlowLine
            && speed.attempts() > attemptsAtStateChange
            && roundTrip.filter(RoundTrip::slow).isPresent();
    return new LinkStatus(
        name,
        kind,
        address,
        loggingIn ? State.CONNECTING : state,
        loggingIn ? "logging in over a slow line" : reason,
        loggingIn ? "" : advice,
        stateSinceMillis(),
        sentFrames.sum(),
        sentBytes.sum(),
        receivedFrames.sum(),
        receivedBytes.sum(),
        refusedFrames.sum(),
        discovered,
        traffic.bytes(),
        roundTrip);
  }

  /**
   * Returns when the current state was entered. If the wall clock was set since then, counts back
   * from the current time.
   */
  @GuardedBy("this")
  private long stateSinceMillis() {
    long ageMillis = (System.nanoTime() - sinceNanos) / 1_000_000L;
    long counted = System.currentTimeMillis() - ageMillis;
    return Math.abs(counted - sinceWallMillis) < ClockStep.STEP_MILLIS_MIN
        ? sinceWallMillis
        : counted / 1_000 * 1_000;
  }
}
