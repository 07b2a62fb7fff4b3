package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LiveIndex;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.tree.FingerprintTree;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Ranges.Content;
import io.echofield.swarmkit.core.sync.Message.Ranges.Range;
import io.echofield.swarmkit.core.sync.Message.Ranges.Space;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The answer to a range summary: a summary of the ranges that differ, the entries that this node
 * lacks, and those that the peer lacks.
 *
 * <p>Depends only on the peer's summary and on what is stored here. Any node can answer any
 * summary, and after a loss the next beacon starts again. Not thread-safe.
 */
public final class RangesAnswer {
  /** A range with at most this many records is listed instead of split. */
  static final int LEAF_RECORDS_MAX = 8;

  static final int LAN_FANOUT = 8;
  static final int RADIO_FANOUT = 4;

  /**
   * Maximum number of ranges in the first summary on a radio link: as many of the newest as fit in
   * a 200-byte frame.
   */
  static final int RADIO_OPENING_RANGES_MAX = 10;

  /**
   * Minimum number of records at which the first summary on a LAN also subdivides its oldest
   * ranges.
   */
  static final int FINE_SPLIT_RECORDS_MIN = 4_096;

  /** Maximum number of entries sent in answer to one summary. The next summary brings more. */
  static final int PUSHES_MAX = 4_096;

  /** Maximum number of full IDs per range. Three fit in a 200-byte frame. */
  private static final int FULL_IDS_MAX = 3;

  /**
   * A key range with an inclusive lower and an exclusive upper bound. An empty bound means
   * unbounded.
   */
  record Span(Bytes lower, Bytes upper) {}

  // Set at construction.
  private final SyncContext context;
  private final Space space;
  private final FingerprintTree tree;
  private final long salt;
  private final int fanout;
  // The answer being built.
  private final List<Range> ranges = new ArrayList<>();
  private final SortedSet<Bytes> missingIds = new TreeSet<>();
  private final SortedSet<EntryId> entriesToPush = new TreeSet<>();
  private final List<Span> spansToReport = new ArrayList<>();

  private RangesAnswer(
      SyncContext context, Space space, FingerprintTree tree, long salt, int fanout) {
    this.context = context;
    this.space = space;
    this.tree = tree;
    this.salt = salt;
    this.fanout = fanout;
  }

  /**
   * Returns the opening summary after a digest mismatch. It covers all keys, with smaller ranges
   * towards the newest entries.
   */
  static RangesAnswer opening(
      SyncContext context, Space space, FingerprintTree tree, long salt, int fanout) {
    RangesAnswer answer = new RangesAnswer(context, space, tree, salt, fanout);
    if (tree.count() <= LEAF_RECORDS_MAX) {
      answer.describe(Bytes.EMPTY, Bytes.EMPTY, tree.count());
    } else {
      answer.split(Bytes.EMPTY, Bytes.EMPTY, answer.openingBounds());
    }
    return answer;
  }

  /** Returns the answer to a summary. */
  public static RangesAnswer inReplyTo(
      SyncContext context, Message.Ranges theirs, FingerprintTree tree, int fanout) {
    RangesAnswer answer = new RangesAnswer(context, theirs.space(), tree, theirs.salt(), fanout);
    Bytes lower = Bytes.EMPTY;
    for (Range range : theirs.ranges()) {
      answer.processRange(lower, range);
      lower = range.upper();
    }
    return answer;
  }

  /** Returns the summary to send; empty if there is nothing to send. */
  public List<Range> ranges() {
    boolean silent = ranges.stream().allMatch(range -> range.content() instanceof Content.Skip);
    return silent ? List.of() : ranges;
  }

  /** Returns the ID prefixes that the peer lists and this node lacks. */
  List<Bytes> missingIds() {
    return new ArrayList<>(missingIds);
  }

  /** Returns the entries that the peer lacks. */
  SortedSet<EntryId> entriesToPush() {
    return entriesToPush;
  }

  /** Returns the key ranges of the HEADS space whose logs must all be reported to the peer. */
  List<Span> spansToReport() {
    return spansToReport;
  }

  private List<Bytes> openingBounds() {
    if (space == Space.HEADS) {
      // Split HEADS evenly, because it is ordered by author rather than by time.
      return tree.evenBounds(Bytes.EMPTY, Bytes.EMPTY, fanout);
    }
    List<Bytes> recent = tree.recentBounds(Bytes.EMPTY, Bytes.EMPTY, LEAF_RECORDS_MAX);
    if (fanout == RADIO_FANOUT) {
      int omitted = Math.max(0, recent.size() + 1 - RADIO_OPENING_RANGES_MAX);
      return recent.subList(omitted, recent.size());
    }
    return tree.count() < FINE_SPLIT_RECORDS_MIN ? recent : refineOldest(recent);
  }

  /**
   * Also splits the oldest ranges (the oldest half into 8 parts, the next quarter into 4, the next
   * eighth into 2), which saves a round trip.
   */
  private List<Bytes> refineOldest(List<Bytes> recent) {
    List<Bytes> bounds = new ArrayList<>();
    Bytes from = Bytes.EMPTY;
    int parts = fanout;
    for (Bytes bound : recent) {
      if (parts > 1) {
        bounds.addAll(tree.evenBounds(from, bound, parts));
      }
      bounds.add(bound);
      from = bound;
      parts /= 2;
    }
    return bounds;
  }

  private void processRange(Bytes lower, Range range) {
    Bytes upper = range.upper();
    switch (range.content()) {
      case Content.Fingerprint(var bits) -> compare(lower, upper, bits);
      case Content.Items(var ids) -> compare(lower, upper, ids);
      case Content.Empty _ -> {
        pushRange(lower, upper);
        skip(upper);
      }
      case Content.Skip _ -> skip(upper);
    }
  }

  private void compare(Bytes lower, Bytes upper, long theirs) {
    FingerprintTree.Summary held = tree.summary(lower, upper);
    if (context.fingerprint(space, salt, held) == theirs) {
      skip(upper);
    } else if (held.count() <= LEAF_RECORDS_MAX) {
      describe(lower, upper, held.count());
    } else {
      split(lower, upper, tree.evenBounds(lower, upper, fanout));
    }
  }

  /** Adds the content of a small range. */
  private void describe(Bytes lower, Bytes upper, long count) {
    if (count == 0) {
      ranges.add(new Range(upper, new Content.Empty()));
    } else if (space == Space.HEADS) {
      report(lower, upper);
      skip(upper);
    } else {
      ranges.add(new Range(upper, items(lower, upper, EntryId.PREFIX_BYTES)));
    }
  }

  /** Lists a range by full IDs, split so that each part fits in the smallest frame. */
  private void listFullIds(Bytes lower, Bytes upper, long count) {
    Bytes from = lower;
    for (long index = FULL_IDS_MAX; index < count; index += FULL_IDS_MAX) {
      Bytes bound = tree.boundAt(lower, upper, index);
      ranges.add(new Range(bound, items(from, bound, EntryId.BYTES)));
      from = bound;
    }
    ranges.add(new Range(upper, items(from, upper, EntryId.BYTES)));
  }

  private Content items(Bytes lower, Bytes upper, int idBytes) {
    List<Bytes> ids = new ArrayList<>();
    for (Bytes record : tree.records(lower, upper, Integer.MAX_VALUE)) {
      ids.add(LiveIndex.id(record).bytes().slice(0, idBytes));
    }
    return new Content.Items(ids);
  }

  private void split(Bytes lower, Bytes upper, List<Bytes> bounds) {
    Bytes from = lower;
    for (Bytes bound : bounds) {
      fingerprint(from, bound);
      from = bound;
    }
    fingerprint(from, upper);
  }

  private void fingerprint(Bytes from, Bytes to) {
    long bits = context.fingerprint(space, salt, tree.summary(from, to));
    ranges.add(new Range(to, new Content.Fingerprint(bits)));
  }

  /** Compares a range with the IDs that the peer lists. */
  private void compare(Bytes lower, Bytes upper, List<Bytes> theirs) {
    if (space == Space.HEADS) {
      // Skip ID lists for the HEADS set, because logs are reported in HEADS messages instead.
      skip(upper);
      return;
    }
    SortedSet<Bytes> listed = new TreeSet<>(theirs);
    int idBytes = theirs.isEmpty() ? EntryId.PREFIX_BYTES : theirs.getFirst().size();
    boolean same = true;
    for (Bytes record : tree.records(lower, upper, PUSHES_MAX)) {
      EntryId id = LiveIndex.id(record);
      if (!listed.remove(id.bytes().slice(0, idBytes))) {
        push(id);
        same = false;
      }
    }
    listed.forEach(this::handleMissingId);
    if (same && listed.isEmpty() && idBytes < EntryId.BYTES && !theirs.isEmpty()) {
      // The fingerprints differ although the short IDs are equal: two IDs share a prefix.
      listFullIds(lower, upper, tree.summary(lower, upper).count());
    } else {
      skip(upper);
    }
  }

  /** Handles an ID that the peer lists and that is not live here: unknown, or superseded. */
  private void handleMissingId(Bytes prefix) {
    List<StoredEntry> known = context.ledger().reader().byPrefix(prefix, 2);
    if (known.isEmpty()) {
      missingIds.add(prefix);
    }
    for (StoredEntry superseded : known) {
      superseded
          .entry()
          .key()
          .filter(key -> !key.equals(TaskKey.ROSTER)) // Roster entries never supersede each other.
          .ifPresent(
              key -> context.ledger().reader().live(key).forEach(live -> push(live.entry().id())));
    }
  }

  /** Sends all contents of a range that is empty on the peer. */
  private void pushRange(Bytes lower, Bytes upper) {
    if (space == Space.HEADS) {
      report(lower, upper);
    } else {
      tree.records(lower, upper, PUSHES_MAX).forEach(record -> push(LiveIndex.id(record)));
    }
  }

  /**
   * Queues a report for a range of HEADS. The bounds are rounded outwards to log keys, so that no
   * log in the range is missed.
   */
  private void report(Bytes lower, Bytes upper) {
    spansToReport.add(
        new Span(lower.slice(0, Math.min(lower.size(), LogId.KEY_BYTES)), keyAbove(upper)));
  }

  /** Rounds a bound up so that it is no longer than a log key. */
  private static Bytes keyAbove(Bytes bound) {
    if (bound.size() <= LogId.KEY_BYTES) {
      return bound;
    }
    byte[] key = bound.slice(0, LogId.KEY_BYTES).toArray();
    for (int i = key.length - 1; i >= 0; i--) {
      key[i]++;
      if (key[i] != 0) {
        return Bytes.copyOf(key);
      }
    }
    return Bytes.EMPTY;
  }

  private void push(EntryId id) {
    if (entriesToPush.size() < PUSHES_MAX) {
      entriesToPush.add(id);
    }
  }

  private void skip(Bytes upper) {
    int last = ranges.size() - 1;
    if (last >= 0 && ranges.get(last).content() instanceof Content.Skip) {
      ranges.remove(last);
    }
    ranges.add(new Range(upper, new Content.Skip()));
  }
}
