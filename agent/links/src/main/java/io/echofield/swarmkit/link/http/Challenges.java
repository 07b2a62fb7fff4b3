package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.link.LinkThread;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.Set;

/**
 * Issues random challenges for callers to sign. Only redeemed challenges are stored, so
 * unauthenticated requests consume no memory. Thread-safe.
 */
final class Challenges {
  private static final long LIFETIME_MILLIS = 60_000;
  private static final int USED_MAX = 4_096;
  private static final int RANDOM_BYTES = 8;
  private static final int MAC_BYTES = HttpWire.CHALLENGE_BYTES - Long.BYTES - RANDOM_BYTES;

  private final SecureRandom random = new SecureRandom();
  private final Bytes key;
  private final Set<Bytes> usedChallenges = Collections.newSetFromMap(BoundedMap.fifo(USED_MAX));

  Challenges() {
    byte[] secret = new byte[32];
    random.nextBytes(secret);
    key = Bytes.copyOf(secret);
  }

  Bytes issue() {
    byte[] nonce = new byte[RANDOM_BYTES];
    random.nextBytes(nonce);
    return create(LinkThread.monoMillis(), nonce);
  }

  /**
   * Whether this hub issued the challenge less than a minute ago and it has not been used. Marks it
   * as used.
   */
  synchronized boolean tryRedeem(Bytes challenge) {
    ByteBuffer in = ByteBuffer.wrap(challenge.toArray());
    long at = in.getLong();
    byte[] nonce = new byte[RANDOM_BYTES];
    in.get(nonce);
    long age = ageMillis(challenge);
    boolean ours = MessageDigest.isEqual(create(at, nonce).toArray(), challenge.toArray());
    return ours && age >= 0 && age <= LIFETIME_MILLIS && usedChallenges.add(challenge);
  }

  /** Returns the age of a valid challenge, which equals the caller's round-trip time. */
  static long ageMillis(Bytes challenge) {
    return LinkThread.monoMillis() - ByteBuffer.wrap(challenge.toArray()).getLong();
  }

  private Bytes create(long atMillis, byte[] nonce) {
    byte[] covered =
        ByteBuffer.allocate(Long.BYTES + RANDOM_BYTES).putLong(atMillis).put(nonce).array();
    return Bytes.copyOf(covered).concat(Hashes.hmac(key, covered).slice(0, MAC_BYTES));
  }
}
