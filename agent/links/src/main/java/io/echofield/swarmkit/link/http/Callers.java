package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.http.Caller.Held;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.wire.EnrolWire;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The nodes that are connected to a hub. Any thread; never blocks. */
final class Callers {
  static final int MEMBERS_MAX = 256;
  static final int GUESTS_MAX = 16;

  /**
   * Size of all frames that wait for callers. A single caller may have {@link
   * OutboundFrames#BYTES_MAX}.
   */
  static final int BYTES_MAX = 16 * 1024 * 1024;

  /** A guest only receives one short answer. */
  private static final int GUEST_BYTES_MAX = 65_536;

  /** A caller without a call for this long is removed. */
  static final long SILENT_MILLIS_MAX = 60_000;

  /** Longest pause between two calls of a caller that is still connected. */
  private static final long LISTENS_MILLIS = 1_000;

  /** A member that is silent for this long ended without a shutdown notice, or lost its network. */
  static final long MISSED_MILLIS = 10_000;

  /**
   * The same for a metered member. It may notice only at the end of a waiting call that its line is
   * dead, and some mobile networks need many seconds to wake up.
   */
  static final long METERED_MISSED_MILLIS = 60_000;

  /** Keeps the connection of a metered member, because a new one costs bytes. */
  static final long METERED_SILENT_MILLIS_MAX = 600_000;

  /** Collects what the node sends in quick succession into one answer. */
  private static final long GATHER_MILLIS = 5;

  private final HubAuthenticator authenticator;
  private final Consumer<Caller> missed;
  private final Map<Bytes, Caller> all = new ConcurrentHashMap<>();
  private final ScheduledExecutorService clock = Daemons.timer("http-callers");

  // set before the first caller
  private volatile BiConsumer<Caller, Held> answer = (caller, held) -> {};
  private volatile Consumer<Held> pulse = held -> {};

  /** {@code missed}: receives members that became silent. */
  Callers(HubAuthenticator authenticator, Consumer<Caller> missed) {
    this.authenticator = authenticator;
    this.missed = missed;
  }

  /**
   * Sets what happens to waiting calls; both return immediately.
   *
   * @param answering answers a call
   * @param pulsing shows on its connection that the call still waits
   */
  void serveBy(BiConsumer<Caller, Held> answering, Consumer<Held> pulsing) {
    answer = answering;
    pulse = pulsing;
  }

  Optional<Caller> find(Bytes session) {
    return Optional.ofNullable(all.get(session));
  }

  /** Adds a caller and removes its previous connection. Returns false if there are too many. */
  synchronized boolean add(Caller caller) {
    all.values().stream().filter(each -> each.isReplacedBy(caller)).forEach(this::remove);
    long ofRank = all.values().stream().filter(each -> each.rank == caller.rank).count();
    if (ofRank >= (caller.isMember() ? MEMBERS_MAX : GUESTS_MAX)) {
      return false;
    }
    all.put(caller.id, caller);
    return true;
  }

  void remove(Caller caller) {
    all.remove(caller.id);
    caller.leave().ifPresent(held -> answer.accept(caller, held));
  }

  /**
   * Forwards a frame to the other callers.
   *
   * @param author wrote the frame and does not receive it
   * @param cell only its members receive a frame of the sync channel
   * @return false if no interested caller has room
   */
  boolean tell(HttpFrame frame, Author author, String cell) {
    boolean sync = frame.channel() == Channel.SYNC;
    boolean enrolment = sync && EnrolWire.isEnrolment(frame.payload());
    int share = share();
    boolean anybody = false;
    boolean taken = false;
    for (Caller each : all.values()) {
      boolean hears =
          !each.author.equals(author)
              && (each.isMember()
                  ? (enrolment || each.hears(frame.channel()))
                      && (!sync || each.opening.cell().equals(cell))
                  : enrolment);
      if (hears) {
        anybody = true;
        if (each.outbound.offer(frame, each.isMember() ? share : GUEST_BYTES_MAX)) {
          taken = true;
          wake(each);
        }
      }
    }
    return taken || !anybody;
  }

  /**
   * Gives a packet of a transfer to the member of this name. Packets leave half of its room to the
   * ledger.
   *
   * @return false if it is not connected or has no room
   */
  boolean pass(NodeId from, NodeId to, Bytes packet) {
    long now = LinkThread.monoMillis();
    // The connection of a killed process stays for a minute.
    Optional<Caller> caller =
        all.values().stream()
            .filter(each -> each.isMember() && each.opening.node().equals(to))
            .max(
                Comparator.comparingLong((Caller each) -> each.opening.process())
                    .thenComparingLong(each -> -each.silentMillis(now)));
    HttpFrame frame = new HttpFrame(Channel.FEED, 0, false, Optional.of(from), packet);
    int room = Math.max(share() / 2, frame.size());
    boolean taken = caller.isPresent() && caller.get().outbound.offer(frame, room);
    caller.ifPresent(this::wake);
    return taken;
  }

  /** Returns how many bytes may wait for one member. */
  private int share() {
    return Math.min(OutboundFrames.BYTES_MAX, BYTES_MAX / Math.max(1, all.size()));
  }

  /** Answers the waiting call of this caller soon, if there is one and there are frames for it. */
  void wake(Caller caller) {
    if (caller.wakes()) {
      var unused = clock.schedule(() -> answerIfDue(caller), GATHER_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void answerIfDue(Caller caller) {
    caller.release(LinkThread.monoMillis()).ifPresent(held -> answer.accept(caller, held));
  }

  /**
   * Answers calls that have waited long enough, and removes callers that are gone or no longer
   * allowed.
   */
  void look(long nowMillis) {
    for (Caller each : all.values()) {
      boolean metered = each.isMetered();
      if (each.isMember()
          && each.isMissed(metered ? METERED_MISSED_MILLIS : MISSED_MILLIS, nowMillis)) {
        missed.accept(each);
      }
      boolean gone =
          each.silentMillis(nowMillis) > (metered ? METERED_SILENT_MILLIS_MAX : SILENT_MILLIS_MAX);
      if (gone || !authenticator.mayStay(each.opening.publicKey(), each.rank)) {
        remove(each);
      } else {
        answerIfDue(each);
        each.pulse(nowMillis).ifPresent(pulse);
      }
    }
  }

  /** Whether a member is connected and not silent. */
  boolean anyMember() {
    long now = LinkThread.monoMillis();
    return all.values().stream()
        .anyMatch(each -> each.isMember() && each.silentMillis(now) <= MISSED_MILLIS);
  }

  /** Whether a connected caller has not yet received everything. */
  boolean anybodyWaits() {
    long now = LinkThread.monoMillis();
    return all.values().stream()
        .anyMatch(each -> each.silentMillis(now) < LISTENS_MILLIS && !each.outbound.isEmpty());
  }

  void close() {
    all.clear();
    clock.shutdownNow();
  }
}
