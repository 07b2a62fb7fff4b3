package io.echofield.swarmkit.wire;

/**
 * Limits for the items in a message. A frame is limited in bytes too; these limits bound the memory
 * that a small frame could make a reader allocate.
 *
 * <p>Encoding more causes an {@link IllegalArgumentException} (the sender must split the message);
 * decoding refuses the frame as "too many".
 */
final class FrameBounds {
  static final int LEASES_MAX = 64;

  /** Maximum number of relayed nodes in one beacon. */
  static final int RELAYED_NODES_MAX = 64;

  static final int HEADS_ITEMS_MAX = 1_024;

  /** Maximum number of head signatures in one HEAD message. */
  static final int HEAD_SIGNATURES_MAX = 64;

  /**
   * Maximum number of entries in one DELTA or ENTRIES message. An entry with a timestamp takes 22
   * bytes there, so the frame's size limit is reached first.
   */
  static final int ENTRIES_MAX = 4_096;

  static final int RANGES_MAX = 4_096;

  /**
   * Maximum number of IDs in all ranges of one message. More 8-byte IDs do not fit into a frame.
   */
  static final int RANGES_IDS_MAX = 8_192;

  /**
   * Maximum length of a range bound, which is that of the longest sort key: HEADS are ordered by 10
   * bytes of log and 32 of the item's hash, LIVE by 6 bytes of time and 32 of the ID.
   */
  static final int RANGE_UPPER_BYTES_MAX = 42;

  static final int WANT_LOGS_MAX = 1_024;
  static final int WANT_ITEMS_MAX = 1_024;
  static final int WANT_HEAD_SIGNATURES_MAX = 1_024;

  private FrameBounds() {}

  /** Checks the item count of an outgoing message. */
  static void require(int items, int max, String itemName) {
    if (items > max) {
      throw new IllegalArgumentException(
          "at most " + max + " " + itemName + " fit a message but there were " + items);
    }
  }
}
