package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.BlankSigner;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.Proofs;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.time.HybridClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Numbers, stamps and signs the entries of this node, and opens a new epoch when the current epoch
 * cannot be safely continued.
 *
 * <p>Never uses a pair (epoch, seq) twice in one incarnation of the store. Not thread-safe.
 */
public final class OwnLog {
  /** Maximum age, in entries, of a head signature that is compared with this log. */
  private static final int LOOK_BACK_SEQS = 4_096;

  /** Maximum number of older head signatures cached as belonging to this incarnation. */
  private static final int OWN_SIGNATURES_MAX = 1_024;

  /** Number of timestamps tried for an entry that needs a low ID. */
  private static final int LOW_ID_DRAFTS = 512;

  // Set at construction.
  private final Signer signer;
  private final EntryCodec codec;
  private final SwarmHash hash;
  private final Ledger ledger;
  private final Proofs proofs;
  private final HybridClock clock;
  private final RandomGenerator random;
  // Persisted as the counters EPOCH and OWN_SEQ.
  private int epoch;
  private long lastSeq;
  // The last sequence number of this epoch when the process started. Not persisted.
  private long startSeq;

  // The hash chain value of the log; empty if it is uncertain which entries this node wrote.
  private Optional<Bytes> chain;
  // Older head signatures that are known to cover a prefix of this chain.
  private final Set<HeadSig> ownSignatures = BoundedMap.recentSet(OWN_SIGNATURES_MAX);

  OwnLog(NodeParts parts, Ledger ledger, Proofs proofs, HybridClock clock, Restored restored) {
    this.signer = parts.signer();
    this.codec = parts.entryCodec();
    this.hash = parts.hash();
    this.ledger = ledger;
    this.proofs = proofs;
    this.clock = clock;
    this.random = parts.random();
    int before = (int) restored.counter(Write.Counter.Name.EPOCH);
    this.epoch = before == 0 ? freshEpoch() : before;
    this.lastSeq = restored.counter(Write.Counter.Name.OWN_SEQ);
    this.startSeq = lastSeq;
    this.chain = proofs.chainAt(id(), lastSeq);
  }

  Author author() {
    return signer.author();
  }

  public LogId id() {
    return new LogId(signer.author(), epoch);
  }

  /** Returns the number of this node's last entry in this epoch; 0 if there is none. */
  public long lastSeq() {
    return lastSeq;
  }

  /** Takes over the state of the instance that this one replaces. */
  public void resume(OwnLog earlier) {
    startSeq = earlier.epoch == epoch ? Math.min(startSeq, earlier.startSeq) : startSeq;
  }

  /**
   * Whether this process wrote an entry in its current epoch. Uses sequence numbers, because
   * timestamps are unreliable after a restore.
   */
  public boolean wroteSinceStart(Entry entry) {
    return entry.log().equals(id()) && entry.seq() > startSeq && entry.seq() <= lastSeq;
  }

  /** Returns the chain value at {@link #lastSeq}; empty if a new epoch must be opened. */
  public Optional<Bytes> chain() {
    return chain;
  }

  /**
   * Whether a valid head signature of the current epoch is from another incarnation: it covers more
   * entries than this incarnation wrote, or different entries. Very old signatures are not
   * compared.
   */
  public boolean conflictsWith(HeadSig signature) {
    if (signature.seq() >= lastSeq) {
      return signature.seq() > lastSeq || chain.filter(signature.chain()::equals).isEmpty();
    }
    if (lastSeq - signature.seq() > LOOK_BACK_SEQS
        || chain.isEmpty()
        || ownSignatures.contains(signature)) {
      return false;
    }
    boolean diverges = proofs.divergesFrom(signature, lastSeq, chain.get());
    if (!diverges) {
      ownSignatures.add(signature);
    }
    return diverges;
  }

  /** Returns the epoch as an unsigned 32-bit number, never 0. */
  public long epoch() {
    return Integer.toUnsignedLong(epoch);
  }

  /**
   * Composes the next entry; the caller must merge it immediately.
   *
   * @throws IllegalArgumentException if the body exceeds a limit; no sequence number is consumed
   *     then
   */
  public Entry compose(Bytes task, Body body, long wallMillis) {
    Entry entry =
        body instanceof Body.Life life && life.equals(TaskSteps.resultLost(life))
            ? draftWithLowId(task, body, wallMillis)
            : draft(task, body, wallMillis);
    lastSeq++;
    chain = chain.map(before -> hash.chain(before, entry.id()));
    return entry;
  }

  /**
   * Of two failures of one attempt, all releases show the one with the higher ID. A low ID lets the
   * true failure win if a peer still has it.
   */
  private Entry draftWithLowId(Bytes task, Body body, long wallMillis) {
    return Stream.generate(() -> draft(task, body, wallMillis))
        .limit(LOW_ID_DRAFTS)
        .min(Comparator.comparing(Entry::id))
        .orElseThrow();
  }

  private Entry draft(Bytes task, Body body, long wallMillis) {
    return codec.compose(
        new Draft(id(), lastSeq + 1, 0, task, clock.stamp(wallMillis), body), signer);
  }

  /**
   * Validates a body by encoding it as an entry that is then discarded.
   *
   * @throws IllegalArgumentException if the body breaks a limit
   */
  public void check(Body body) {
    Draft draft = new Draft(id(), lastSeq + 1, 0, Bytes.EMPTY, clock.last(), body);
    codec.compose(draft, new BlankSigner(signer.author(), signer.publicKey()));
  }

  /**
   * Opens a new epoch; its first entry lists where the earlier ones ended.
   *
   * @param earlierEpoch an earlier epoch and the sequence number that it reached, even if the
   *     ledger holds fewer of its entries
   */
  public Entry newEpoch(
      Body.EpochStart.Cause cause,
      Optional<Body.EpochStart.EarlierEpoch> earlierEpoch,
      long wallMillis) {
    SortedMap<LogId, Long> ends = new TreeMap<>();
    for (LogState state : LogState.of(author(), ledger.logs())) {
      ends.put(state.log(), state.log().equals(id()) ? lastSeq : state.maxSeq());
    }
    earlierEpoch.ifPresent(
        end -> ends.merge(new LogId(author(), end.epoch()), end.seq(), (a, b) -> Math.max(a, b)));
    List<Body.EpochStart.EarlierEpoch> earlier = new ArrayList<>();
    // List the latest epoch first, because not all epochs may fit.
    Optional.ofNullable(ends.remove(id())).ifPresent(seq -> addEnd(earlier, id(), seq));
    ends.forEach((log, seq) -> addEnd(earlier, log, seq));
    epoch = freshEpoch();
    lastSeq = 0;
    startSeq = 0;
    ownSignatures.clear();
    chain = Optional.of(SwarmHash.CHAIN_START);
    return compose(Bytes.EMPTY, new Body.EpochStart(earlier, cause), wallMillis);
  }

  private static void addEnd(List<Body.EpochStart.EarlierEpoch> earlier, LogId log, long seq) {
    if (seq > 0 && earlier.size() < Body.EpochStart.EARLIER_MAX) {
      earlier.add(new Body.EpochStart.EarlierEpoch(log.epoch(), seq));
    }
  }

  private int freshEpoch() {
    int fresh = random.nextInt();
    while (fresh == 0 || ledger.log(new LogId(author(), fresh)).count() > 0) {
      fresh = random.nextInt();
    }
    return fresh;
  }
}
