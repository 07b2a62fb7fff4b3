package io.echofield.swarmkit.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Verifier;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Signatures checked ahead give the same results as without it. */
class AheadVerifierTest {
  private static final Ed25519Signer ALICE = signer(1);
  private static final Ed25519Signer BOB = signer(2);

  private final AtomicInteger checks = new AtomicInteger();
  private final Verifier counting =
      new Verifier() {
        @Override
        public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
          checks.incrementAndGet();
          return new Ed25519Verifier().verify(publicKey, message, signature);
        }

        @Override
        public Author author(Bytes publicKey) {
          return Ed25519Verifier.keyId(publicKey);
        }
      };

  @Test
  void eachSignatureIsVerifiedOnceWhicheverThreadDoesIt() {
    AheadVerifier ahead = new AheadVerifier(counting, 3);
    assertThat(verify(ahead, ALICE, number(0), number(0))).isTrue(); // now the key is known
    for (int i = 1; i <= 200; i++) {
      ahead.expect(ALICE.author(), number(i), ALICE.sign(number(i)));
    }
    for (int i = 1; i <= 200; i++) {
      assertThat(verify(ahead, ALICE, number(i), number(i))).isTrue();
    }
    assertThat(checks).hasValue(201);
  }

  @Test
  void anEarlyCheckForAnotherKeyOrTextVerifiesNothing() {
    AheadVerifier ahead = new AheadVerifier(counting, 3);
    assertThat(verify(ahead, ALICE, number(0), number(0))).isTrue();
    ahead.expect(ALICE.author(), number(1), ALICE.sign(number(1)));
    assertThat(verify(ahead, ALICE, number(2), number(1))).isFalse();
    ahead.expect(ALICE.author(), number(3), ALICE.sign(number(3)));
    assertThat(ahead.verify(BOB.publicKey(), number(3), ALICE.sign(number(3)))).isFalse();
    ahead.expect(ALICE.author(), number(4), BOB.sign(number(4)));
    assertThat(ahead.verify(ALICE.publicKey(), number(4), BOB.sign(number(4)))).isFalse();
  }

  @Test
  void checksBeyondTheLimitAreDroppedAndMadeOnDemand() {
    AheadVerifier ahead = new AheadVerifier(counting, 3);
    assertThat(verify(ahead, ALICE, number(0), number(0))).isTrue();
    Bytes wanted = ALICE.sign(number(1));
    ahead.expect(ALICE.author(), number(1), wanted);
    for (int i = 0; i < AheadVerifier.CHECKS_MAX; i++) {
      ahead.expect(ALICE.author(), number(2), number(i));
    }
    assertThat(ahead.verify(ALICE.publicKey(), number(1), wanted)).isTrue();
  }

  @Test
  void withOneCpuCoreNothingIsVerifiedAhead() {
    AheadVerifier ahead = new AheadVerifier(counting, 1);
    assertThat(ahead.isOfUse()).isFalse();
    assertThat(verify(ahead, ALICE, number(1), number(1))).isTrue();
  }

  private static boolean verify(Verifier verifier, Ed25519Signer of, Bytes text, Bytes signed) {
    return verifier.verify(of.publicKey(), text, of.sign(signed));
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
