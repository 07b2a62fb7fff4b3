package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.core.sync.frames.TailRing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which peers' retained tails a link subscribes to.
 *
 * <p>Normally it receives none, because reachable peers send exactly the missing entries. If none
 * does, the node reads the tail of each node whose HEAD lists them, the small segments with the
 * newest entries first. {@link ListeningSender} decides for metered links. Not thread-safe; times
 * are monotonic milliseconds.
 */
final class TailFetcher implements MessageSender {
  /** Maximum number of nodes tracked per link. Further ones are ignored. */
  private static final int WRITERS_MAX = 4_096;

  /**
   * Delay before reading a tail while no peer is known to be reachable: enough for one request and
   * its answer.
   */
  private static final long NO_PEER_DELAY_MILLIS = 1_000;

  /**
   * Delay before reading a tail while peers are reachable: enough for two requests and their
   * answers.
   */
  private static final long ANSWER_MILLIS = 5_000;

  /** Time allowed for one small tail segment to arrive. */
  private static final long STEP_MILLIS = 500;

  /**
   * Extra delay for the tail of a node that only forwarded the missing entries, so that their
   * author's tail is read first.
   */
  private static final long FORWARDER_MILLIS = 4 * STEP_MILLIS;

  /**
   * Number of missing entries at which the entire tail is read immediately, which saves peers from
   * answering.
   */
  private static final long FULL_READ_ENTRIES_MIN = 512;

  /** Time allowed for a complete tail to arrive when no HEAD lists its entries. */
  private static final long FULL_READ_MILLIS = 15_000;

  /** Maximum number of tails read concurrently although no HEAD lists missing entries in them. */
  private static final int UNLISTED_TAILS_MAX = TailFilter.FILTERS_MAX - 1;

  /** Silence timeout, in beacon intervals, for a node that does not announce its own interval. */
  private static final int SILENT_INTERVALS = 4;

  // Special step values. All other steps are indexes into TailRing.SMALL_SLOTS.
  private static final int UNREAD = -1;
  private static final int ALL_SLOTS = TailRing.SMALL_SLOTS.size();

  /** The progress of reading one node's tail. */
  private static final class Tail {
    final TailWriter writer;
    int step = UNREAD;
    long stepMono;
    // When the node's last beacon or HEAD arrived.
    long lastSeenMono;
    long silenceTimeoutMillis;
    // The number of listed entries that are missing, when the wait for them started, and the node's
    // author ID.
    long missingCount;
    long missingMono;
    Optional<Author> author = Optional.empty();

    Tail(TailWriter writer) {
      this.writer = writer;
    }

    /** Returns how many of the missing entries were written by this tail's owner. */
    long missingAuthoredCount() {
      return writer.missingEntries(log -> author.filter(log.author()::equals).isPresent());
    }
  }

  private final LinkSession link;
  // State that survives a reconnect.
  private final SortedMap<NodeId, Tail> tailByNode = new TreeMap<>();
  // State of the current connection.
  private List<TailFilter> filters = List.of();
  private int wildcardStep = UNREAD;
  private long dueMono = NEVER;

  TailFetcher(LinkSession link) {
    this.link = link;
  }

  private boolean isEnabled() {
    boolean onDemand =
        !link.limits.metered() || (link.onFreeSlowLine() && link.listening.hasNoFeed());
    return link.limits.retained() && onDemand && !link.isFeed();
  }

  @Override
  public void linkUp(long nowMono) {
    stop();
    for (Tail tail : tailByNode.values()) {
      tail.lastSeenMono = nowMono;
      tail.missingMono = nowMono;
    }
    resume(nowMono);
  }

  /** Reads no tails until {@link #resume}: the link is down, or their entries cannot be stored. */
  void stop() {
    tailByNode.values().forEach(tail -> tail.step = UNREAD);
    wildcardStep = UNREAD;
    filters = List.of();
    dueMono = NEVER;
    if (isEnabled() || link.onFreeSlowLine()) {
      link.context.host().readTails(link.name, filters);
    }
  }

  void resume(long nowMono) {
    dueMono = isEnabled() && !tailByNode.isEmpty() ? nowMono : NEVER;
  }

  /**
   * Schedules a check after an entry was merged from any link, since no more entries may be
   * missing.
   */
  void onMerged(long nowMono) {
    dueMono = filters.isEmpty() ? dueMono : Math.min(dueMono, nowMono);
  }

  void onBeacon(NodeId name, Message.Beacon beacon, long nowMono) {
    trackWriter(name, nowMono)
        .ifPresent(tail -> {
          boolean liveOnly = beacon.liveOnly() || link.context.settings().liveOnly();
          tail.writer.onBeacon(
              beacon,
              (liveOnly ? link.liveReconciler : link.headsReconciler).hasEqualDigest(beacon));
          tail.silenceTimeoutMillis =
              HealthBoard.silenceTimeoutMillis(beacon.linkUsage().nextBeaconSeconds() * 1_000L);
          schedule(tail);
        });
  }

  void onHead(NodeId name, Author sender, Message.Heads heads, boolean live, long nowMono) {
    if (link.context.settings().liveOnly()) {
      return; // A live-only node never holds all entries of a log.
    }
    trackWriter(name, nowMono)
        .ifPresent(tail -> {
          updateMissingCount(tail, nowMono);
          tail.writer.onHead(heads, live);
          updateMissingCount(tail, nowMono);
          tail.author = Optional.of(sender);
          if (!live && tail.missingAuthoredCount() >= FULL_READ_ENTRIES_MIN && !link.onSlowLine()) {
            readAllSlots(tail, nowMono);
          }
          schedule(tail);
        });
  }

  /** Reads this node's own retained tail immediately if necessary, before overwriting it. */
  void onOwnHead(NodeId self, Message.Heads heads, long nowMono) {
    trackWriter(self, nowMono)
        .ifPresent(tail -> {
          tail.writer.onHead(heads, false);
          tail.writer.markRead();
          if (tail.writer.listsMissingEntries() && !link.context.settings().liveOnly()) {
            readAllSlots(tail, nowMono);
          }
        });
  }

  private Optional<Tail> trackWriter(NodeId name, long nowMono) {
    if (!isEnabled() || (tailByNode.size() >= WRITERS_MAX && !tailByNode.containsKey(name))) {
      return Optional.empty();
    }
    Tail tail =
        tailByNode.computeIfAbsent(name, any -> new Tail(new TailWriter(link.context.ledger())));
    tail.lastSeenMono = nowMono;
    return Optional.of(tail);
  }

  private void readAllSlots(Tail tail, long nowMono) {
    if (tail.step != ALL_SLOTS) {
      tail.step = ALL_SLOTS;
      tail.stepMono = nowMono;
      dueMono = Math.min(dueMono, nowMono);
    }
  }

  /** Counts the missing entries; the wait for peers begins again when some have arrived. */
  private static void updateMissingCount(Tail tail, long nowMono) {
    long missingCount =
        tail.writer.listsMissingEntries() ? tail.writer.missingEntries(log -> true) : 0;
    tail.missingMono =
        tail.missingCount == 0 || missingCount < tail.missingCount ? nowMono : tail.missingMono;
    tail.missingCount = missingCount;
  }

  private void schedule(Tail tail) {
    dueMono = Math.min(dueMono, nextMono(tail));
  }

  /** Returns when to read more of a tail, or to stop reading it. */
  private long nextMono(Tail tail) {
    boolean alone = link.groupSize() == 0;
    if (tail.step == ALL_SLOTS) {
      // Stay subscribed while entries are missing, because resubscribing would download the whole
      // tail again.
      return tail.missingCount > 0 ? NEVER : tail.stepMono + FULL_READ_MILLIS;
    } else if (tail.step != UNREAD) {
      return tail.stepMono + STEP_MILLIS + link.lagMillis();
    } else if (tail.missingCount > 0) {
      long answerMillis = alone ? NO_PEER_DELAY_MILLIS : ANSWER_MILLIS + 2 * link.lagMillis();
      return tail.missingMono
          + answerMillis
          + (tail.missingAuthoredCount() > 0 ? 0 : FORWARDER_MILLIS);
    } else if (!tail.writer.mayHaveUnlistedEntries() || link.onSlowLine()) {
      return NEVER;
    } else if (tail.writer.hasLeft()) {
      return tail.lastSeenMono + NO_PEER_DELAY_MILLIS;
    }
    // If the writer is reachable, reconciliation delivers all of its entries.
    long interval = link.context.settings().beaconMillis();
    long silence = Math.max(SILENT_INTERVALS * interval, tail.silenceTimeoutMillis);
    return tail.lastSeenMono + (alone ? interval + NO_PEER_DELAY_MILLIS : silence);
  }

  @Override
  public long dueMono() {
    return dueMono;
  }

  @Override
  public void sendDue(long nowMono) {
    dueMono = NEVER;
    tailByNode.values().forEach(tail -> finishIfDone(tail, nowMono));
    long unlisted =
        tailByNode.values().stream()
            .filter(t -> t.step == ALL_SLOTS && t.missingCount == 0)
            .count();
    for (Tail tail : tailByNode.values()) {
      if (nextMono(tail) <= nowMono) {
        if (tail.missingCount == 0 && unlisted++ >= UNLISTED_TAILS_MAX) {
          continue; // Retry when one of the current reads ends, which is already scheduled.
        }
        tail.step = tail.missingCount > 0 ? tail.step + 1 : ALL_SLOTS;
        tail.stepMono = nowMono;
      }
      schedule(tail);
    }
    List<TailFilter> wanted = desiredFilters();
    if (wildcardStep == ALL_SLOTS && !link.isSmallGroup()) {
      wanted = mostUsefulFilters();
      // Check again later, because the group may become small.
      dueMono = Math.min(dueMono, nowMono + FULL_READ_MILLIS);
    }
    if (!wanted.equals(filters)) {
      filters = wanted;
      link.context.host().readTails(link.name, filters);
    }
  }

  /** Stops reading a tail once it can supply no more missing entries. */
  private static void finishIfDone(Tail tail, long nowMono) {
    updateMissingCount(tail, nowMono);
    if (tail.missingCount > 0) {
      return;
    }
    if (tail.step == ALL_SLOTS && nowMono >= tail.stepMono + FULL_READ_MILLIS) {
      tail.writer.markRead();
    }
    tail.step = tail.step == ALL_SLOTS && tail.writer.mayHaveUnlistedEntries() ? ALL_SLOTS : UNREAD;
  }

  /**
   * Returns one filter per tail being read, or a single wildcard filter if there are too many. The
   * wildcard then stays until all are finished.
   */
  private List<TailFilter> desiredFilters() {
    List<TailFilter> named = new ArrayList<>();
    int furthest = UNREAD;
    for (Map.Entry<NodeId, Tail> tail : tailByNode.entrySet()) {
      int step = tail.getValue().step;
      if (step != UNREAD) {
        named.add(filter(Optional.of(tail.getKey()), step));
        furthest = Math.max(furthest, step);
      }
    }
    boolean useWildcard = named.size() > (wildcardStep == UNREAD ? TailFilter.FILTERS_MAX : 0);
    wildcardStep = useWildcard ? Math.max(wildcardStep, furthest) : UNREAD;
    return useWildcard ? List.of(filter(Optional.empty(), wildcardStep)) : List.copyOf(named);
  }

  /**
   * Returns filters for the few most useful tails. Reading all tails of a large group would bring
   * mostly old entries and delay live messages. Peers send whatever is not in its author's tail.
   */
  private List<TailFilter> mostUsefulFilters() {
    Comparator<NodeId> order =
        // Tails without listed entries come first, since reading them ends after a timeout.
        Comparator.comparing((NodeId name) -> tailByNode.get(name).missingCount > 0)
            .thenComparing(name -> !filters.contains(filter(Optional.of(name), ALL_SLOTS)))
            .thenComparingLong(name -> -tailByNode.get(name).missingAuthoredCount());
    return tailByNode.entrySet().stream()
        .filter(tail -> tail.getValue().step == ALL_SLOTS)
        .filter(
            tail -> tail.getValue().missingCount == 0 || tail.getValue().missingAuthoredCount() > 0)
        .map(Map.Entry::getKey)
        .sorted(order)
        .limit(TailFilter.FILTERS_MAX)
        .sorted()
        .map(name -> filter(Optional.of(name), ALL_SLOTS))
        .toList();
  }

  private static TailFilter filter(Optional<NodeId> writer, int step) {
    return new TailFilter(
        writer,
        step == ALL_SLOTS ? OptionalInt.empty() : OptionalInt.of(TailRing.SMALL_SLOTS.get(step)));
  }
}
