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

/** The nodes that are connected to a hub. Thread-safe; never blocks. */
final class Callers {
  static final int MEMBERS_MAX = 256;
  static final int GUESTS_MAX = 16;

  /**
   * Maximum total size of the frames queued for all callers. A single caller may have {@link
   * OutboundFrames#BYTES_MAX}.
   */
  static final int BYTES_MAX = 16 * 1024 * 1024;

  /** Maximum number of bytes queued for a guest, which receives only one short response. */
  private static final int GUEST_BYTES_MAX = 65_536;

  /** Idle time after which a caller is removed. */
  static final long SILENT_MILLIS_MAX = 60_000;

  /** Longest pause between two calls of a caller that is still connected. */
  private static final long LISTENS_MILLIS = 1_000;

  /** Idle time after which a member is assumed to have crashed or lost its network. */
  static final long MISSED_MILLIS = 10_000;

  /**
   * Idle time after which a metered member is assumed to be gone. It may notice a dead connection
   * only when its long poll ends, and some cellular networks take many seconds to wake up.
   */
  static final long METERED_MISSED_MILLIS = 60_000;

  /**
   * Idle time after which a metered caller is removed. It is long, because reconnecting costs
   * traffic.
   */
  static final long METERED_SILENT_MILLIS_MAX = 600_000;

  /** Delay during which frames sent in quick succession are batched into one response. */
  private static final long GATHER_MILLIS = 5;

  private final HubAuthenticator authenticator;
  private final Consumer<Caller> missed;
  private final Map<Bytes, Caller> all = new ConcurrentHashMap<>();
  private final ScheduledExecutorService clock = Daemons.timer("http-callers");

  // Set before the first caller connects.
  private volatile BiConsumer<Caller, Held> answer = (caller, held) -> {};
  private volatile Consumer<Held> pulse = held -> {};

  /** Creates the registry; {@code missed} is notified of members that time out. */
  Callers(HubAuthenticator authenticator, Consumer<Caller> missed) {
    this.authenticator = authenticator;
    this.missed = missed;
  }

  /**
   * Sets the handlers for long polls. Neither may block.
   *
   * @param answering completes a long poll
   * @param pulsing sends a keep-alive on a long poll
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
   * @param author the frame's sender, to which it is not echoed
   * @param cell the cell whose members receive the frame, if it is on the sync channel
   * @return false if no interested caller has queue space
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
   * Queues a transfer packet for the named member. Packets use at most half of its queue, leaving
   * the rest for the ledger.
   *
   * @return false if the member is not connected or its queue is full
   */
  boolean pass(NodeId from, NodeId to, Bytes packet) {
    long now = LinkThread.monoMillis();
    // Pick the newest process, because the connection of a killed one lingers for a minute.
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
