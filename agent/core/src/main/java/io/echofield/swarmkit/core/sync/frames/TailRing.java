package io.echofield.swarmkit.core.sync.frames;

import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The retained tail of one link: segments that a broker or a folder keeps for later readers.
 *
 * <p>Slots 0 to 7 are a ring over the newest entries by arrival. Slots 8 to 15 are a window over
 * the oldest pending entries. Entries that came over this link are in neither, because its readers
 * received them there. A segment is one ENTRIES frame of at most {@value #SEGMENT_BYTES_MAX} bytes
 * before compression. Nothing depends on the tail: it lets a broker alone pass entries between
 * nodes that are never online together.
 *
 * <p>A segment can only be replaced as a whole. So the newest few entries wait in two small
 * segments, in slots that the window needs last, before they move into the ring. Not thread-safe.
 */
public final class TailRing {
  static final int SEGMENT_BYTES_MAX = 48 * 1_024;
  static final int NEWEST_SLOTS = 8;
  static final int BACKLOG_SLOTS = 8;
  private static final int PAGE_ENTRIES = 512;

  /** The slots of the small segments, the one with the newest entries first. */
  public static final List<Integer> SMALL_SLOTS = List.of(15, 14);

  /**
   * The maximum sizes of the small segments. Each is a seventh of the next larger one, so an entry
   * is written about 11 times in total.
   */
  private static final List<Integer> SMALL_BYTES_MAX = List.of(1_024, 7 * 1_024);

  /**
   * Maximum number of entries added while disconnected for which the ring is resumed rather than
   * rebuilt.
   */
  private static final long RESUMED_ENTRIES_MAX = 64;

  /** Maximum range of arrival numbers in one segment, which bounds the search for its entries. */
  private static final long SPAN_MAX = 4_096;

  /**
   * Maximum number of new entries added to the ring per refresh. Older ones would be overwritten
   * soon anyway.
   */
  private static final long NEW_ENTRIES_MAX = 2_560;

  /**
   * Number of entries after which a refresh leaves the rest of the backlog window to the next call.
   */
  private static final int SLICE_ENTRIES = 1_024;

  private final Packer packer;
  private final int segmentBytesMax;
  // State of the ring of newest entries.
  private final ArrayDeque<Long> slotStarts = new ArrayDeque<>();
  private int slot;
  private long slotStartArrival;
  private long ringEndArrival;
  private long arrivalsAtConnect;
  // The last arrival number in the ring's open segment, and how far each slot covers that segment.
  private long openSegmentEnd;
  private long slotEndArrival;
  private final long[] smallSlotEnds = new long[SMALL_SLOTS.size()];
  // State of the window over the oldest pending entries.
  private long backlogStart = -1;
  private long backlogEnd = -1;
  private long lastSegmentStart;
  private int backlogSegments;
  private boolean unfinished;

  /** A segment to publish. */
  public record Segment(int slot, List<StoredEntry> entries) {}

  public TailRing(Packer packer, int frameBytesMax, int overheadBytes, long arrivals) {
    this.packer = packer;
    this.segmentBytesMax = Math.min(SEGMENT_BYTES_MAX, frameBytesMax) - overheadBytes;
    this.slotStartArrival = arrivals;
    this.ringEndArrival = arrivals;
  }

  /**
   * Resumes the ring after a reconnect, so that the newest segments are overwritten last. The
   * transport may have lost them, so the backlog window is reset to cover all pending entries.
   *
   * @return false if a new ring is cheaper
   */
  public boolean resume(long arrivals, SeqRanges receivedArrivals) {
    arrivalsAtConnect = arrivals;
    backlogStart = -1;
    backlogSegments = 0;
    unfinished = false;
    return countNewEntries(arrivals, receivedArrivals) <= RESUMED_ENTRIES_MAX;
  }

  /**
   * Returns the segments that changed since the last call, one per slot.
   *
   * @param arrivals number of the last arrival
   * @param cursor number of the last arrival that is not pending
   * @param receivedArrivals arrivals that came over this link, as far as they lie above {@link
   *     #openSegmentStart} and the cursor
   */
  public List<Segment> refresh(
      LedgerReader reader, long arrivals, long cursor, SeqRanges receivedArrivals) {
    Map<Integer, Segment> changed = new TreeMap<>();
    unfinished = false;
    long before = ringEndArrival;
    List<StoredEntry> open = refreshRing(reader, arrivals, receivedArrivals, changed);
    Optional<StoredEntry> revision =
        Stream.concat(changed.values().stream().flatMap(s -> s.entries().stream()), open.stream())
            .filter(entry -> entry.arrival() > before && isRevision(entry))
            .findFirst();
    boolean inBulk = !changed.isEmpty();
    refreshBacklog(reader, cursor, receivedArrivals, changed);
    boolean smallSlotsInUse =
        cursor < ringStart() && backlogSegments > BACKLOG_SLOTS - SMALL_SLOTS.size();
    if (smallSlotsInUse && open.isEmpty() && openSegmentEnd > slotEndArrival) {
      open = fill(reader, slotStartArrival, arrivals, receivedArrivals).entries();
    }
    if (!open.isEmpty()) {
      Segment segment = smallestSegment(open, !inBulk && !smallSlotsInUse && revision.isEmpty());
      changed.put(segment.slot(), segment);
    }
    if (!smallSlotsInUse) {
      revision.ifPresent(entry -> overwriteSmall(entry, changed));
    }
    return List.copyOf(changed.values());
  }

  /** Returns whether the last {@link #refresh} left work for the next call. */
  public boolean isUnfinished() {
    return unfinished;
  }

  /**
   * Returns the arrival number at which the ring's open segment starts. Later entries may be read
   * again.
   */
  public long openSegmentStart() {
    return slotStartArrival;
  }

  /**
   * Whether an entry cancels or edits a task. A reader starts a task as soon as it arrives, so such
   * entries must share a segment with the task's creation.
   */
  private static boolean isRevision(StoredEntry stored) {
    return stored.entry().body() instanceof Body.Cancel
        || stored.entry().body() instanceof Body.Edit;
  }

  /**
   * Overwrites the small segments, so that no reader sees a task's creation without its later
   * cancel or edit.
   */
  private void overwriteSmall(StoredEntry revision, Map<Integer, Segment> changed) {
    for (int i = 0; i < smallSlotEnds.length; i++) {
      if (smallSlotEnds[i] > 0) {
        changed.put(SMALL_SLOTS.get(i), new Segment(SMALL_SLOTS.get(i), List.of(revision)));
        smallSlotEnds[i] = 0;
      }
    }
  }

  private long countNewEntries(long arrivals, SeqRanges receivedArrivals) {
    return arrivals
        - ringEndArrival
        - (receivedArrivals.countTo(arrivals) - receivedArrivals.countTo(ringEndArrival));
  }

  /**
   * Adds newly filled segments to the changes; returns the entries of the open segment if it has
   * grown.
   */
  private List<StoredEntry> refreshRing(
      LedgerReader reader,
      long arrivals,
      SeqRanges receivedArrivals,
      Map<Integer, Segment> changed) {
    List<StoredEntry> open = List.of();
    if (countNewEntries(arrivals, receivedArrivals) > NEW_ENTRIES_MAX) {
      slotStarts.clear();
      slotStartArrival = arrivals - NEW_ENTRIES_MAX;
      ringEndArrival = slotStartArrival;
    }
    while (ringEndArrival < arrivals) {
      SegmentContent content = fill(reader, slotStartArrival, arrivals, receivedArrivals);
      if (content.entries().isEmpty()) {
        slotStartArrival = arrivals;
      } else if (content.full() && content.last() > slotEndArrival) {
        changed.put(slot, smallestSegment(content.entries(), false));
        recordSlotStart();
      } else if (content.last() > ringEndArrival) {
        open = content.entries();
        recordSlotStart();
      }
      ringEndArrival = content.to();
      if (content.full()) {
        slot = (slot + 1) % NEWEST_SLOTS;
        slotStartArrival = ringEndArrival;
      }
    }
    return open;
  }

  /** Returns the smallest segment that puts all of these entries into the tail. */
  private Segment smallestSegment(List<StoredEntry> entries, boolean maySplit) {
    openSegmentEnd = entries.getLast().arrival();
    for (int i = 0; maySplit && i < smallSlotEnds.length; i++) {
      long larger =
          Math.max(
              slotEndArrival,
              Arrays.stream(smallSlotEnds, i + 1, smallSlotEnds.length).max().orElse(0));
      List<StoredEntry> rest = entries.stream().filter(entry -> entry.arrival() > larger).toList();
      if (rest.stream().mapToInt(packer::costBytes).sum() <= SMALL_BYTES_MAX.get(i)) {
        smallSlotEnds[i] = openSegmentEnd;
        return new Segment(SMALL_SLOTS.get(i), rest);
      }
    }
    slotEndArrival = openSegmentEnd;
    return new Segment(slot, entries);
  }

  private void recordSlotStart() {
    if (slotStarts.isEmpty() || slotStarts.getLast() != slotStartArrival) {
      slotStarts.addLast(slotStartArrival);
    }
    if (slotStarts.size() > NEWEST_SLOTS) {
      slotStarts.removeFirst();
    }
  }

  /** Returns the arrival number after which every entry is in the ring of recent entries. */
  private long ringStart() {
    return Math.max(
        arrivalsAtConnect, slotStarts.isEmpty() ? slotStartArrival : slotStarts.getFirst());
  }

  /**
   * Updates the backlog window, which holds pending entries too old for the ring. The window
   * restarts when the cursor passes its midpoint, and grows as the ring advances.
   */
  private void refreshBacklog(
      LedgerReader reader, long cursor, SeqRanges receivedArrivals, Map<Integer, Segment> changed) {
    if (cursor >= ringStart()) {
      return;
    }
    boolean inFirstHalf =
        backlogStart >= 0 && cursor >= backlogStart && cursor <= (backlogStart + backlogEnd) / 2;
    if (!inFirstHalf) {
      backlogStart = cursor;
      backlogEnd = cursor;
      lastSegmentStart = cursor;
      backlogSegments = 0;
    }
    extendBacklog(reader, receivedArrivals, changed);
  }

  /** Fills the last segment of the window and adds further ones while there is room. */
  private void extendBacklog(
      LedgerReader reader, SeqRanges receivedArrivals, Map<Integer, Segment> changed) {
    int index = Math.max(0, backlogSegments - 1);
    long from = lastSegmentStart;
    while (index < BACKLOG_SLOTS && backlogEnd < ringStart()) {
      if (changed.values().stream().mapToInt(done -> done.entries().size()).sum()
          >= SLICE_ENTRIES) {
        unfinished = true;
        return;
      }
      SegmentContent content = fill(reader, from, ringStart(), receivedArrivals);
      if (content.entries().isEmpty()) {
        backlogEnd = ringStart();
        return;
      }
      if (content.last() > backlogEnd) {
        changed.put(NEWEST_SLOTS + index, new Segment(NEWEST_SLOTS + index, content.entries()));
        lastSegmentStart = from;
        backlogSegments = index + 1;
      }
      backlogEnd = Math.max(backlogEnd, content.to());
      from = content.to();
      index++;
    }
  }

  /**
   * Entries for one segment.
   *
   * @param to arrival number up to which the segment has all entries that belong there
   * @param full whether the segment ends because no more entries fit
   */
  private record SegmentContent(List<StoredEntry> entries, long to, boolean full) {
    long last() {
      return entries.getLast().arrival();
    }
  }

  private SegmentContent fill(
      LedgerReader reader, long after, long to, SeqRanges receivedArrivals) {
    List<StoredEntry> segment = new ArrayList<>();
    int bytes = 0;
    long last = receivedArrivals.contiguousEndAfter(after, to);
    while (last < to) {
      List<StoredEntry> page = reader.arrivals(last, PAGE_ENTRIES);
      if (page.isEmpty()) {
        return new SegmentContent(segment, to, false);
      }
      for (StoredEntry entry : page) {
        if (entry.arrival() > to) {
          return new SegmentContent(segment, to, false);
        }
        int cost = packer.costBytes(entry);
        // Skip entries that are too large for a segment; reconciliation delivers them.
        if (cost <= segmentBytesMax && !receivedArrivals.contains(entry.arrival())) {
          bytes += cost;
          if (bytes > segmentBytesMax) {
            return new SegmentContent(segment, last, true);
          }
          segment.add(entry);
        }
        last = entry.arrival();
        if (!segment.isEmpty() && last - segment.getFirst().arrival() >= SPAN_MAX) {
          return new SegmentContent(segment, last, true);
        }
      }
      last = segment.isEmpty() ? receivedArrivals.contiguousEndAfter(last, to) : last;
    }
    return new SegmentContent(segment, to, false);
  }

  /** Returns the entries of a segment as a message; empty if there are none. */
  public static Optional<Message> message(Segment segment) {
    List<Entry> entries = new ArrayList<>();
    segment.entries().forEach(stored -> entries.add(stored.entry()));
    return entries.isEmpty() ? Optional.empty() : Optional.of(new Message.Entries(entries));
  }
}
