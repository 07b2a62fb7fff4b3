package io.echofield.swarmkit.core.sync;

/**
 * Digests of the entries that a node holds: nodes with equal digests hold the same entries.
 *
 * @param live the digest of the entries that determine task states
 * @param heads the digest of all logs
 */
public record Digests(Digests.Digest live, Digests.Digest heads) {
  /**
   * Placeholder digests with zero counts and zero fingerprints, which match no real salted
   * fingerprint.
   */
  public static final Digests NONE = new Digests(new Digest(0, 0), new Digest(0, 0));

  /**
   * A set's size and fingerprint.
   *
   * @param fingerprint salted with the counter of the stamp under which it is sent
   */
  public record Digest(long count, long fingerprint) {}

  /** Returns the digest of the given set: HEADS or LIVE. */
  public Digest of(Message.Ranges.Space space) {
    return space == Message.Ranges.Space.HEADS ? heads : live;
  }
}
