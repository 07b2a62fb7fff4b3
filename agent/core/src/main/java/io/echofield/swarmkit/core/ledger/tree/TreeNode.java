package io.echofield.swarmkit.core.ledger.tree;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;

/**
 * A part of a {@link FingerprintTree}: ascending records, and the tally of their elements, which
 * each change keeps. Only the root may be empty. One thread.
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
  abstract TreeLeaf first();

  /** Returns whether the node has too many parts; it is split before the operation ends. */
  abstract boolean tooLarge();

  /** Returns whether the node has too few parts; the root may. */
  abstract boolean tooSmall();

  /** Splits off the upper half as a new node. */
  abstract TreeNode split();

  /**
   * Takes over the parts of the next node of the same kind, which is then discarded.
   *
   * @return whether the joined node is so large that it should be split again
   */
  abstract boolean absorb(TreeNode next);
}
