package io.echofield.swarmkit.store.mapdb.run;

import io.echofield.swarmkit.store.mapdb.cell.Bloom;
import io.echofield.swarmkit.store.mapdb.cell.Cell;
import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.mapdb.DB;
import org.mapdb.DBException;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;
import org.mapdb.StoreDirect;
import org.mapdb.volume.MappedFileVol;
import org.mapdb.volume.RandomAccessFileVol;
import org.mapdb.volume.Volume;

/**
 * Writes a run from sorted cells with MapDB's data pump, and seals it.
 *
 * <p>A mapped page cannot report a full disk when it is written, so space is allocated before each
 * part. A run is valid once its checksum file (seal) is in place; the next open deletes the files
 * of an unfinished one. Not thread-safe; an interrupt makes the build fail.
 */
public final class RunBuilder {
  private static final int PAGE_SHIFT = 20;
  private static final int PAGE_BYTES = 1 << PAGE_SHIFT;

  /** The smallest size of a run. */
  public static final long RUN_BYTES_MIN = 2L << 20;

  /** The space that MapDB takes for a new file. */
  private static final long INITIAL_FILE_BYTES = 3L * PAGE_BYTES;

  /** Number of cell bytes written between two space allocations. */
  private static final int ALLOCATION_STEP_BYTES = 128 << 10;

  /** Maximum storage overhead per cell, across the leaves and inner nodes of the tree. */
  private static final int CELL_OVERHEAD_BYTES = 64;

  private final RunFiles files;
  private final BatchRange span;
  private final BooleanSupplier cancelled;
  private long count;
  private long bloomKeys;
  private long removedEntries;

  private RunBuilder(RunFiles files, BatchRange span, BooleanSupplier cancelled) {
    this.files = files;
    this.span = span;
    this.cancelled = cancelled;
  }

  /** Returns the file access for MapDB: mapped if addresses have 64 bits. */
  static Volume volume(Path file, boolean readOnly) {
    boolean is64Bit = System.getProperty("os.arch", "").contains("64");
    return is64Bit
        ? new MappedFileVol(file.toFile(), readOnly, 0, PAGE_SHIFT, false, 0, true)
        : new RandomAccessFileVol(file.toFile(), readOnly, 0, 0);
  }

  /**
   * Builds and seals a run.
   *
   * @param cells sorted, each key once
   * @param bloomKeysMax upper bound of the number of keys that are {@link Run#isBloomKey}
   * @param cancelled polled regularly; true ends the build
   * @return false if the build was cancelled, which leaves no files
   * @throws IOException if the disk fails or is full; no valid run has changed
   */
  static boolean build(
      RunFiles files,
      BatchRange span,
      Iterator<Cell> cells,
      long bloomKeysMax,
      BooleanSupplier cancelled)
      throws IOException {
    return new RunBuilder(files, span, cancelled).build(cells, bloomKeysMax);
  }

  /** Returns the disk space that is enough to merge these runs, which stay until it is done. */
  public static long bytesToMerge(List<Run> runs) {
    // A Bloom filter uses 10 bits per key, and twice its size is reserved.
    return runs.stream().mapToLong(run -> run.bytes() + 2 * run.bloomKeys()).sum()
        + INITIAL_FILE_BYTES
        + PAGE_BYTES;
  }

  /** Builds and seals a run with all cells of a memtable, which does not change. */
  public static void build(RunFiles files, BatchRange span, Memtable memtable) throws IOException {
    var _ =
        build(files, span, memtable.iteratorFrom(new byte[0], true), memtable.size(), () -> false);
  }

  private boolean build(Iterator<Cell> cells, long bloomKeysMax) throws IOException {
    files.makeFolder();
    Path temporary = files.temporary(span);
    boolean complete = false;
    try (DiskFile file = files.disk().openToWrite(temporary)) {
      try {
        file.setLength(0);
        complete = fill(file, temporary, cells, bloomKeysMax);
        if (complete) {
          file.force();
          files.seal(span, RunChecksums.of(file, span));
        }
      } finally {
        if (!complete) {
          // A mapping may keep the deleted file alive for a while: free its space now.
          file.setLength(0);
        }
      }
    } finally {
      if (!complete) {
        files.disk().delete(temporary);
      }
    }
    return complete;
  }

  private boolean fill(DiskFile file, Path temporary, Iterator<Cell> cells, long bloomKeysMax)
      throws IOException {
    Preallocator space = new Preallocator(file);
    space.allocateUpTo(INITIAL_FILE_BYTES);
    Volume volume = openForWriting(temporary);
    try {
      DB db = DBMaker.volumeDB(volume, false).concurrencyDisable().fileSyncDisable().make();
      StoreDirect store = (StoreDirect) db.getStore();
      Bloom bloom = Bloom.forKeys(bloomKeysMax);
      if (!pump(db, store, volume, space, bloom, cells)) {
        return false;
      }
      space.allocateUpTo(store.getTotalSize() + 2L * bloom.bits().length + INITIAL_FILE_BYTES);
      volume.ensureAvailable(space.allocatedBytes);
      db.atomicVar(Run.BLOOM, Serializer.BYTE_ARRAY, bloom.bits()).create();
      db.atomicLong(Run.COUNT, count).create();
      db.atomicLong(Run.BLOOM_KEYS, bloomKeys).create();
      if (removedEntries > 0) {
        db.atomicLong(Run.REMOVED_ENTRIES, removedEntries).create();
      }
      long used = store.getTotalSize();
      db.close();
      file.setLength(used);
      return true;
    } catch (DBException | InternalError e) {
      // InternalError: the disk refused a mapped page.
      throw new IOException("MapDB cannot write " + temporary + ": " + e, e);
    } finally {
      volume.close();
    }
  }

  private static Volume openForWriting(Path file) throws IOException {
    try {
      return volume(file, false);
    } catch (DBException e) {
      // The process has no file descriptor left, or the thread was interrupted.
      throw new IOException("MapDB cannot open " + file + ": " + e.getCause(), e);
    }
  }

  private boolean pump(
      DB db,
      StoreDirect store,
      Volume volume,
      Preallocator space,
      Bloom bloom,
      Iterator<Cell> cells)
      throws IOException {
    DB.TreeMapSink<byte[], byte[]> sink =
        db.treeMap(Run.CELLS, Serializer.BYTE_ARRAY_DELTA, Serializer.BYTE_ARRAY).createFromSink();
    long part = ALLOCATION_STEP_BYTES;
    while (cells.hasNext()) {
      Cell cell = cells.next();
      part += cell.key().length + cell.value().length + CELL_OVERHEAD_BYTES;
      if (part >= ALLOCATION_STEP_BYTES) {
        if (cancelled.getAsBoolean()) {
          return false;
        }
        // Allow extra space, because MapDB may still buffer cells of the previous chunk.
        space.allocateUpTo(store.getTotalSize() + 2 * part + INITIAL_FILE_BYTES);
        volume.ensureAvailable(space.allocatedBytes);
        part = 0;
      }
      if (Run.isBloomKey(cell.key())) {
        bloom.add(cell.key());
        bloomKeys++;
      }
      sink.put(cell.key(), cell.value());
      count++;
      removedEntries += cell.isTombstone() && cell.key()[0] == CellKeys.ENTRY ? 1 : 0;
    }
    var _ = sink.create();
    return true;
  }

  /** Allocates space ahead by writing zeros. */
  private static final class Preallocator {
    private final DiskFile file;
    private final byte[] zeros = new byte[PAGE_BYTES];
    private long allocatedBytes;

    Preallocator(DiskFile file) {
      this.file = file;
    }

    void allocateUpTo(long bytes) throws IOException {
      while (allocatedBytes < bytes) {
        file.write(allocatedBytes, zeros, 0, PAGE_BYTES);
        allocatedBytes += PAGE_BYTES;
      }
    }
  }
}
