package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The entries and head signatures that this node holds of one log.
 *
 * @param held sequence numbers with at least one entry
 * @param count number of entries; in a forked log greater than that of {@code held}
 * @param sum the sum of the IDs of all entries held
 * @param proof newest head signature that was verified against the entries held
 * @param signature greatest valid head signature held, by seq and chain; the entries that it covers
 *     may be missing, or on a branch that cannot be found among too many
 */
public record LogState(
    LogId log,
    SeqRanges held,
    long count,
    IdSum sum,
    Optional<HeadSig> proof,
    Optional<HeadSig> signature) {
  private static final Comparator<HeadSig> BY_SEQ =
      Comparator.comparingLong(HeadSig::seq).thenComparing(HeadSig::chain);

  /** Creates a state that uses {@code proof} as both the verified and the latest head signature. */
  public LogState(LogId log, SeqRanges held, long count, IdSum sum, Optional<HeadSig> proof) {
    this(log, held, count, sum, proof, proof);
  }

  public static LogState empty(LogId log) {
    return new LogState(log, SeqRanges.NONE, 0, IdSum.ZERO, Optional.empty());
  }

  /** Returns the given author's logs, ordered by ID. */
  public static List<LogState> of(Author author, SortedMap<LogId, LogState> all) {
    return all.tailMap(new LogId(author, 0)).values().stream()
        .takeWhile(state -> state.log.author().equals(author))
        .toList();
  }

  public long maxSeq() {
    return held.max();
  }

  /** Returns the end of the verified prefix; 0 if there is none. */
  public long verifiedSeq() {
    return proof.map(HeadSig::seq).orElse(0L);
  }

  /** Returns the last sequence number covered by the latest head signature; 0 if there is none. */
  public long signedSeq() {
    return signature.map(HeadSig::seq).orElse(0L);
  }

  /** Returns whether the given head signature supersedes the stored signature. */
  public boolean isOlderThan(HeadSig newer) {
    return signature.isEmpty() || BY_SEQ.compare(newer, signature.get()) > 0;
  }

  /** Returns whether the log is forked: two entries have the same sequence number. */
  public boolean isForked() {
    return forkedEntryCount() > 0;
  }

  /** Returns the number of extra entries due to forks: all but one for each sequence number. */
  public long forkedEntryCount() {
    return count - held.countTo(held.max());
  }

  public LogState plus(Entry entry) {
    return new LogState(
        log, held.plus(entry.seq()), count + 1, sum.plus(entry.id()), proof, signature);
  }

  public LogState withProof(HeadSig newer) {
    return new LogState(log, held, count, sum, Optional.of(newer), signature).withSignature(newer);
  }

  /**
   * Returns a copy with the given valid signature if it supersedes the stored signature; otherwise
   * this state.
   */
  public LogState withSignature(HeadSig newer) {
    return isOlderThan(newer)
        ? new LogState(log, held, count, sum, proof, Optional.of(newer))
        : this;
  }
}
