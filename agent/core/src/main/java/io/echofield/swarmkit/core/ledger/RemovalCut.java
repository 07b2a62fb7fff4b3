package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Body.RosterItem.Head;
import io.echofield.swarmkit.core.ledger.Body.RosterItem.Revoke;
import java.util.ArrayList;
import java.util.List;

/** Chooses which entries of a member stay accepted after its removal (K-4, K-20). */
public final class RemovalCut {
  /**
   * Placeholder chain value for a head that no signature covers. It selects no branch of a fork.
   */
  private static final Bytes NO_CHAIN = Bytes.copyOf(new byte[SwarmHash.CHAIN_BYTES]);

  private RemovalCut() {}

  /**
   * Returns revocations that keep the member's entries stored on this node, up to the first gap.
   */
  public static List<Revoke> atCurrentEntries(Ledger ledger, Author member) {
    List<Head> unsigned = new ArrayList<>();
    for (LogState log : LogState.of(member, ledger.logs())) {
      long end = log.held().contiguousEndAfter(log.verifiedSeq(), log.maxSeq());
      if (end > log.verifiedSeq()) {
        unsigned.add(new Head(log.log().epoch(), end, NO_CHAIN));
      }
    }
    return withExtraHeads(new Revoke(member, ledger.headsOf(member)), unsigned);
  }

  /**
   * Returns revocations that keep all of the member's entries, including those that arrive later.
   */
  public static List<Revoke> openEnded(Ledger ledger, Author member) {
    // The first head covers all logs, but an authority with 0.4.0 would add the others itself.
    List<Head> heads = new ArrayList<>(List.of(openEnded(0)));
    LogState.of(member, ledger.logs()).forEach(log -> heads.add(openEnded(log.log().epoch())));
    return withExtraHeads(new Revoke(member, ledger.headsOf(member)), heads);
  }

  private static Head openEnded(int epoch) {
    return new Head(epoch, Entry.SEQ_MAX, NO_CHAIN);
  }

  /**
   * Whether a revocation head is the wildcard for all of its author's logs. The wildcard uses epoch
   * 0, which no real log has.
   */
  static boolean coversAllLogs(Head head) {
    return head.equals(openEnded(0));
  }

  /** Whether a revocation head keeps all entries of its log accepted. */
  public static boolean isOpenEnded(Head head) {
    return head.seq() == Entry.SEQ_MAX;
  }

  private static List<Revoke> withExtraHeads(Revoke signed, List<Head> more) {
    List<Head> heads = more.stream().limit(Ledger.HEADS_MAX).toList();
    return heads.isEmpty() ? List.of(signed) : List.of(signed, new Revoke(signed.author(), heads));
  }
}
