package io.echofield.swarmkit.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** Signatures checked ahead give the same results as without it. */
class PrefetchVerifierTest {
  private static final Ed25519Signer ALICE = signer(1);
  private static final Ed25519Signer BOB = signer(2);

  private final Ed25519Verifier real = new Ed25519Verifier();

  /** The thread of each check. */
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

  private final Verifier counting =
      new Verifier() {
        @Override
        public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
          threads.add(Thread.currentThread());
          return real.verify(publicKey, message, signature);
        }

        @Override
        public Author author(Bytes publicKey) {
          return Ed25519Verifier.keyId(publicKey);
        }
      };

  @Test
  void announcedSignaturesAreVerifiedOnceAndOnOtherThreads() {
    PrefetchVerifier ahead = new PrefetchVerifier(counting, 3);
    List<Verifier.SignatureCheck> all = signed(100);
    ahead.preverify(all);

    assertThat(all).allMatch(one -> verify(ahead, one));
    assertThat(threads).hasSize(100).doesNotContain(Thread.currentThread());
  }

  @Test
  void anEarlyCheckForAnotherKeyOrTextVerifiesNothing() {
    PrefetchVerifier ahead = new PrefetchVerifier(counting, 3);
    List<Verifier.SignatureCheck> all = signed(PrefetchVerifier.BATCH_SIZE);
    all.set(3, new Verifier.SignatureCheck(ALICE.publicKey(), number(3), BOB.sign(number(3))));
    ahead.preverify(all);

    assertThat(ahead.verify(ALICE.publicKey(), number(2), all.get(1).signature())).isFalse();
    assertThat(ahead.verify(BOB.publicKey(), number(2), all.get(2).signature())).isFalse();
    assertThat(verify(ahead, all.get(3))).isFalse();
    assertThat(verify(ahead, all.get(4))).isTrue();
  }

  @Test
  void checksBeyondTheLimitAreDroppedAndMadeOnDemand() {
    PrefetchVerifier ahead = new PrefetchVerifier(counting, 3);
    List<Verifier.SignatureCheck> all = signed(1);
    for (int i = 0; i < PrefetchVerifier.CHECKS_MAX; i++) {
      all.add(new Verifier.SignatureCheck(ALICE.publicKey(), number(2), number(i)));
    }
    ahead.preverify(all);

    assertThat(verify(ahead, all.get(0))).isTrue();
    assertThat(threads).contains(Thread.currentThread());
  }

  @Test
  void withOneCpuCoreNothingIsVerifiedAhead() {
    PrefetchVerifier ahead = new PrefetchVerifier(counting, 1);
    List<Verifier.SignatureCheck> all = signed(PrefetchVerifier.BATCH_SIZE);
    ahead.preverify(all);

    assertThat(verify(ahead, all.get(0))).isTrue();
    assertThat(threads).containsExactly(Thread.currentThread());
  }

  private static boolean verify(Verifier verifier, Verifier.SignatureCheck one) {
    return verifier.verify(one.publicKey(), one.message(), one.signature());
  }

  private static List<Verifier.SignatureCheck> signed(int count) {
    List<Verifier.SignatureCheck> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(new Verifier.SignatureCheck(ALICE.publicKey(), number(i), ALICE.sign(number(i))));
    }
    return all;
  }

  private static Bytes number(int i) {
    return Bytes.copyOf(new byte[] {(byte) (i >> 16), (byte) (i >> 8), (byte) i});
  }

  private static Ed25519Signer signer(int seed) {
    byte[] secret = new byte[32];
    secret[0] = (byte) seed;
    return Ed25519Signer.ofSeed(Bytes.copyOf(secret));
  }
}
