package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import java.util.List;

/** The size of the live set and the sum of its entry IDs. */
public record LiveDigest(long count, IdSum sum) {
  public static final LiveDigest EMPTY = new LiveDigest(0, IdSum.ZERO);

  /** Returns the digest with one more entry. */
  LiveDigest plus(EntryId id) {
    return new LiveDigest(count + 1, sum.plus(id));
  }

  /** Returns the digest after the live entries of one task changed; both lists ascend by ID. */
  LiveDigest replace(List<StoredEntry> before, List<StoredEntry> after) {
    IdSum changed = sum;
    int beforeIndex = 0;
    int afterIndex = 0;
    while (beforeIndex < before.size() || afterIndex < after.size()) {
      int order = compareAt(before, beforeIndex, after, afterIndex);
      changed = order < 0 ? changed.minus(before.get(beforeIndex).entry().id()) : changed;
      changed = order > 0 ? changed.plus(after.get(afterIndex).entry().id()) : changed;
      beforeIndex += order <= 0 ? 1 : 0;
      afterIndex += order >= 0 ? 1 : 0;
    }
    return new LiveDigest(count - before.size() + after.size(), changed);
  }

  /** Compares the IDs at the given indexes of two lists. The end of a list sorts last. */
  private static int compareAt(List<StoredEntry> a, int inA, List<StoredEntry> b, int inB) {
    if (inA == a.size() || inB == b.size()) {
      return inA == a.size() ? 1 : -1;
    }
    return a.get(inA).entry().id().compareTo(b.get(inB).entry().id());
  }
}
