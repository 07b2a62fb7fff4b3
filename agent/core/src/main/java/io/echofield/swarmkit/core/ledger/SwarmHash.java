package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Computes the hashes of the protocol, each under its own domain string and the swarm ID, so that
 * none is valid in another place or swarm.
 *
 * <p>A domain-separated input is: domain string in ASCII, one zero byte, the 16 bytes of the swarm
 * ID, the content. Immutable.
 */
public final class SwarmHash {
  public static final int CHAIN_BYTES = 16;
  public static final Bytes CHAIN_START = Bytes.copyOf(new byte[CHAIN_BYTES]);
  private static final String ENTRY = "echofield entry v1";
  private static final String SIGN = "echofield sign v1";
  private static final String CHAIN = "echofield chain v1";
  private static final String HEAD = "echofield head v1";
  private static final String FRAME = "echofield frame v1";
  private static final String FINGERPRINT = "echofield fingerprint v1";
  private static final String BUNDLE = "echofield bundle v1";
  private static final String HISTORY = "echofield history v1";
  private static final String OFFER = "echofield offer v1";
  private static final String COLLECT = "echofield collect v1";
  private static final String PARCEL = "echofield parcel v1";
  private static final String FLOOR = "echofield floor v1";
  private static final String FLOOR_PART = "echofield floor part v1";
  private static final String RANK = "echofield rank v1";

  private final Bytes swarmId;

  /** Digest primed with the common prefix of all entries. Each entry ID is computed from a copy. */
  private final MessageDigest entryPrefixDigest = sha256();

  public SwarmHash(SwarmId swarmId) {
    this.swarmId = swarmId.bytes();
    input(ENTRY, Bytes.EMPTY).into(entryPrefixDigest);
  }

  public EntryId entryId(Bytes canonical) {
    MessageDigest digest = copyOf(entryPrefixDigest);
    canonical.into(digest);
    return new EntryId(Bytes.copyOf(digest.digest()));
  }

  /** Returns the bytes that an author signs for an entry that requires a signature. */
  public Bytes entrySignInput(Bytes unsignedPart) {
    return input(SIGN, unsignedPart);
  }

  /** Returns the chain value after one more entry. */
  public Bytes chain(Bytes before, EntryId id) {
    byte[] digest = sha256().digest(input(CHAIN, before.concat(id.bytes())).toArray());
    return Bytes.copyOf(digest, 0, CHAIN_BYTES);
  }

  /** Returns the bytes that an author signs in a head signature. */
  public Bytes headSignInput(LogId log, long seq, Bytes chain) {
    return input(HEAD, log.key().concat(encodeInt(seq)).concat(chain));
  }

  /** Returns the bytes that the sender of a signed frame signs. */
  public Bytes frameSignInput(Bytes unsignedPart) {
    return input(FRAME, unsignedPart);
  }

  /**
   * Returns the bytes that the maker of a bundle signs; {@code digest}: SHA-256 of all bytes before
   * the end.
   */
  public Bytes bundleSignInput(Bytes digest) {
    return input(BUNDLE, digest);
  }

  /** Returns the bytes to sign for a health history message. */
  public Bytes historySignInput(Bytes message) {
    return input(HISTORY, message);
  }

  /** Returns the bytes that the source of a transfer signs. */
  public Bytes offerSignInput(Bytes offer) {
    return input(OFFER, offer);
  }

  /** Returns the bytes to sign for a file collection note. */
  public Bytes collectSignInput(Author addressee, Bytes note) {
    return input(COLLECT, addressee.bytes().concat(note));
  }

  /** Returns the bytes that the origin of a parcel signs. */
  public Bytes parcelSignInput(Bytes label) {
    return input(PARCEL, label);
  }

  /** Returns the bytes that the authority signs in the head of a floor. */
  public Bytes floorSignInput(Bytes head) {
    return input(FLOOR, head);
  }

  /** Returns the SHA-256 of a part of a floor. */
  public Bytes floorPart(Bytes part) {
    return Bytes.copyOf(sha256().digest(input(FLOOR_PART, part).toArray()));
  }

  /** Returns the first 8 bytes of the frame's HMAC-SHA256, big-endian. */
  public long frameMac(Bytes frameKey, Bytes covered) {
    return Hashes.hmac(frameKey, input(FRAME, covered).toArray()).longAt(0);
  }

  /**
   * Returns the fingerprint of a set of entries; {@code space}: 0 HEADS, 1 LIVE. The salt makes a
   * forged collision useless for the next beacon.
   */
  public long fingerprint(int space, long salt, IdSum sum, long count) {
    Bytes content =
        encodeInt(space).concat(encodeInt(salt)).concat(sum.bytes()).concat(encodeInt(count));
    return firstLong(sha256().digest(input(FINGERPRINT, content).toArray()));
  }

  /** Returns the highest-random-weight rank of an author for a task; compare unsigned. */
  public long rank(Bytes taskId, Author author) {
    return firstLong(sha256().digest(input(RANK, taskId.concat(author.bytes())).toArray()));
  }

  public static MessageDigest sha256() {
    return Hashes.digest("SHA-256");
  }

  /** Returns the digest of the input so far, without resetting it. */
  public static byte[] peekDigest(MessageDigest digest) {
    return copyOf(digest).digest();
  }

  private static MessageDigest copyOf(MessageDigest digest) {
    try {
      return (MessageDigest) digest.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("cannot clone the SHA-256 digest", e);
    }
  }

  private Bytes input(String domain, Bytes content) {
    byte[] ascii = domain.getBytes(StandardCharsets.US_ASCII);
    byte[] all = new byte[ascii.length + 1 + swarmId.size() + content.size()];
    System.arraycopy(ascii, 0, all, 0, ascii.length);
    swarmId.copyTo(all, ascii.length + 1);
    content.copyTo(all, ascii.length + 1 + swarmId.size());
    return Bytes.copyOf(all);
  }

  /** Encodes a number for hashing: its low 32 bits, big-endian. */
  public static Bytes encodeInt(long value) {
    return Bytes.copyOf(ByteBuffer.allocate(Integer.BYTES).putInt((int) value).array());
  }

  private static long firstLong(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getLong();
  }
}
