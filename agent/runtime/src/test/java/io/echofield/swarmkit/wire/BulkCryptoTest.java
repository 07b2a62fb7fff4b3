package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BulkCryptoTest {
  private final AtomicInteger loads = new AtomicInteger();
  private final SplittableRandom random = new SplittableRandom(1);
  private final Bytes key = Bytes.copyOf(randomBytes(32));
  private long nanos;

  private final BulkCrypto missing =
      new BulkCrypto(
          () -> {
            loads.incrementAndGet();
            return Optional.empty();
          },
          () -> nanos);

  private byte[] randomBytes(int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return bytes;
  }

  private static BulkCrypto withNss() {
    BulkCrypto crypto = new BulkCrypto(BulkCrypto::loadNss, () -> 0);
    assertThat(crypto.libraryFor(BulkCrypto.LOAD_BYTES)).as("libnss3 is installed").isPresent();
    return crypto;
  }

  @Test
  void neitherATrickleNorSmallMessagesLoadTheLibrary() {
    for (int i = 0; i < 100; i++) {
      nanos += BulkCrypto.WINDOW_NANOS / 2;
      assertThat(missing.libraryFor(BulkCrypto.LOAD_BYTES / 4)).isEmpty();
    }
    for (int i = 0; i < 10_000; i++) {
      assertThat(missing.libraryFor(BulkCrypto.CALL_BYTES_MIN - 1)).isEmpty();
    }
    assertThat(loads).hasValue(0);
  }

  @Test
  void aMissingLibraryIsSearchedOnceAndTheJdkDoesTheWork() throws GeneralSecurityException {
    for (int i = 0; i < 3; i++) {
      assertThat(missing.libraryFor(BulkCrypto.LOAD_BYTES)).isEmpty();
    }
    assertThat(loads).hasValue(1);
    assertRecordsMatchTheJdk(missing, 16_384);
  }

  @ParameterizedTest(name = "{0} bytes")
  @ValueSource(ints = {0, 4_080, 4_096, 16_385})
  @Needs.Time
  @Gate
  void nssAndTheJdkReadEachOthersTlsRecords(int size) throws GeneralSecurityException {
    assertRecordsMatchTheJdk(withNss(), size);
  }

  private void assertRecordsMatchTheJdk(BulkCrypto crypto, int size)
      throws GeneralSecurityException {
    Provider provider = SwitchingCipher.provider(crypto);
    Cipher writer = Cipher.getInstance(BulkCrypto.CHACHA, provider);
    Cipher reader = Cipher.getInstance(BulkCrypto.CHACHA, provider);
    for (int record = 0; record < 3; record++) {
      byte[] plain = randomBytes(size);
      byte[] nonce = randomBytes(12);
      byte[] encrypted = inPlace(writer, Cipher.ENCRYPT_MODE, nonce, plain);
      assertThat(encrypted)
          .isEqualTo(inPlace(BulkCrypto.jdkChaCha(), Cipher.ENCRYPT_MODE, nonce, plain));
      assertThatThrownBy(() -> writer.doFinal(plain)).isInstanceOf(IllegalStateException.class);
      assertThat(inPlace(reader, Cipher.DECRYPT_MODE, nonce, encrypted)).isEqualTo(plain);

      encrypted[random.nextInt(encrypted.length)] ^= 1;
      Cipher next = Cipher.getInstance(BulkCrypto.CHACHA, provider);
      assertThatThrownBy(() -> inPlace(next, Cipher.DECRYPT_MODE, nonce, encrypted))
          .isInstanceOf(BadPaddingException.class);
    }
  }

  @Test
  void aMessageThatCameInPartsUsesUpItsNonce() throws GeneralSecurityException {
    Cipher writer = Cipher.getInstance(BulkCrypto.CHACHA, SwitchingCipher.provider(missing));
    writer.init(
        Cipher.ENCRYPT_MODE, BulkCrypto.chaChaKey(key), new IvParameterSpec(randomBytes(12)));
    writer.updateAAD(ByteBuffer.allocate(5));
    writer.update(randomBytes(10));
    writer.doFinal(ByteBuffer.allocate(10), ByteBuffer.allocate(100));

    assertThatThrownBy(() -> writer.doFinal(ByteBuffer.allocate(10), ByteBuffer.allocate(100)))
        .isInstanceOf(IllegalStateException.class);
  }

  /** Calls a cipher as the JDK's TLS does. */
  private byte[] inPlace(Cipher cipher, int mode, byte[] nonce, byte[] input)
      throws GeneralSecurityException {
    cipher.init(mode, BulkCrypto.chaChaKey(key), new IvParameterSpec(nonce));
    cipher.updateAAD(new byte[] {23, 3, 3, 0, 0});
    ByteBuffer out = ByteBuffer.allocate(input.length + 16).put(input);
    ByteBuffer in = out.duplicate().flip();
    cipher.doFinal(in, out.clear());
    return Bytes.copyOf(out.flip()).toArray();
  }

  @Test
  @Needs.Time
  @Gate
  void aesSivIsTheSameWithNss() {
    AesSiv fast = new AesSiv(key, withNss());
    AesSiv jdk = new AesSiv(key, missing);
    for (int size : new int[] {4_096, 10, 16_400, 16_416, 32_801, 0, 131_072}) {
      Bytes plain = Bytes.copyOf(randomBytes(size));
      Bytes encrypted = jdk.encrypt(key, plain);
      assertThat(fast.encrypt(key, plain)).isEqualTo(encrypted);
      assertThat(fast.decrypt(Bytes.EMPTY, encrypted)).isEmpty();
      assertThat(fast.decrypt(key, encrypted)).contains(plain);
    }
  }
}
