package io.echofield.swarmkit.core.sync.frames;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The retained tail of one link: segments that a broker or a folder keeps for later readers.
 *
 * <p>Slots 0 to 7 are a ring over the newest entries by arrival. Slots 8 to 15 are a window over
 * the oldest pending entries. Entries that came over this link are in neither, because its readers
 * received them there. A segment is one ENTRIES frame of at most {@value #SEGMENT_BYTES_MAX} bytes
 * before compression. Nothing depends on the tail: it lets a broker alone pass entries between
 * nodes that are never online together. One thread.
 */
public final class TailRing {
  static final int SEGMENT_BYTES_MAX = 48 * 1_024;
  static final int NEWEST_SLOTS = 8;
  static final int BACKLOG_SLOTS = 8;
  private static final int PAGE_ENTRIES = 512;

  /** Arrivals that a segment spans at most; it limits the search for its entries. */
  private static final long SPAN_MAX = 4_096;

  /**
   * Of more new entries than this, the ring gets only so many: it would soon overwrite the rest.
   */
  private static final long NEW_ENTRIES_MAX = 2_560;

  /** After so many entries, a call leaves the rest of the backlog window to the next one. */
  private static final int SLICE_ENTRIES = 1_024;

  private final Packer packer;
  private final int segmentBytesMax;
  // the newest ring
  private final ArrayDeque<Long> slotStarts = new ArrayDeque<>();
  private int slot;
  private long slotFrom;
  private long newestTo;
  // the backlog window
  private long backlogFrom = -1;
  private long backlogTo = -1;
  private long lastSegmentFrom;
  private int backlogSegments;
  private boolean unfinished;

  /** A segment to publish. */
  public record Segment(int slot, List<StoredEntry> entries) {}

  public TailRing(Packer packer, int frameBytesMax, int overheadBytes, long arrivals) {
    this.packer = packer;
    this.segmentBytesMax = Math.min(SEGMENT_BYTES_MAX, frameBytesMax) - overheadBytes;
    this.slotFrom = arrivals;
    this.newestTo = arrivals;
  }

  /**
   * Returns the segments that changed since the last call, one per slot.
   *
   * @param arrivals number of the last arrival
   * @param cursor number of the last arrival that is not pending
   * @param heard arrivals that came over this link, as far as they lie above {@link #from} and the
   *     cursor
   */
  public List<Segment> refresh(LedgerReader reader, long arrivals, long cursor, SeqRanges heard) {
    Map<Integer, Segment> changed = new TreeMap<>();
    unfinished = false;
    newest(reader, arrivals, heard, changed);
    backlog(reader, cursor, heard, changed);
    return List.copyOf(changed.values());
  }

  /** Returns whether the last {@link #refresh} left something to the next one. */
  public boolean isUnfinished() {
    return unfinished;
  }

  /** Returns the arrival number after which entries may be read again for the newest ring. */
  public long from() {
    return slotFrom;
  }

  private void newest(
      LedgerReader reader, long arrivals, SeqRanges heard, Map<Integer, Segment> changed) {
    long fresh = arrivals - newestTo - (heard.countTo(arrivals) - heard.countTo(newestTo));
    if (fresh > NEW_ENTRIES_MAX) {
      slotStarts.clear();
      slotFrom = arrivals - NEW_ENTRIES_MAX;
      newestTo = slotFrom;
    }
    while (newestTo < arrivals) {
      Filled filled = fill(reader, slotFrom, arrivals, heard);
      if (filled.entries().isEmpty()) {
        slotFrom = arrivals;
      } else if (filled.last() > newestTo) {
        changed.put(slot, new Segment(slot, filled.entries()));
        slotWritten();
      }
      newestTo = filled.to();
      if (filled.full()) {
        slot = (slot + 1) % NEWEST_SLOTS;
        slotFrom = newestTo;
      }
    }
  }

  private void slotWritten() {
    if (slotStarts.isEmpty() || slotStarts.getLast() != slotFrom) {
      slotStarts.addLast(slotFrom);
    }
    if (slotStarts.size() > NEWEST_SLOTS) {
      slotStarts.removeFirst();
    }
  }

  /** Returns the arrival number after which every entry is in the newest ring. */
  private long ringFrom() {
    return slotStarts.isEmpty() ? slotFrom : slotStarts.getFirst();
  }

  /**
   * Covers the pending entries that are not in the newest ring. The window starts again when the
   * cursor has passed its middle, and grows when the ring has moved on.
   */
  private void backlog(
      LedgerReader reader, long cursor, SeqRanges heard, Map<Integer, Segment> changed) {
    if (cursor >= ringFrom()) {
      return;
    }
    boolean inFirstHalf =
        backlogFrom >= 0 && cursor >= backlogFrom && cursor <= (backlogFrom + backlogTo) / 2;
    if (!inFirstHalf) {
      backlogFrom = cursor;
      backlogTo = cursor;
      lastSegmentFrom = cursor;
      backlogSegments = 0;
    }
    extend(reader, heard, changed);
  }

  /** Fills the last segment of the window and adds further ones while there is room. */
  private void extend(LedgerReader reader, SeqRanges heard, Map<Integer, Segment> changed) {
    int index = Math.max(0, backlogSegments - 1);
    long from = lastSegmentFrom;
    while (index < BACKLOG_SLOTS && backlogTo < ringFrom()) {
      if (changed.values().stream().mapToInt(done -> done.entries().size()).sum()
          >= SLICE_ENTRIES) {
        unfinished = true;
        return;
      }
      Filled filled = fill(reader, from, ringFrom(), heard);
      if (filled.entries().isEmpty()) {
        backlogTo = ringFrom();
        return;
      }
      if (filled.last() > backlogTo) {
        changed.put(NEWEST_SLOTS + index, new Segment(NEWEST_SLOTS + index, filled.entries()));
        lastSegmentFrom = from;
        backlogSegments = index + 1;
      }
      backlogTo = Math.max(backlogTo, filled.to());
      from = filled.to();
      index++;
    }
  }

  /**
   * Entries for one segment.
   *
   * @param to arrival number up to which the segment has all entries that belong there
   * @param full whether it ends there because no more fit
   */
  private record Filled(List<StoredEntry> entries, long to, boolean full) {
    long last() {
      return entries.get(entries.size() - 1).arrival();
    }
  }

  private Filled fill(LedgerReader reader, long after, long to, SeqRanges heard) {
    List<StoredEntry> segment = new ArrayList<>();
    int bytes = 0;
    long last = heard.runAfter(after, to);
    while (last < to) {
      List<StoredEntry> page = reader.arrivals(last, PAGE_ENTRIES);
      if (page.isEmpty()) {
        return new Filled(segment, to, false);
      }
      for (StoredEntry entry : page) {
        if (entry.arrival() > to) {
          return new Filled(segment, to, false);
        }
        int cost = packer.costBytes(entry);
        // Entries too large for a segment come by reconciliation.
        if (cost <= segmentBytesMax && !heard.contains(entry.arrival())) {
          bytes += cost;
          if (bytes > segmentBytesMax) {
            return new Filled(segment, last, true);
          }
          segment.add(entry);
        }
        last = entry.arrival();
        if (!segment.isEmpty() && last - segment.get(0).arrival() >= SPAN_MAX) {
          return new Filled(segment, last, true);
        }
      }
      last = segment.isEmpty() ? heard.runAfter(last, to) : last;
    }
    return new Filled(segment, to, false);
  }

  /** Returns the entries of a segment as a message; empty if there are none. */
  public static Optional<Message> message(Segment segment) {
    List<Entry> entries = new ArrayList<>();
    segment.entries().forEach(stored -> entries.add(stored.entry()));
    return entries.isEmpty() ? Optional.empty() : Optional.of(new Message.Entries(entries));
  }
}
