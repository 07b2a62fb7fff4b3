package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.http.Caller.LongPoll;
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

  /** Maximum gap between requests for a client to be considered connected. */
  private static final long CALL_GAP_MILLIS_MAX = 1_000;

  /** Idle time after which a member is assumed to have crashed or lost its network. */
  static final long TIMEOUT_MILLIS = 10_000;

  /**
   * Idle time after which a metered member is assumed to be gone. It may notice a dead connection
   * only when its long poll ends, and some cellular networks take many seconds to wake up.
   */
  static final long METERED_TIMEOUT_MILLIS = 60_000;

  /**
   * Idle time after which a metered caller is removed. It is long, because reconnecting costs
   * traffic.
   */
  static final long METERED_SILENT_MILLIS_MAX = 600_000;

  /** Delay during which frames sent in quick succession are batched into one response. */
  private static final long BATCH_DELAY_MILLIS = 5;

  private final HubAuthenticator authenticator;
  private final Consumer<Caller> timeoutListener;
  private final Map<Bytes, Caller> callerBySession = new ConcurrentHashMap<>();
  private final ScheduledExecutorService scheduler = Daemons.timer("http-callers");

  // Set before the first caller connects.
  private volatile BiConsumer<Caller, LongPoll> responder = (caller, held) -> {};
  private volatile Consumer<LongPoll> keepAliveSender = held -> {};

  /**
   * Creates the registry; {@code timeoutListener} is notified of members that time out, and of
   * those that call again afterwards.
   */
  Callers(HubAuthenticator authenticator, Consumer<Caller> timeoutListener) {
    this.authenticator = authenticator;
    this.timeoutListener = timeoutListener;
  }

  /**
   * Sets the handlers for long polls. Neither may block.
   *
   * @param newResponder completes a long poll
   * @param newKeepAliveSender sends a keep-alive on a long poll
   */
  void setHandlers(
      BiConsumer<Caller, LongPoll> newResponder, Consumer<LongPoll> newKeepAliveSender) {
    responder = newResponder;
    keepAliveSender = newKeepAliveSender;
  }

  Optional<Caller> find(Bytes session) {
    return Optional.ofNullable(callerBySession.get(session));
  }

  /** Adds a caller and removes its previous connection. Returns false if there are too many. */
  synchronized boolean add(Caller caller) {
    callerBySession.values().stream()
        .filter(each -> each.isReplacedBy(caller))
        .forEach(this::remove);
    long ofRank =
        callerBySession.values().stream().filter(each -> each.rank == caller.rank).count();
    if (ofRank >= (caller.isMember() ? MEMBERS_MAX : GUESTS_MAX)) {
      return false;
    }
    callerBySession.put(caller.id, caller);
    return true;
  }

  void remove(Caller caller) {
    callerBySession.remove(caller.id);
    caller.removeLongPoll().ifPresent(held -> responder.accept(caller, held));
  }

  /**
   * Forwards a frame to the other callers.
   *
   * @param author the frame's sender, to which it is not echoed
   * @param cell the cell whose members receive the frame, if it is on the sync channel
   * @return false if no interested caller has queue space
   */
  boolean broadcast(HttpFrame frame, Author author, String cell) {
    boolean sync = frame.channel() == Channel.SYNC;
    boolean enrolment = sync && EnrolWire.isEnrolment(frame.payload());
    int share = bytesPerMember();
    boolean hasSubscriber = false;
    boolean taken = false;
    for (Caller each : callerBySession.values()) {
      boolean subscribed =
          !each.author.equals(author)
              && (each.isMember()
                  ? (enrolment || each.isSubscribedTo(frame.channel()))
                      && (!sync || each.opening.cell().equals(cell))
                  : enrolment);
      if (subscribed) {
        hasSubscriber = true;
        if (each.outbound.offer(frame, each.isMember() ? share : GUEST_BYTES_MAX)) {
          taken = true;
          wake(each);
        }
      }
    }
    return taken || !hasSubscriber;
  }

  /**
   * Queues a transfer packet for the named member. Packets use at most half of its queue, leaving
   * the rest for the ledger.
   *
   * @return false if the member is not connected or its queue is full
   */
  boolean sendPacket(NodeId from, NodeId to, Bytes packet) {
    long now = LinkThread.monoMillis();
    // Pick the newest process, because the connection of a killed one lingers for a minute.
    Optional<Caller> caller =
        callerBySession.values().stream()
            .filter(each -> each.isMember() && each.opening.node().equals(to))
            .max(
                Comparator.comparingLong((Caller each) -> each.opening.process())
                    .thenComparingLong(each -> -each.silentMillis(now)));
    HttpFrame frame = new HttpFrame(Channel.FEED, 0, false, Optional.of(from), packet);
    int room = Math.max(bytesPerMember() / 2, frame.size());
    boolean taken = caller.isPresent() && caller.get().outbound.offer(frame, room);
    caller.ifPresent(this::wake);
    return taken;
  }

  /** Returns the queue limit per member, in bytes. */
  private int bytesPerMember() {
    return Math.min(OutboundFrames.BYTES_MAX, BYTES_MAX / Math.max(1, callerBySession.size()));
  }

  /** Schedules a response to the caller's pending long poll if frames are queued. */
  void wake(Caller caller) {
    if (caller.tryScheduleResponse()) {
      var _ =
          scheduler.schedule(() -> answerIfDue(caller), BATCH_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void answerIfDue(Caller caller) {
    caller.releaseIfDue(LinkThread.monoMillis()).ifPresent(held -> responder.accept(caller, held));
  }

  /**
   * Answers calls that have waited long enough, and removes callers that are gone or no longer
   * allowed.
   */
  void checkTimeouts(long nowMillis) {
    for (Caller each : callerBySession.values()) {
      boolean metered = each.isMetered();
      if (each.isMember()
          && each.checkTimeout(metered ? METERED_TIMEOUT_MILLIS : TIMEOUT_MILLIS, nowMillis)) {
        timeoutListener.accept(each);
      }
      boolean gone =
          each.silentMillis(nowMillis) > (metered ? METERED_SILENT_MILLIS_MAX : SILENT_MILLIS_MAX);
      if (gone || !authenticator.mayStay(each.opening.publicKey(), each.rank)) {
        remove(each);
      } else {
        answerIfDue(each);
        each.pollKeepAlive(nowMillis).ifPresent(keepAliveSender);
      }
    }
  }

  /** Whether any connected member has been active recently. */
  boolean hasActiveMember() {
    long now = LinkThread.monoMillis();
    return callerBySession.values().stream()
        .anyMatch(each -> each.isMember() && each.silentMillis(now) <= TIMEOUT_MILLIS);
  }

  /** Whether a connected caller has not yet received everything. */
  boolean hasUndeliveredFrames() {
    long now = LinkThread.monoMillis();
    return callerBySession.values().stream()
        .anyMatch(each -> each.silentMillis(now) < CALL_GAP_MILLIS_MAX && !each.outbound.isEmpty());
  }

  void close() {
    callerBySession.clear();
    scheduler.shutdownNow();
  }
}
