package io.echofield.swarmkit.tools.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A file on a disk that may lose its power: its durable content and all later changes.
 *
 * <p>After a power loss each sector has its content at the last force or at any later moment,
 * independently of the others; so has the length. Data written through a mapping counts as the last
 * such moment. Sectors that never had content read as zeros or, as on a file system that does not
 * order data before lengths, as noise.
 */
final class LostFile {
  /** Size of a sector, which a disk writes atomically. */
  static final int SECTOR_BYTES = 512;

  /** Placeholder for content that consists only of zeros. */
  private static final byte[] ZEROS = new byte[0];

  /** Current path of the file; changes when it is renamed. */
  private Path path;

  /** The durable content; empty if the file has no unsynced changes. */
  private Optional<byte[]> durable = Optional.empty();

  private final List<Change> pending = new ArrayList<>();

  /** A write at an offset or, if {@code bytes} is null, a change of the file's length. */
  private static final class Change {
    final long offset;
    final long end;
    final byte[] bytes;

    Change(long offset, long end, byte[] bytes) {
      this.offset = offset;
      this.end = end;
      this.bytes = bytes;
    }

    boolean resizes() {
      return bytes == null;
    }
  }

  private LostFile(Path path) {
    this.path = path;
  }

  /** Returns a new, empty file. */
  static LostFile ofNewFile(Path path) {
    LostFile file = new LostFile(path);
    file.durable = Optional.of(new byte[0]);
    return file;
  }

  /** Returns a file whose whole content is durable. */
  static LostFile ofExistingFile(Path path) {
    return new LostFile(path);
  }

  Path path() {
    return path;
  }

  void setPath(Path to) {
    path = to;
  }

  /** Records a write. Must be called before the bytes are written. */
  void beforeWrite(long at, byte[] from, int offset, int bytes) throws IOException {
    saveDurableContent();
    boolean zero = true;
    for (int i = offset; zero && i < offset + bytes; i++) {
      zero = from[i] == 0;
    }
    byte[] content = zero ? ZEROS : Arrays.copyOfRange(from, offset, offset + bytes);
    pending.add(new Change(at, at + bytes, content));
  }

  /** Records a change of length. Must be called before the length changes. */
  void beforeResize(long bytes) throws IOException {
    saveDurableContent();
    pending.add(new Change(bytes, bytes, null));
  }

  /** Marks the whole content as durable, including data written through a mapping. */
  void markDurable() {
    durable = Optional.empty();
    pending.clear();
  }

  private void saveDurableContent() throws IOException {
    if (durable.isEmpty()) {
      durable = Optional.of(Files.readAllBytes(path));
    }
  }

  /** Writes the content after a power loss. */
  void afterPowerLoss(Path target, UnsyncedDataLoss loss) throws IOException {
    if (durable.isEmpty()) {
      Files.copy(path, target);
    } else {
      byte[] current = Files.readAllBytes(path);
      Files.write(target, afterPowerLoss(durable.get(), current, loss));
    }
  }

  private byte[] afterPowerLoss(byte[] before, byte[] current, UnsyncedDataLoss loss) {
    List<Change> changes = new ArrayList<>(pending);
    changes.add(new Change(current.length, current.length, null));
    long length = before.length;
    for (Change change : changes.subList(0, loss.survivingPrefix(changes.size()))) {
      length = change.resizes() ? change.offset : Math.max(length, change.end);
    }
    byte[] content = new byte[(int) length];
    SplittableRandom noise = loss.noise();
    for (int at = 0; at < content.length; at += SECTOR_BYTES) {
      int end = Math.min(content.length, at + SECTOR_BYTES);
      List<Change> overlapping = overlappingChanges(changes, at, end);
      int versions = overlapping.size() + (isMapped(at, end, before, overlapping, current) ? 1 : 0);
      int chosen = loss.survivingPrefix(versions);
      if (chosen > overlapping.size()) {
        copy(current, 0, content, at, end);
      } else if (chosen == 0 && at >= before.length && noise != null) {
        byte[] stale = new byte[end - at];
        noise.nextBytes(stale);
        copy(stale, at, content, at, end);
      } else {
        replay(content, at, end, before, overlapping.subList(0, chosen));
      }
    }
    return content;
  }

  private static List<Change> overlappingChanges(List<Change> changes, int at, int end) {
    List<Change> overlapping = new ArrayList<>();
    for (Change change : changes) {
      if (change.offset < end && (change.resizes() || change.end > at)) {
        overlapping.add(change);
      }
    }
    return overlapping;
  }

  /** Whether the sector has content that was written through a mapping. */
  private static boolean isMapped(
      int at, int end, byte[] before, List<Change> overlapping, byte[] current) {
    byte[] tracked = new byte[SECTOR_BYTES];
    int known = Math.min(end, current.length);
    if (known <= at) {
      return false;
    }
    replay(tracked, at, at, end, before, overlapping);
    return Arrays.mismatch(tracked, 0, known - at, current, at, known) >= 0;
  }

  private static void replay(byte[] content, int at, int end, byte[] before, List<Change> changes) {
    replay(content, 0, at, end, before, changes);
  }

  /** Applies the changes to a range of the file; {@code content} begins at {@code origin}. */
  @SuppressWarnings("ReferenceEquality") // ZEROS is a marker.
  private static void replay(
      byte[] content, int origin, int at, int end, byte[] before, List<Change> changes) {
    copy(before, -origin, content, at - origin, end - origin);
    for (Change change : changes) {
      int first = (int) Math.max(at, Math.min(end, change.offset));
      int last = change.resizes() ? end : (int) Math.min(end, change.end);
      if (change.resizes() || change.bytes == ZEROS) {
        Arrays.fill(content, first - origin, Math.max(first, last) - origin, (byte) 0);
      } else {
        copy(change.bytes, (int) change.offset - origin, content, at - origin, end - origin);
      }
    }
  }

  /** Copies a range; {@code from} begins at {@code fromAt}. */
  private static void copy(byte[] from, int fromAt, byte[] to, int at, int end) {
    int first = Math.max(at, fromAt);
    int last = Math.min(end, fromAt + from.length);
    if (first < last) {
      System.arraycopy(from, first - fromAt, to, first, last - first);
    }
  }
}
