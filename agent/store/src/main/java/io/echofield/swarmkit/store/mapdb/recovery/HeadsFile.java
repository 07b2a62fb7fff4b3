package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.store.Crc;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records outside the journal how far the store has got, which a damaged journal cannot tell: the
 * last batch with entries, and the highest sequence number of this node's logs and of each log with
 * orders.
 *
 * <p>The file is overwritten after a commit, and synced only the first time and before this node
 * starts an action. So it may be behind the journal, but is never ahead of an intact one. The store
 * also works without it. Not thread-safe.
 *
 * <p>Format, big-endian: CRC-32C (4 bytes) of the rest, its length (4), the batch (8), the current
 * heads and, after a loss, the heads at that time. Heads are a count (4), then log (10) and
 * sequence number (8) of each.
 */
public final class HeadsFile {
  private static final Logger LOG = LoggerFactory.getLogger(HeadsFile.class);

  /** The file fits in one disk block, so it needs no further space. */
  private static final int BYTES_MAX = 4_096;

  /** Maximum number of logs. The one that has been silent for longest is dropped. */
  private static final int LOGS_MAX = 100;

  private static final int HEADER_BYTES = 8;
  private static final int PAGE_ENTRIES = 256;

  private final Disk disk;
  private final Path path;
  private final ByteBuffer buffer = ByteBuffer.allocate(BYTES_MAX);
  private final Map<LogId, Long> heads = BoundedMap.lru(LOGS_MAX);
  private Optional<SortedMap<LogId, Long>> headsAtLoss = Optional.empty();
  private long lastBatch;
  private boolean isIntact;
  private boolean isDamaged;
  private Optional<DiskFile> file = Optional.empty();

  HeadsFile(StoreFolder folder) {
    this.disk = folder.disk();
    this.path = folder.root().resolve("heads");
  }

  void load() {
    try {
      byte[] content = disk.read(path);
      ByteBuffer stored = ByteBuffer.wrap(Arrays.copyOf(content, BYTES_MAX));
      int crc = stored.getInt();
      int end = HEADER_BYTES + stored.getInt();
      boolean hasHeader = end > HEADER_BYTES && end <= BYTES_MAX;
      isDamaged = content.length > 0 && !hasHeader;
      isIntact = hasHeader && crc == Crc.of(stored.array(), Integer.BYTES, end);
      if (isIntact) {
        lastBatch = stored.getLong();
        heads.putAll(readHeads(stored));
        if (stored.position() < end) {
          headsAtLoss = Optional.of(new TreeMap<>(readHeads(stored)));
        }
      }
    } catch (IOException e) {
      LOG.debug("file={} state=not-read reason=\"{}\"", path, e.toString());
    }
  }

  /** Whether the file began with zeros or junk. An interrupted update leaves neither. */
  boolean isDamaged() {
    return isDamaged;
  }

  /** Returns a batch that was durable; 0 if none is known. */
  long lastBatch() {
    return lastBatch;
  }

  /** See {@link Restored#headsAtLoss}. */
  public Optional<SortedMap<LogId, Long>> headsAtLoss() {
    return headsAtLoss;
  }

  /** Records a durable batch. A batch without entries, as on an idle node, costs no write. */
  public void onCommitted(long batch, List<Write> writes) {
    long ownSeq = 0;
    for (Write write : writes) {
      if (write instanceof Write.Counter counter && counter.name() == Write.Counter.Name.OWN_SEQ) {
        ownSeq = counter.value();
      }
    }
    boolean changed = batch < lastBatch || isDamaged;
    isDamaged = false;
    boolean startsAction = false;
    for (Write write : writes) {
      if (write instanceof Write.Append append) {
        changed = true;
        Entry entry = append.stored().entry();
        add(entry, ownSeq);
        startsAction |=
            ownSeq > 0 && entry.body() instanceof Body.Life life && life.phase() == Phase.RUNNING;
      }
    }
    if (changed) {
      lastBatch = batch;
      save(startsAction || file.isEmpty());
    }
  }

  /** Keeps the heads of this moment. The remaining entries make up for a file that was behind. */
  void onLoss(Tables tables) {
    Map<LogId, Long> recorded = new LinkedHashMap<>(heads);
    List<StoredEntry> page = tables.arrivals(0, PAGE_ENTRIES);
    while (!page.isEmpty()) {
      page.forEach(stored -> add(stored.entry(), 0));
      page = tables.arrivals(page.getLast().arrival(), PAGE_ENTRIES);
    }
    recorded.forEach((log, seq) -> heads.merge(log, seq, Math::max));
    headsAtLoss = Optional.of(new TreeMap<>(heads));
    save(true);
  }

  private void add(Entry entry, long ownSeq) {
    // The store does not know its node. Another log's entry with the same number does no harm.
    if (entry.seq() == ownSeq || isOrder(entry)) {
      heads.merge(entry.log(), entry.seq(), Math::max);
    }
  }

  /** Whether an entry can make another node run a task. */
  private static boolean isOrder(Entry entry) {
    return switch (entry.body()) {
      case Body.Create create -> !create.target().equals(Optional.of(entry.author()));
      case Body.Edit _, Body.Reopen _ -> true;
      case Body.Life _,
          Body.Cancel _,
          Body.Approve _,
          Body.Note _,
          Body.Result _,
          Body.EpochStart _,
          Body.RosterItem _ ->
          false;
    };
  }

  private void save(boolean sync) {
    buffer.position(HEADER_BYTES).putLong(lastBatch);
    writeHeads(heads);
    headsAtLoss.ifPresent(this::writeHeads);
    int end = buffer.position();
    buffer.putInt(Integer.BYTES, end - HEADER_BYTES);
    buffer.putInt(0, Crc.of(buffer.array(), Integer.BYTES, end));
    try {
      if (file.isEmpty()) {
        if (!isIntact) {
          disk.delete(path); // A part of an unreadable block cannot be overwritten.
        }
        file = Optional.of(disk.openToWrite(path));
        disk.forceFolder(path.getParent());
      }
      file.get().write(0, buffer.array(), 0, end);
      if (sync) {
        file.get().force();
      }
    } catch (IOException e) {
      LOG.debug("file={} state=not-saved reason=\"{}\"", path, e.toString());
    }
  }

  private void writeHeads(Map<LogId, Long> seqByLog) {
    buffer.putInt(seqByLog.size());
    seqByLog.forEach((log, seq) -> buffer.put(log.key().toArray()).putLong(seq));
  }

  private static Map<LogId, Long> readHeads(ByteBuffer stored) {
    Map<LogId, Long> seqByLog = new LinkedHashMap<>();
    byte[] key = new byte[LogId.KEY_BYTES];
    for (int left = stored.getInt(); left > 0; left--) {
      stored.get(key);
      seqByLog.put(LogId.ofKey(Bytes.copyOf(key)), stored.getLong());
    }
    return seqByLog;
  }

  public void close() throws IOException {
    if (file.isPresent()) {
      file.get().close();
    }
  }
}
