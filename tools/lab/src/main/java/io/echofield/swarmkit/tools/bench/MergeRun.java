package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Merges entries one by one, as from a link, into a ledger whose store is in memory. Not
 * thread-safe.
 *
 * <p>Writes that a node's driver would commit to disk go to the heap, in groups as large as a
 * commit may be.
 */
final class MergeRun {
  /** Entries per commit, as in the driver: 1,000 writes, about four per entry. */
  static final int COMMIT_ENTRIES = 250;

  /** Accepts every signature, for the comparison with baselines that do not sign. */
  static final Verifier TRUSTING_VERIFIER =
      new Verifier() {
        @Override
        public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
          return true;
        }

        @Override
        public Author author(Bytes publicKey) {
          return new Author(publicKey.slice(0, Author.BYTES));
        }
      };

  private final EntryCodec codec;
  private final HeapLedger store = new HeapLedger();
  private final Ledger ledger;
  private final List<Ledger.MergeResult> uncommitted = new ArrayList<>();

  /**
   * Creates an empty ledger.
   *
   * @param members the members whose keys are known, as in an open swarm
   */
  MergeRun(SwarmHash hash, EntryCodec codec, Verifier verifier, List<? extends Signer> members) {
    this.codec = codec;
    RosterState roster = new RosterState(hash, verifier, Optional.empty(), members.getFirst());
    members.forEach(member -> roster.learnKey(member.publicKey()));
    this.ledger = new Ledger(hash, roster, store, List.of(), LiveDigest.EMPTY, 0, Floor.NONE);
  }

  /** Parses, hashes and merges an entry; returns false if it was known. */
  boolean merge(Bytes canonical) {
    Entry entry =
        codec
            .decode(canonical)
            .fold(
                decoded -> decoded,
                reason -> {
                  throw new IllegalArgumentException("invalid entry in the workload: " + reason);
                });
    Optional<Ledger.MergeResult> merged = ledger.merge(entry);
    merged.ifPresent(uncommitted::add);
    if (uncommitted.size() == COMMIT_ENTRIES) {
      commit();
    }
    return merged.isPresent();
  }

  void commit() {
    uncommitted.forEach(merged -> store.append(merged.stored()));
    for (Ledger.MergeResult merged : uncommitted) {
      merged.task().ifPresent(key -> store.live(key, merged.liveEntries()));
    }
    uncommitted.clear();
    ledger.onCommitted();
  }

  /**
   * Checks that the store has all entries of the workload, and that no task is open.
   *
   * @throws IllegalStateException if an entry is missing or a task is still open
   */
  void requireSettled(int entries) {
    if (store.size() != entries || ledger.index().openTasks() != 0) {
      throw new IllegalStateException(
          Texts.format(
              "merged %d entries, but the store has %d and %d tasks are open",
              entries, store.size(), ledger.index().openTasks()));
    }
  }

  /** The ledger, including entries that are not committed yet. */
  Ledger ledger() {
    return ledger;
  }
}
