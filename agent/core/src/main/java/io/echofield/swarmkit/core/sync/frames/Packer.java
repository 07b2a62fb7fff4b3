package io.echofield.swarmkit.core.sync.frames;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Packs entries into as few frames as fit the link: runs of one log as DELTA, other entries as
 * ENTRIES, and entries larger than a frame as fragments. Has no side effects.
 */
public final class Packer {
  /**
   * Minimum number of consecutive entries for a DELTA frame. Fewer entries take less space in a
   * shared ENTRIES frame.
   */
  private static final int RUN_MIN = 3;

  private final FrameCodec codec;
  private final int frameBytesMax;

  public Packer(FrameCodec codec, int frameBytesMax) {
    this.codec = codec;
    this.frameBytesMax = frameBytesMax;
  }

  /** Frames that belong together, with their entries. */
  public record Unit(List<Message> frames, List<Entry> entries) {}

  /**
   * Returns frames with all of the entries, none larger than the link allows, in the given order
   * within each log.
   */
  public List<Unit> pack(List<StoredEntry> entries) {
    List<Unit> units = new ArrayList<>();
    List<Entry> scattered = new ArrayList<>();
    int index = 0;
    while (index < entries.size()) {
      int end = runEnd(entries, index);
      List<Entry> run = new ArrayList<>();
      for (int i = index; i < end; i++) {
        run.add(entries.get(i).entry());
      }
      if (run.size() >= RUN_MIN) {
        splitRun(run).forEach(part -> units.add(unit(part, new Message.Delta(part))));
      } else {
        scattered.addAll(run);
      }
      index = end;
    }
    split(scattered).forEach(part -> units.add(unit(part, new Message.Entries(part))));
    return units;
  }

  private Unit unit(List<Entry> part, Message message) {
    Entry first = part.getFirst();
    boolean fits =
        part.size() > 1
            || codec.overheadBytes() + codec.entryBytes(first.canonical().size()) <= frameBytesMax;
    return new Unit(fits ? List.of(message) : List.copyOf(fragments(first, 0)), part);
  }

  /** Splits a large entry into fragments, starting at the given offset. */
  public List<Message.Frag> fragments(Entry entry, int offset) {
    return Fragments.split(entry, offset, codec, frameBytesMax);
  }

  /** Returns the most bytes that this entry adds to a frame. */
  public int costBytes(StoredEntry entry) {
    return codec.entryBytes(entry.entry().canonical().size());
  }

  /** Returns the maximum number of bytes that these entries add to a frame. */
  public int costBytes(List<Entry> entries) {
    int bytes = 0;
    for (Entry entry : entries) {
      bytes += codec.entryBytes(entry.canonical().size());
    }
    return bytes;
  }

  private static int runEnd(List<StoredEntry> entries, int start) {
    int end = start + 1;
    while (end < entries.size() && entries.get(end).entry().follows(entries.get(end - 1).entry())) {
      end++;
    }
    return end;
  }

  private List<List<Entry>> splitRun(List<Entry> run) {
    List<List<Entry>> parts = new ArrayList<>();
    int from = 0;
    while (from < run.size()) {
      int to = from + codec.countFittingDelta(run.subList(from, run.size()), frameBytesMax);
      parts.add(List.copyOf(run.subList(from, to)));
      from = to;
    }
    return parts;
  }

  private List<List<Entry>> split(List<Entry> entries) {
    List<List<Entry>> parts = new ArrayList<>();
    List<Entry> part = new ArrayList<>();
    int bytes = codec.overheadBytes();
    for (Entry entry : entries) {
      int cost = codec.entryBytes(entry.canonical().size());
      if (!part.isEmpty() && bytes + cost > frameBytesMax) {
        parts.add(part);
        part = new ArrayList<>();
        bytes = codec.overheadBytes();
      }
      part.add(entry);
      bytes += cost;
    }
    if (!part.isEmpty()) {
      parts.add(part);
    }
    return parts;
  }
}
