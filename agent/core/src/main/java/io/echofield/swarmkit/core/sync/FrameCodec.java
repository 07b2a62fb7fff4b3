package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import java.util.List;
import java.util.Optional;

/**
 * Port: encodes and decodes frames. Implemented by {@code wire}; holds the swarm ID, the frame key
 * and the sender's key ID. Thread-safe and free of side effects.
 */
public interface FrameCodec {
  /** Reason to refuse a frame made with a key that this node never had. */
  String WRONG_MAC = "wrong MAC";

  /** Reason to refuse a frame made with a key that the swarm no longer uses. */
  String EARLIER_KEY = "earlier swarm key";

  /**
   * Rejection reason: a closed swarm received a frame from an open swarm that uses the same topics.
   */
  String OPEN_SWARM = "from the open swarm";

  /** Rejection reason: an encrypted swarm received an unencrypted frame from a member. */
  String NOT_ENCRYPTED = "not encrypted";

  /**
   * Reason to refuse a retained frame that this node wrote itself under an earlier key or
   * encryption setting.
   */
  String OWN_EARLIER_KEY = "own, with an earlier key";

  /** Largest frame in bytes; longer ones are refused before they are parsed. */
  int FRAME_BYTES_MAX = 65_536;

  /** Encodes a message and adds its MAC, and a signature if a signer is given. */
  Bytes encode(Message message, Optional<Signer> signer);

  /**
   * Decodes a frame. Checks size, MAC, version, syntax and ranges in this order; the entry codec
   * decodes the entries inside.
   */
  Decoded<Frame> decode(Bytes frame);

  /** Returns the sender that a refused frame names. Without a valid MAC, it may be forged. */
  Optional<Author> claimedSender(Bytes frame);

  /** Returns an upper bound for the bytes of a DELTA or ENTRIES frame excluding its entries. */
  int overheadBytes();

  /**
   * Returns the most bytes that an entry of this canonical size adds to a DELTA or ENTRIES frame.
   */
  int entryBytes(int canonicalBytes);

  /** Like {@link #entryBytes}, but a tighter bound for DELTA frames, which omit entry headers. */
  int deltaEntryBytes(int canonicalBytes);

  /**
   * Returns how many of these entries fit one DELTA frame, from the first one on; always at least
   * 1.
   *
   * @param run consecutive entries of one log, at least one
   */
  default int countFittingDelta(List<Entry> run, int frameBytesMax) {
    int count = 0;
    int bytes = overheadBytes();
    while (count < run.size() && (count == 0 || bytes <= frameBytesMax)) {
      bytes += deltaEntryBytes(run.get(count).canonical().size());
      count++;
    }
    return count > 1 && bytes > frameBytesMax ? count - 1 : count;
  }

  /**
   * Returns an upper bound for the bytes of a RANGES frame excluding its ranges, for any stamp and
   * salt.
   */
  int rangesOverheadBytes();

  /**
   * Returns an upper bound for the bytes that one range adds to a RANGES frame, at most 1 too high.
   *
   * @param before upper bound of the range before, empty for the first
   * @param range the added range, with a bound above {@code before}
   */
  int rangeBytes(Bytes before, Message.Ranges.Range range);

  /** Returns an upper bound for the bytes of a FRAG frame excluding its fragment. */
  int fragOverheadBytes();
}
