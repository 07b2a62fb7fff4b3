package io.echofield.swarmkit.core.ledger.tree;

/**
 * Number of elements and their sum modulo 2^256. Like {@link IdSum}, but changed in place, without
 * an object for each step.
 *
 * <p>An element is 32 bytes, read as a big-endian number. Not thread-safe.
 */
class Tally {
  private long count;
  private long w0;
  private long w1;
  private long w2;
  private long w3;

  final long count() {
    return count;
  }

  final IdSum sum() {
    return new IdSum(w0, w1, w2, w3);
  }

  /** Adds the element that begins at {@code offset}. */
  final void plus(byte[] array, int offset) {
    count++;
    plus(
        readLong(array, offset),
        readLong(array, offset + 8),
        readLong(array, offset + 16),
        readLong(array, offset + 24));
  }

  /** Removes the element that begins at {@code offset}. */
  final void minus(byte[] array, int offset) {
    count--;
    minus(
        readLong(array, offset),
        readLong(array, offset + 8),
        readLong(array, offset + 16),
        readLong(array, offset + 24));
  }

  final void plus(Tally other) {
    count += other.count;
    plus(other.w0, other.w1, other.w2, other.w3);
  }

  final void minus(Tally other) {
    count -= other.count;
    minus(other.w0, other.w1, other.w2, other.w3);
  }

  private void plus(long o0, long o1, long o2, long o3) {
    long s3 = w3 + o3;
    long s2 = w2 + o2 + IdSum.carry(w3, o3, s3);
    long s1 = w1 + o1 + IdSum.carry(w2, o2, s2);
    w0 = w0 + o0 + IdSum.carry(w1, o1, s1);
    w1 = s1;
    w2 = s2;
    w3 = s3;
  }

  private void minus(long o0, long o1, long o2, long o3) {
    long d3 = w3 - o3;
    long d2 = w2 - o2 - borrow(w3, o3, d3);
    long d1 = w1 - o1 - borrow(w2, o2, d2);
    w0 = w0 - o0 - borrow(w1, o1, d1);
    w1 = d1;
    w2 = d2;
    w3 = d3;
  }

  private static long readLong(byte[] array, int offset) {
    return ((long) readInt(array, offset) << 32) | (readInt(array, offset + 4) & 0xffff_ffffL);
  }

  private static int readInt(byte[] array, int offset) {
    return (array[offset] << 24)
        | ((array[offset + 1] & 0xff) << 16)
        | ((array[offset + 2] & 0xff) << 8)
        | (array[offset + 3] & 0xff);
  }

  /** Returns the borrow out of a - b (- a borrow in) = d, from the top bits alone. */
  private static long borrow(long a, long b, long d) {
    return ((~a & b) | ((~a | b) & d)) >>> 63;
  }
}
