package io.echofield.swarmkit.app.membership.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.testing.Shows;
import java.text.Normalizer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedRecoveryTest {
  private static final String PASSPHRASE = "café by the sea";

  /** Written by Python's hashlib.pbkdf2_hmac and cryptography's AESGCM. */
  private static final String FILE =
      """
      echofield-encrypted-recovery: 1
      iterations: 1000
      salt: 000102030405060708090a0b0c0d0e0f
      nonce: 101112131415161718191a1b
      content: kGko5u2YYaoLlBpw+14rIifLKhuS4VXYkITU6Sk=
      """;

  @Test
  @Shows("K-23")
  void readsAFileOfAnotherImplementation() throws KeyException {
    assertThat(EncryptedRecovery.decrypt(FILE, PASSPHRASE)).isEqualTo("secret words\n");
  }

  @Test
  void neitherLineEndsNorTheFormOfAnAccentMatter() throws KeyException {
    String decomposed = Normalizer.normalize(PASSPHRASE, Normalizer.Form.NFD);
    assertThat(EncryptedRecovery.decrypt(FILE.replace("\n", "\r\n"), decomposed))
        .isEqualTo("secret words\n");
  }

  @Test
  void eachFileHasItsOwnSaltAndNonce() throws KeyException {
    String first = EncryptedRecovery.encrypt("secret words", PASSPHRASE, 1);
    String second = EncryptedRecovery.encrypt("secret words", PASSPHRASE, 1);
    assertThat(first.lines().filter(line -> line.matches("(salt|nonce|content): .*")))
        .hasSize(3)
        .noneMatch(second::contains);
    assertThat(EncryptedRecovery.decrypt(first, PASSPHRASE)).isEqualTo("secret words");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "cafe by the sea"})
  void refusesAWrongPassphrase(String wrong) {
    assertThatThrownBy(() -> EncryptedRecovery.decrypt(FILE, wrong))
        .isInstanceOf(KeyException.class)
        .hasMessageContaining("the passphrase is wrong");
  }

  @Test
  void refusesEachChangedCharacterAndEachCut() throws KeyException {
    // With the tag these are 30 bytes, so Base64 has no unused bits.
    String file =
        EncryptedRecovery.encrypt("fourteen bytes", PASSPHRASE, 1).replaceAll("#.*\n", "");
    for (int at = 0; at < file.length() - 1; at++) {
      String cut = file.substring(0, at);
      String changed = cut + (file.charAt(at) == '2' ? '3' : '2') + file.substring(at + 1);
      for (String damaged : List.of(cut, changed)) {
        assertThatThrownBy(() -> EncryptedRecovery.decrypt(damaged, PASSPHRASE), "%s", damaged)
            .isInstanceOf(KeyException.class);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "10000001", "99999999999"})
  void refusesACountOutsideItsRangeWithoutComputing(String count) {
    String file = FILE.replace("iterations: 1000", "iterations: " + count);
    assertThatThrownBy(() -> EncryptedRecovery.decrypt(file, PASSPHRASE))
        .hasMessage("recovery file: damaged");
  }

  /** Earlier releases have only this parser. */
  @Test
  void theParserOfPlainFilesSaysThatItIsFromAnotherVersion() {
    assertThatThrownBy(() -> RecoveryText.parse(FILE)).hasMessageContaining("from another version");
  }
}
