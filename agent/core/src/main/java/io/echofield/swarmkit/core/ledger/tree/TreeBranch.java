package io.echofield.swarmkit.core.ledger.tree;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.Arrays;
import java.util.List;

/**
 * An inner node of a {@link FingerprintTree}. Its sorted children are searched by their lowest
 * records, so no separator keys are stored. Not thread-safe.
 */
final class TreeBranch extends TreeNode {
  /** Maximum number of children. A branch with more is split. */
  static final int CHILDREN_MAX = 32;

  /** Minimum number of children. A branch with fewer is merged with its sibling. */
  static final int CHILDREN_MIN = CHILDREN_MAX / 4;

  private static final int SPARE_CHILDREN = 4;
  private static final int JOINED_CHILDREN_MAX = CHILDREN_MAX * 3 / 4;

  // The first `size` slots are in use.
  TreeNode[] children;
  int size;
  private TreeLeaf firstLeaf;

  /** Creates a root over two nodes. */
  TreeBranch(TreeNode lower, TreeNode upper) {
    this(new TreeNode[] {lower, upper});
    plus(lower);
    plus(upper);
  }

  private TreeBranch(TreeNode[] children) {
    this.children = children;
    this.size = children.length;
    this.firstLeaf = children[0].firstLeaf();
  }

  @Override
  boolean add(byte[] record) {
    int index = childIndexFor(record);
    TreeNode child = children[index];
    if (!child.add(record)) {
      return false;
    }
    plus(record, record.length - IdSum.BYTES);
    if (child.isTooLarge()) {
      insert(index + 1, child.split());
    }
    return true;
  }

  @Override
  boolean remove(byte[] record) {
    int index = childIndexFor(record);
    TreeNode child = children[index];
    if (!child.remove(record)) {
      return false;
    }
    minus(record, record.length - IdSum.BYTES);
    if (child.isTooSmall() && size > 1) {
      join(Math.max(0, index - 1));
    }
    firstLeaf = children[0].firstLeaf();
    return true;
  }

  @Override
  void tallyBelow(byte[] bound, Tally below) {
    int index = childIndexFor(bound);
    for (int i = 0; i < index; i++) {
      below.plus(children[i]);
    }
    children[index].tallyBelow(bound, below);
  }

  @Override
  long rank(byte[] bound) {
    int index = childIndexFor(bound);
    long rank = children[index].rank(bound);
    for (int i = 0; i < index; i++) {
      rank += children[i].count();
    }
    return rank;
  }

  @Override
  byte[] record(long position) {
    long left = position;
    int index = 0;
    while (left >= children[index].count()) {
      left -= children[index].count();
      index++;
    }
    return children[index].record(left);
  }

  @Override
  void collect(long from, long to, List<Bytes> into) {
    long begin = 0;
    for (int i = 0; i < size && begin < to; i++) {
      long end = begin + children[i].count();
      if (from < end) {
        children[i].collect(Math.max(from, begin) - begin, Math.min(to, end) - begin, into);
      }
      begin = end;
    }
  }

  @Override
  TreeLeaf firstLeaf() {
    return firstLeaf;
  }

  @Override
  boolean isTooLarge() {
    return size > CHILDREN_MAX;
  }

  @Override
  boolean isTooSmall() {
    return size < CHILDREN_MIN;
  }

  @Override
  TreeNode split() {
    int half = size / 2;
    TreeBranch upper = new TreeBranch(Arrays.copyOfRange(children, half, size));
    for (TreeNode child : upper.children) {
      upper.plus(child);
    }
    children = Arrays.copyOf(children, half);
    size = half;
    minus(upper);
    return upper;
  }

  @Override
  boolean absorb(TreeNode next) {
    TreeBranch other = (TreeBranch) next;
    children = Arrays.copyOf(children, size + other.size);
    System.arraycopy(other.children, 0, children, size, other.size);
    size += other.size;
    plus(other);
    return size > JOINED_CHILDREN_MAX;
  }

  /** Returns the child if there is only one, otherwise this node. */
  TreeNode collapse() {
    return size == 1 ? children[0] : this;
  }

  /** Returns the last child whose lowest record is not above the bound, else the first. */
  private int childIndexFor(byte[] bound) {
    int low = 1;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (children[middle].firstLeaf().compareFirst(bound) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }

  /** Joins a child with the next one, and splits the result in half if it is too large. */
  private void join(int index) {
    boolean large = children[index].absorb(children[index + 1]);
    if (large) {
      children[index + 1] = children[index].split();
    } else {
      size--;
      System.arraycopy(children, index + 2, children, index + 1, size - index - 1);
      children[size] = null;
    }
  }

  private void insert(int index, TreeNode child) {
    if (size == children.length) {
      children = Arrays.copyOf(children, size + SPARE_CHILDREN);
    }
    System.arraycopy(children, index, children, index + 1, size - index);
    children[index] = child;
    size++;
  }
}
