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
 * Decides which tails of other nodes a link receives.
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
  private static final long ALONE_MILLIS = 1_000;

  /**
   * Delay before reading a tail while peers are reachable: enough for two requests and their
   * answers.
   */
  private static final long ANSWER_MILLIS = 5_000;

  /** Time for one small segment to arrive. */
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
  private static final long MANY_ENTRIES = 512;

  /** Time for a whole tail to arrive if no HEAD shows what to expect. */
  private static final long WHOLE_MILLIS = 15_000;

  /** Maximum number of tails read concurrently although no HEAD lists missing entries in them. */
  private static final int UNLISTED_MAX = TailFilter.FILTERS_MAX - 1;

  /** A node that does not say when its next beacon comes is expected within this many intervals. */
  private static final int SILENT_INTERVALS = 4;

  // A step is an index into TailRing.SMALL_SLOTS, or one of these.
  private static final int UNREAD = -1;
  private static final int WHOLE = TailRing.SMALL_SLOTS.size();

  /** The progress of reading one node's tail. */
  private static final class Tail {
    final TailWriter writer;
    int step = UNREAD;
    long stepMono;
    // When the node's last beacon or HEAD arrived.
    long heardMono;
    long patienceMillis;
    // The number of listed entries that are missing, when the wait for them started, and the node's
    // author ID.
    long missing;
    long missingMono;
    Optional<Author> author = Optional.empty();

    Tail(TailWriter writer) {
      this.writer = writer;
    }

    /** Returns how many of the missing entries its node wrote. */
    long authored() {
      return writer.missingEntries(log -> author.filter(log.author()::equals).isPresent());
    }
  }

  private final LinkSession link;
  // State that survives a reconnect.
  private final SortedMap<NodeId, Tail> tails = new TreeMap<>();
  // State of the current connection.
  private List<TailFilter> filters = List.of();
  private int stepOfAll = UNREAD;
  private long dueMono = NEVER;

  TailFetcher(LinkSession link) {
    this.link = link;
  }

  private boolean applies() {
    boolean onDemand = !link.limits.metered() || (link.onFreeSlowLine() && link.listening.unfed());
    return link.limits.retained() && onDemand && !link.isFeed();
  }

  @Override
  public void linkUp(long nowMono) {
    stop();
    for (Tail tail : tails.values()) {
      tail.heardMono = nowMono;
      tail.missingMono = nowMono;
    }
    resume(nowMono);
  }

  /** Reads no tails until {@link #resume}: the link is down, or their entries cannot be stored. */
  void stop() {
    tails.values().forEach(tail -> tail.step = UNREAD);
    stepOfAll = UNREAD;
    filters = List.of();
    dueMono = NEVER;
    if (applies() || link.onFreeSlowLine()) {
      link.context.host().readTails(link.name, filters);
    }
  }

  void resume(long nowMono) {
    dueMono = applies() && !tails.isEmpty() ? nowMono : NEVER;
  }

  /** Notes a new entry from any link, which may be the last missing one. */
  void merged(long nowMono) {
    dueMono = filters.isEmpty() ? dueMono : Math.min(dueMono, nowMono);
  }

  void beacon(NodeId name, Message.Beacon beacon, long nowMono) {
    heard(name, nowMono)
        .ifPresent(
            tail -> {
              boolean liveOnly = beacon.liveOnly() || link.context.settings().liveOnly();
              tail.writer.beacon(beacon, (liveOnly ? link.live : link.heads).equal(beacon));
              tail.patienceMillis =
                  HealthBoard.patienceMillis(beacon.manner().nextSeconds() * 1_000L);
              plan(tail);
            });
  }

  void head(NodeId name, Author sender, Message.Heads heads, boolean live, long nowMono) {
    if (link.context.settings().liveOnly()) {
      return; // A live-only node never holds all entries of a log.
    }
    heard(name, nowMono)
        .ifPresent(
            tail -> {
              count(tail, nowMono);
              tail.writer.head(heads, live);
              count(tail, nowMono);
              tail.author = Optional.of(sender);
              if (!live && tail.authored() >= MANY_ENTRIES && !link.onSlowLine()) {
                readWhole(tail, nowMono);
              }
              plan(tail);
            });
  }

  /** Reads the tail with this node's name immediately if necessary, before the node replaces it. */
  void ownHead(NodeId self, Message.Heads heads, long nowMono) {
    heard(self, nowMono)
        .ifPresent(
            tail -> {
              tail.writer.head(heads, false);
              tail.writer.read();
              if (tail.writer.showsMissing() && !link.context.settings().liveOnly()) {
                readWhole(tail, nowMono);
              }
            });
  }

  private Optional<Tail> heard(NodeId name, long nowMono) {
    if (!applies() || (tails.size() >= WRITERS_MAX && !tails.containsKey(name))) {
      return Optional.empty();
    }
    Tail tail = tails.computeIfAbsent(name, any -> new Tail(new TailWriter(link.context.ledger())));
    tail.heardMono = nowMono;
    return Optional.of(tail);
  }

  private void readWhole(Tail tail, long nowMono) {
    if (tail.step != WHOLE) {
      tail.step = WHOLE;
      tail.stepMono = nowMono;
      dueMono = Math.min(dueMono, nowMono);
    }
  }

  /** Counts the missing entries; the wait for peers begins again when some have arrived. */
  private static void count(Tail tail, long nowMono) {
    long missing = tail.writer.showsMissing() ? tail.writer.missingEntries(log -> true) : 0;
    tail.missingMono = tail.missing == 0 || missing < tail.missing ? nowMono : tail.missingMono;
    tail.missing = missing;
  }

  private void plan(Tail tail) {
    dueMono = Math.min(dueMono, nextMono(tail));
  }

  /** Returns when to read more of a tail, or to stop reading it. */
  private long nextMono(Tail tail) {
    boolean alone = link.groupSize() == 0;
    if (tail.step == WHOLE) {
      // While entries are missing the subscription stays: a new one would bring everything again.
      return tail.missing > 0 ? NEVER : tail.stepMono + WHOLE_MILLIS;
    } else if (tail.step != UNREAD) {
      return tail.stepMono + STEP_MILLIS + link.lagMillis();
    } else if (tail.missing > 0) {
      long answerMillis = alone ? ALONE_MILLIS : ANSWER_MILLIS + 2 * link.lagMillis();
      return tail.missingMono + answerMillis + (tail.authored() > 0 ? 0 : FORWARDER_MILLIS);
    } else if (!tail.writer.mayHideMissing() || link.onSlowLine()) {
      return NEVER;
    } else if (tail.writer.hasLeft()) {
      return tail.heardMono + ALONE_MILLIS;
    }
    // If the writer is reachable, reconciliation delivers all of its entries.
    long interval = link.context.settings().beaconMillis();
    long silence = Math.max(SILENT_INTERVALS * interval, tail.patienceMillis);
    return tail.heardMono + (alone ? interval + ALONE_MILLIS : silence);
  }

  @Override
  public long dueMono() {
    return dueMono;
  }

  @Override
  public void perform(long nowMono) {
    dueMono = NEVER;
    tails.values().forEach(tail -> finish(tail, nowMono));
    long unlisted = tails.values().stream().filter(t -> t.step == WHOLE && t.missing == 0).count();
    for (Tail tail : tails.values()) {
      if (nextMono(tail) <= nowMono) {
        if (tail.missing == 0 && unlisted++ >= UNLISTED_MAX) {
          continue; // Retry when one of the current reads ends, which is already scheduled.
        }
        tail.step = tail.missing > 0 ? tail.step + 1 : WHOLE;
        tail.stepMono = nowMono;
      }
      plan(tail);
    }
    List<TailFilter> wanted = wanted();
    if (stepOfAll == WHOLE && !link.small()) {
      wanted = mostUseful();
      // Check again later, because the group may become small.
      dueMono = Math.min(dueMono, nowMono + WHOLE_MILLIS);
    }
    if (!wanted.equals(filters)) {
      filters = wanted;
      link.context.host().readTails(link.name, filters);
    }
  }

  /** Stops reading a tail that has nothing more to bring. */
  private static void finish(Tail tail, long nowMono) {
    count(tail, nowMono);
    if (tail.missing > 0) {
      return;
    }
    if (tail.step == WHOLE && nowMono >= tail.stepMono + WHOLE_MILLIS) {
      tail.writer.read();
    }
    tail.step = tail.step == WHOLE && tail.writer.mayHideMissing() ? WHOLE : UNREAD;
  }

  /**
   * Returns one filter per tail being read, or a single wildcard filter if there are too many. The
   * wildcard then stays until all are finished.
   */
  private List<TailFilter> wanted() {
    List<TailFilter> named = new ArrayList<>();
    int furthest = UNREAD;
    for (Map.Entry<NodeId, Tail> tail : tails.entrySet()) {
      int step = tail.getValue().step;
      if (step != UNREAD) {
        named.add(filter(Optional.of(tail.getKey()), step));
        furthest = Math.max(furthest, step);
      }
    }
    boolean ofAll = named.size() > (stepOfAll == UNREAD ? TailFilter.FILTERS_MAX : 0);
    stepOfAll = ofAll ? Math.max(stepOfAll, furthest) : UNREAD;
    return ofAll ? List.of(filter(Optional.empty(), stepOfAll)) : List.copyOf(named);
  }

  /**
   * Returns filters for the few most useful tails. Reading all tails of a large group would bring
   * mostly old entries and delay live messages. Peers send whatever is not in its author's tail.
   */
  private List<TailFilter> mostUseful() {
    Comparator<NodeId> order =
        // Tails without listed entries come first, since reading them ends after a timeout.
        Comparator.comparing((NodeId name) -> tails.get(name).missing > 0)
            .thenComparing(name -> !filters.contains(filter(Optional.of(name), WHOLE)))
            .thenComparingLong(name -> -tails.get(name).authored());
    return tails.entrySet().stream()
        .filter(tail -> tail.getValue().step == WHOLE)
        .filter(tail -> tail.getValue().missing == 0 || tail.getValue().authored() > 0)
        .map(Map.Entry::getKey)
        .sorted(order)
        .limit(TailFilter.FILTERS_MAX)
        .sorted()
        .map(name -> filter(Optional.of(name), WHOLE))
        .toList();
  }

  private static TailFilter filter(Optional<NodeId> writer, int step) {
    return new TailFilter(
        writer,
        step == WHOLE ? OptionalInt.empty() : OptionalInt.of(TailRing.SMALL_SLOTS.get(step)));
  }
}
