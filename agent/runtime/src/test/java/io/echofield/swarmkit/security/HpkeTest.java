package io.echofield.swarmkit.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys and messages are those of RFC 9180, appendix A.2.1. */
class HpkeTest {
  private static final Bytes INFO = ascii("Ode on a Grecian Urn");
  private static final Bytes MESSAGE = ascii("Beauty is truth, truth beauty");
  private static final Bytes KEY_MATERIAL =
      Bytes.ofHex("909a9b35d3dc4713a5e72a4da274b55d3d3821a37e5d099e74a647db583a904b");
  private static final Bytes ENCAPSULATED =
      Bytes.ofHex("1afa08d3dec047a643885163f1180476fa7ddb54c6a8029ea33f95796bf2ac4a");
  private static final Bytes SECRET =
      Bytes.ofHex("8057991eef8f1f1af18f4a9491d16a1ce333f695d4db8e38da75975c4478e0fb");
  private static final Bytes PUBLIC =
      Bytes.ofHex("4310ee97d88cc1f088a5576c77ab0cf5c3ac797f3d95139c6c84b5429c59662a");

  private static Bytes ascii(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.US_ASCII));
  }

  @ParameterizedTest(name = "message {0}")
  @CsvSource({
    "0, 1c5250d8034ec2b784ba2cfd69dbdb8af406cfe3ff938e131f0def8c8b60b4db21993c62ce81883d2dd1b51a28",
    "1, 6b53c051e4199c518de79594e1c4ab18b96f081549d45ce015be002090bb119e85285337cc95ba5f59992dc98c",
    "2, 71146bd6795ccc9c49ce25dda112a48f202ad220559502cef1f34271e0cb4b02b4f10ecac6f48c32f878fae86b",
    "4, 63357a2aa291f5a4e5f27db6baa2af8cf77427c7c1a909e0b37214dd47db122bb153495ff0b02e9e54a50dbe16",
    "255, 18ab939d63ddec9f6ac2b60d61d36a7375d2070c9b683861110757062c52b8880a5f6b3936da9cd6c23ef2a95c",
    "256, 7a4a13e9ef23978e2c520fd4d2e757514ae160cd0cd05e556ef692370ca53076214c0c40d4c728d6ed9e727a5b"
  })
  void thePublishedVectorsPass(long number, String sealed) throws InvalidKeyException {
    Bytes associated = ascii("Count-" + number);
    Hpke sender = Hpke.ofSender(KEY_MATERIAL, PUBLIC, INFO);
    Hpke recipient = Hpke.ofRecipient(ENCAPSULATED, SECRET, PUBLIC, INFO);

    assertThat(sender.encapsulatedKey()).isEqualTo(ENCAPSULATED);
    assertThat(sender.seal(number, associated, MESSAGE).hex()).isEqualTo(sealed);
    assertThat(recipient.open(number, associated, Bytes.ofHex(sealed))).contains(MESSAGE);
  }

  @Test
  void aMessageOpensOnlyUnchangedAndInItsPlace() throws InvalidKeyException {
    Bytes sealed = Hpke.ofSender(KEY_MATERIAL, PUBLIC, INFO).seal(7, Bytes.EMPTY, MESSAGE);
    Hpke recipient = Hpke.ofRecipient(ENCAPSULATED, SECRET, PUBLIC, INFO);

    assertThat(recipient.open(8, Bytes.EMPTY, sealed)).isEmpty();
    assertThat(Hpke.ofRecipient(ENCAPSULATED, SECRET, PUBLIC, MESSAGE).open(7, Bytes.EMPTY, sealed))
        .isEmpty();
    for (int at = 0; at < sealed.size(); at++) {
      byte[] changed = sealed.toArray();
      changed[at] ^= 1;
      assertThat(recipient.open(7, Bytes.EMPTY, Bytes.copyOf(changed))).isEmpty();
      assertThat(recipient.open(7, Bytes.EMPTY, sealed.slice(0, at))).isEmpty();
    }
  }

  /** Zeros give a shared secret of zeros, which section 7.1.4 forbids. */
  @ParameterizedTest
  @ValueSource(ints = {0, 31, 32})
  void aKeyThatGivesNoSecretIsRefused(int zeros) {
    assertThatThrownBy(() -> Hpke.ofRecipient(Bytes.copyOf(new byte[zeros]), SECRET, PUBLIC, INFO))
        .isInstanceOf(InvalidKeyException.class);
  }
}
