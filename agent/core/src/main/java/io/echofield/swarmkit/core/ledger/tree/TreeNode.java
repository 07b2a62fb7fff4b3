package io.echofield.swarmkit.core.ledger.tree;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;

/**
 * A node of a {@link FingerprintTree}: sorted records, and a running tally of their elements. Only
 * the root may be empty. Not thread-safe.
 */
abstract sealed class TreeNode extends Tally permits TreeLeaf, TreeBranch {
  /** Adds a record; returns false, without a change, if it is there already. */
  abstract boolean add(byte[] record);

  /** Removes a record; returns false, without a change, if it is not there. */
  abstract boolean remove(byte[] record);

  /** Adds the records that sort before the bound to a tally. */
  abstract void tallyBelow(byte[] bound, Tally below);

  /** Returns how many records sort before the bound. */
  abstract long rank(byte[] bound);

  /** Returns a copy of the record at a position, {@code 0 <= position < count()}. */
  abstract byte[] record(long position);

  /** Appends the records at the positions {@code from} (inclusive) to {@code to} (exclusive). */
  abstract void collect(long from, long to, List<Bytes> into);

  /** Returns the leaf with the lowest records. */
  abstract TreeLeaf firstLeaf();

  /**
   * Returns whether the node has too many records or children; it is split before the operation
   * ends.
   */
  abstract boolean isTooLarge();

  /** Returns whether the node has too few records or children, which only the root may have. */
  abstract boolean isTooSmall();

  /** Splits off the upper half as a new node. */
  abstract TreeNode split();

  /**
   * Merges in the content of the next sibling, which is then discarded.
   *
   * @return whether the joined node is so large that it should be split again
   */
  abstract boolean absorb(TreeNode next);
}
