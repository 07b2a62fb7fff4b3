package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.Journal;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.run.BatchRange;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Rebuilds a consistent ledger from the files in the folder: a chain of intact runs from the first
 * batch on, then all later batches of the journal. A clean stop and a crash are recovered in the
 * same way.
 */
public final class Recovery {
  private final StoreFolder folder;
  private final StoreSettings settings;
  private final EntryCodec entries;
  private final WriteWire batches;
  private final Consumer<String> notices;
  private final Scrubber scrubber;
  private final RunChain chain;

  public Recovery(
      StoreFolder folder, StoreSettings settings, EntryCodec entries, Consumer<String> notices) {
    this.folder = folder;
    this.settings = settings;
    this.entries = entries;
    this.batches = new WriteWire(entries);
    this.notices = notices;
    this.scrubber = new Scrubber(folder.disk(), true, notices);
    this.chain = new RunChain(folder, entries, scrubber, notices);
  }

  /** A ledger and the journal that continues it. */
  public static final class Recovered {
    private final int format;
    private final Tables tables;
    private final Journal journal;
    private final long flushed;
    private final List<BatchRange> holes;

    /**
     * Creates an instance.
     *
     * @param format the folder's format version
     * @param flushed the last batch that is in a run, or missing
     * @param holes the missing batch ranges, for which the ledger has not been repaired yet
     */
    public Recovered(
        int format, Tables tables, Journal journal, long flushed, List<BatchRange> holes) {
      this.format = format;
      this.tables = tables;
      this.journal = journal;
      this.flushed = flushed;
      this.holes = holes;
    }

    public int format() {
      return format;
    }

    public Tables tables() {
      return tables;
    }

    public Journal journal() {
      return journal;
    }

    public long flushed() {
      return flushed;
    }

    public List<BatchRange> holes() {
      return holes;
    }
  }

  public Recovered recover() throws IOException, StoreException {
    boolean begun = FormatFile.isSet(folder);
    int format = begun ? FormatFile.check(folder, scrubber) : FormatFile.FIRST;
    LocalisedFileNames.correct(folder, entries);
    try {
      chain.build();
      holeBeforeJournal(begun);
      chain.clearUnsealed();
      Tables tables = new Tables(new LayeredCells(new Memtable(), chain.runs()), entries);
      long flushed = chain.next() - 1;
      Journal journal =
          Journal.open(
              folder,
              settings,
              flushed,
              new Replay(folder, batches, tables, chain.mistakes()),
              tables::lastArrival,
              notices);
      if (!begun) {
        FormatFile.set(folder, format);
      }
      return new Recovered(format, tables, journal, flushed, List.copyOf(chain.holes()));
    } catch (IOException | StoreException | RuntimeException | Error e) {
      chain.close();
      throw e;
    }
  }

  /**
   * Finds the batches that are missing between the runs and the journal. If the entire journal is
   * gone, one batch is marked as missing, so that the loss stays known until it is repaired.
   */
  private void holeBeforeJournal(boolean begun) throws IOException {
    long first = Journal.firstBatch(folder);
    if (first == 0 && begun) {
      chain.missingUntil(chain.next() + 1);
    } else if (first > chain.next()) {
      chain.missingUntil(first);
    }
    if (!chain.holes().isEmpty()) {
      notices.accept(
          "parts of the ledger in %s are lost (batches %s); peers resend what they have; see echofield ledger repair"
              .formatted(
                  folder.root(),
                  chain.holes().stream()
                      .map(hole -> hole.first() + " to " + hole.last())
                      .collect(Collectors.joining(", "))));
    }
  }
}
