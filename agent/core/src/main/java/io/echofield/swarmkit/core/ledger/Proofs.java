package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Signs this node's log and verifies the head signatures of others.
 *
 * <p>A head signature verifies a log prefix if its chain value matches the value recomputed from
 * the stored entries. In a forked log, it identifies one of up to {@value #BRANCHES_MAX} branches.
 * Not thread-safe.
 */
public final class Proofs {
  /**
   * Maximum number of branches tracked in a forked log. A log with more stays unverified after the
   * fork.
   */
  public static final int BRANCHES_MAX = 16;

  /**
   * Maximum number of head signatures kept for logs that have no entries yet, one per log. Further
   * ones are dropped and requested again.
   */
  public static final int DEFERRED_MAX = 1_024;

  private static final int PAGE_ENTRIES = 512;

  /**
   * Number of new entries per page read for a checkpoint, which limits the reads that one frame
   * causes.
   */
  private static final int ENTRIES_PER_CHECKPOINT = 128;

  // Set at construction.
  private final SwarmHash hash;
  private final Ledger ledger;
  private final RosterState roster;
  private final Verifier verifier;
  private final Signer signer;
  // Head signatures that arrived before any entry of their log.
  private final SortedMap<LogId, HeadSig> deferredByLog = new TreeMap<>();

  /**
   * Cached chain values beyond each log's verified prefix, by sequence number: one per page, plus
   * the newest. They avoid rereading a long log in one step when its last entry arrives.
   */
  private final SortedMap<LogId, NavigableMap<Long, Bytes>> checkpoints = new TreeMap<>();

  public Proofs(
      SwarmHash hash, Ledger ledger, RosterState roster, Verifier verifier, Signer signer) {
    this.hash = hash;
    this.ledger = ledger;
    this.roster = roster;
    this.verifier = verifier;
    this.signer = signer;
  }

  /**
   * Signs this node's own log up to {@code seq}, whose chain is {@code chain}; empty if that prefix
   * is already verified. The chain covers what this node wrote, not what is stored: others may have
   * forged entries in this log.
   */
  public Optional<LogState> sign(LogId own, long seq, Bytes chain) {
    if (seq <= ledger.log(own).verifiedSeq()) {
      return Optional.empty();
    }
    Bytes signature = signer.sign(hash.headSignInput(own, seq, chain));
    Bytes publicKey = roster.isOpen() ? signer.publicKey() : Bytes.EMPTY;
    return Optional.of(ledger.storeProof(new HeadSig(own, seq, chain, signature, publicKey)));
  }

  /**
   * Whether a log may have more than {@link #BRANCHES_MAX} branches. Each forked entry can double
   * their number.
   */
  public static boolean hasTooManyBranches(LogState log) {
    return log.forkedEntryCount() > Integer.numberOfTrailingZeros(BRANCHES_MAX);
  }

  /**
   * Returns the chain value of a log at {@code seq}; empty if there is a gap or more than one
   * branch.
   */
  public Optional<Bytes> chainAt(LogId log, long seq) {
    LogState state = ledger.log(log);
    if (seq < verifiedSeq(state) || seq > ledger.contiguousSeq(state)) {
      return Optional.empty();
    }
    List<Bytes> chains = chainsAfterProof(state, seq);
    return chains.size() == 1 ? Optional.of(chains.getFirst()) : Optional.empty();
  }

  /**
   * Returns whether the chain value at {@code seq} differs from that of every branch after the
   * signed prefix; false if a gap or too many branches prevent the check.
   */
  public boolean divergesFrom(HeadSig from, long seq, Bytes chain) {
    List<Bytes> chains = chains(ledger.log(from.log()), Optional.of(from), seq);
    return !chains.isEmpty() && !chains.contains(chain);
  }

  /**
   * Applies a peer's head signature. Returns the log's new state if the signature is greater than
   * the stored one or verifies more entries; otherwise empty. A signature for a log without entries
   * may be deferred. The greatest is kept even if it verifies nothing here, so that all nodes
   * converge on it.
   */
  public Optional<LogState> acceptSignature(HeadSig sig) {
    LogState state = ledger.log(sig.log());
    if (!(state.isOlderThan(sig) || isVerifiable(sig)) || !isValidSignature(sig)) {
      return Optional.empty();
    }
    if (state.count() == 0) {
      HeadSig known = deferredByLog.get(sig.log());
      if (known == null ? deferredByLog.size() < DEFERRED_MAX : known.seq() < sig.seq()) {
        deferredByLog.put(sig.log(), sig);
      }
      return Optional.empty();
    }
    ledger.storeSignature(sig);
    tryVerify(sig);
    return stateIfChanged(state);
  }

  /** Applies a head signature to the {@link SkippedEntries}, without storing it. */
  public void acceptInMemory(HeadSig sig) {
    if (ledger.skipped().seenLog(sig.log()).isOlderThan(sig) && isValidSignature(sig)) {
      ledger.skipped().add(sig);
    }
  }

  private Optional<LogState> stateIfChanged(LogState before) {
    return Optional.of(ledger.log(before.log())).filter(after -> !after.equals(before));
  }

  private void tryVerify(HeadSig sig) {
    if (isVerifiable(sig) && matches(sig)) {
      ledger.storeProof(sig);
      checkpoints.remove(sig.log());
    }
  }

  /**
   * Returns whether a signature covers more than the verified prefix, and no entry under it is
   * missing.
   */
  private boolean isVerifiable(HeadSig sig) {
    LogState state = ledger.log(sig.log());
    return sig.seq() > state.verifiedSeq()
        && sig.seq() >= verifiedSeq(state)
        && ledger.contiguousSeq(state) >= sig.seq();
  }

  /** Returns the highest sequence number of a log that a head signature or the floor verifies. */
  private long verifiedSeq(LogState state) {
    return Math.max(state.verifiedSeq(), ledger.floor().mark(state.log()).seq());
  }

  /** Verifies a log's head signature again after the floor was raised. */
  public void onFloorRaised(LogId log) {
    ledger.skipped().clear();
    checkpoints.remove(log);
    Optional.ofNullable(deferredByLog.remove(log)).ifPresent(ledger::storeSignature);
    ledger.log(log).signature().ifPresent(this::tryVerify);
  }

  /**
   * Returns the chain value at {@code seq} on the verified branch of a forked log; empty if that is
   * unknown. Reads the log from the floor on.
   */
  public Optional<Bytes> verifiedChain(LogId log, long seq) {
    LogState state = ledger.log(log);
    HeadSig proof = state.proof().orElseThrow();
    if (seq == proof.seq()) {
      return Optional.of(proof.chain());
    }
    List<Bytes> chains = chains(state, Optional.empty(), seq);
    return chains.stream()
        .filter(chain ->
            chains.size() == 1 || chains(state, seq, chain, proof.seq()).contains(proof.chain()))
        .findFirst();
  }

  /**
   * Returns whether a branch of the log matches the signature's chain value. If no branch after the
   * last proof matches, the log is searched from its start: the author may have signed two
   * branches, and all nodes must agree on the higher signature, whichever they saw first.
   */
  private boolean matches(HeadSig sig) {
    LogState state = ledger.log(sig.log());
    return chainsAfterProof(state, sig.seq()).contains(sig.chain())
        || (state.isForked() && chains(state, Optional.empty(), sig.seq()).contains(sig.chain()));
  }

  /**
   * Retries a deferred signature verification after an entry arrived; returns the log's new state
   * if it changed.
   */
  public Optional<LogState> retry(Entry entry) {
    HeadSig early = deferredByLog.remove(entry.log());
    if (early != null) {
      return acceptSignature(early);
    }
    LogState before = ledger.log(entry.log());
    addCheckpoint(before, entry);
    before.signature().filter(sig -> entry.seq() <= sig.seq()).ifPresent(this::tryVerify);
    return stateIfChanged(before);
  }

  private void addCheckpoint(LogState state, Entry added) {
    // The own log needs no checkpoints: this node signs what it wrote, not what is stored.
    if (state.isForked() || state.log().author().equals(signer.author())) {
      return;
    }
    long last = checkpoint(state, Long.MAX_VALUE).map(Map.Entry::getKey).orElse(verifiedSeq(state));
    long next = Math.min(last + PAGE_ENTRIES, ledger.contiguousSeq(state));
    if (added.seq() == last + 1) {
      for (Bytes chain : chainsAfterProof(state, last)) {
        putCheckpoint(state.log(), added.seq(), hash.chain(chain, added.id()));
      }
    } else if (added.seq() % ENTRIES_PER_CHECKPOINT == 0 && next > last) {
      chainsAfterProof(state, next).forEach(chain -> putCheckpoint(state.log(), next, chain));
    }
  }

  private void putCheckpoint(LogId log, long seq, Bytes chain) {
    NavigableMap<Long, Bytes> known = checkpoints.computeIfAbsent(log, any -> new TreeMap<>());
    if ((seq - 1) % PAGE_ENTRIES != 0) {
      known.remove(seq - 1);
    }
    known.put(seq, chain);
  }

  /**
   * Returns the last checkpoint up to {@code seq}. A forked log has none: it has several chains.
   */
  private Optional<Map.Entry<Long, Bytes>> checkpoint(LogState state, long seq) {
    NavigableMap<Long, Bytes> chainBySeq = checkpoints.get(state.log());
    if (chainBySeq == null || state.isForked()) {
      return Optional.empty();
    }
    return Optional.ofNullable(chainBySeq.floorEntry(seq));
  }

  private List<Bytes> chainsAfterProof(LogState state, long seq) {
    return checkpoint(state, seq)
        .map(last -> chains(state, last.getKey(), last.getValue(), seq))
        .orElseGet(() -> chains(state, state.proof(), seq));
  }

  private boolean isValidSignature(HeadSig sig) {
    Optional<Bytes> key = roster.publicKey(sig.log().author());
    return key.isPresent()
        && verifier.verify(
            key.get(), hash.headSignInput(sig.log(), sig.seq(), sig.chain()), sig.signature());
  }

  /**
   * Returns the chain values at {@code seq} of all branches after {@code start}, or from the floor;
   * empty if there is a gap or too many branches.
   */
  private List<Bytes> chains(LogState state, Optional<HeadSig> start, long seq) {
    Floor.Mark mark = ledger.floor().mark(state.log());
    return start
        .filter(signed -> signed.seq() > mark.seq())
        .map(signed -> chains(state, signed.seq(), signed.chain(), seq))
        .orElseGet(() -> chains(state, mark.seq(), mark.chain(), seq));
  }

  private List<Bytes> chains(LogState state, long startSeq, Bytes startChain, long seq) {
    List<Bytes> chains = List.of(startChain);
    long next = startSeq + 1;
    while (next <= seq && !chains.isEmpty()) {
      long to = Math.min(seq, next + PAGE_ENTRIES - 1);
      List<StoredEntry> page =
          ledger.reader().log(state.log(), next, to, PAGE_ENTRIES * BRANCHES_MAX);
      chains = extendChains(chains, page, next, to);
      next = to + 1;
    }
    return chains;
  }

  private List<Bytes> extendChains(List<Bytes> start, List<StoredEntry> page, long from, long to) {
    List<Bytes> chains = start;
    int index = 0;
    for (long seq = from; seq <= to; seq++) {
      List<Bytes> extended = new ArrayList<>();
      while (index < page.size() && page.get(index).entry().seq() == seq) {
        for (Bytes chain : chains) {
          extended.add(hash.chain(chain, page.get(index).entry().id()));
        }
        index++;
      }
      if (extended.isEmpty() || extended.size() > BRANCHES_MAX) {
        return List.of();
      }
      chains = extended;
    }
    return chains;
  }
}
