package io.echofield.swarmkit.app.traffic;

/**
 * What a link moved in some time.
 *
 * @param bytes on the wire
 * @param usual at most what it would have been if the node had not slowed down
 */
record Amount(long bytes, long usual) {
  static final Amount NONE = new Amount(0, 0);

  /** Returns bytes that were moved while the node's pauses were so many times as long. */
  static Amount of(long bytes, int slower) {
    return new Amount(bytes, bytes * slower);
  }

  Amount plus(Amount other) {
    return new Amount(bytes + other.bytes, usual + other.usual);
  }

  Amount minus(Amount other) {
    return new Amount(bytes - other.bytes, usual - other.usual);
  }
}
