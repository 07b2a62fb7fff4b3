package io.echofield.swarmkit.store.mapdb.verify;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.Progress;
import java.util.List;
import java.util.Optional;

/**
 * Checks that each log's stored state matches its entries, and that its head signature matches
 * their hash chain. Single-use.
 *
 * <p>The chain of a forked log is not checked: more than one branch may be valid.
 */
final class LogsCheck {
  private static final int PAGE_ENTRIES = 512;

  private final StoreView view;
  private final SwarmHash hash;
  private final Verifier verifier;
  private final StoreCheck.Faults faults;
  private final Progress progress;
  private long logCount;
  private long entryCount;
  private long missingCount;

  LogsCheck(
      StoreView view,
      SwarmHash hash,
      Verifier verifier,
      StoreCheck.Faults faults,
      Progress progress) {
    this.view = view;
    this.hash = hash;
    this.verifier = verifier;
    this.faults = faults;
    this.progress = progress;
  }

  long count() {
    return logCount;
  }

  /** Returns the total number of entries missing from gaps in the logs. */
  long missingCount() {
    return missingCount;
  }

  /** Checks every log; {@code totalEntries} is the total number of entries. */
  void check(List<LogState> states, Floor floor, long totalEntries) {
    for (LogState log : states) {
      logCount++;
      missingCount += log.maxSeq() - log.held().countTo(log.maxSeq());
      check(log, floor, totalEntries);
    }
    if (entryCount != totalEntries) {
      faults.add(
          "the logs",
          Texts.format(
              "%d entries belong to logs, but the store contains %d", entryCount, totalEntries));
    }
  }

  private void check(LogState state, Floor floor, long totalEntries) {
    LogState counted = floor.state(state.log());
    Floor.Mark mark = floor.mark(state.log());
    Bytes chain = mark.chain();
    long chainSeq = mark.seq();
    Optional<HeadSig> proof = state.proof();
    boolean chained = !state.isForked();
    long next = 1;
    List<StoredEntry> page = page(state.log(), next);
    while (!page.isEmpty()) {
      for (StoredEntry stored : page) {
        EntryId id = stored.entry().id();
        counted = floor.forgets(stored.entry()) ? counted : counted.plus(stored.entry());
        entryCount++;
        if (stored.entry().seq() <= mark.seq()) {
          continue;
        }
        chained &= stored.entry().seq() == ++chainSeq;
        chain = chained ? hash.chain(chain, id) : chain;
        if (chained && proof.isPresent() && proof.get().seq() == chainSeq) {
          check(state.log(), proof.get(), chain);
        }
      }
      progress.report("checking logs", entryCount, totalEntries);
      next = page.getLast().entry().seq() + 1;
      page = page(state.log(), next);
    }
    if (!counted.held().equals(state.held())
        || counted.count() != state.count()
        || !counted.sum().equals(state.sum())) {
      faults.add(
          "log " + name(state.log()),
          Texts.format(
              "expected %d entries up to sequence number %d, found %d up to %d",
              state.count(), state.maxSeq(), counted.count(), counted.maxSeq()));
    }
    long prefix = counted.held().contiguousEndAfter(mark.seq(), counted.maxSeq());
    if (proof.isPresent() && proof.get().seq() > prefix) {
      faults.add(
          "log " + name(state.log()),
          Texts.format(
              "the head signature covers %d entries, but only the first %d are stored",
              proof.get().seq(), prefix));
    }
  }

  /**
   * Reads the next page of a log. Never splits a sequence number between pages, so that the
   * branches of a fork stay together.
   */
  private List<StoredEntry> page(LogId log, long from) {
    return view.read(tables -> {
      List<StoredEntry> first = tables.log(log, from, Entry.SEQ_MAX, 1);
      long start = first.isEmpty() ? from : first.getFirst().entry().seq();
      return tables.log(log, start, start + PAGE_ENTRIES - 1, Integer.MAX_VALUE);
    });
  }

  private void check(LogId log, HeadSig proof, Bytes chain) {
    if (!proof.chain().equals(chain)) {
      faults.add(
          "log " + name(log),
          Texts.format(
              "the head signature at entry %d does not match the stored entries", proof.seq()));
    } else if (!proof.publicKey().isEmpty() && !isValidSignature(log.author(), proof)) {
      faults.add(
          "log " + name(log),
          Texts.format("the head signature at entry %d is not valid", proof.seq()));
    }
  }

  private boolean isValidSignature(Author author, HeadSig proof) {
    Bytes input = hash.headSignInput(proof.log(), proof.seq(), proof.chain());
    return verifier.author(proof.publicKey()).equals(author)
        && verifier.verify(proof.publicKey(), input, proof.signature());
  }

  private static String name(LogId log) {
    return Texts.format("%s epoch %08x", log.author(), log.epoch());
  }
}
