package io.echofield.swarmkit.app.membership.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.X25519Keys;
import java.security.InvalidKeyException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Encryption of swarm keys for members, and the key conversion that it needs. */
class KeyWrapTest {
  private static final SwarmId SWARM = new SwarmId(Bytes.ofHex("000102030405060708090a0b0c0d0e0f"));
  private static final Bytes KEY = Bytes.ofHex("5a".repeat(32));
  private static final Ed25519Signer MEMBER = Ed25519Signer.ofSeed(Bytes.ofHex("01".repeat(32)));

  /** The first is from RFC 8032 section 7.1, the second from libsodium's ed25519_convert test. */
  @ParameterizedTest(name = "seed {0}")
  @CsvSource({
    "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60,"
        + "307c83864f2833cb427a2ef1c00a013cfdff2768d980c0a3a520f006904de94f,"
        + "d85e07ec22b0ad881537c2f44d662d1a143cf830c57aca4305d85c7a90f6b62e",
    "421151a459faeade3d247115f94aedae42318124095afabe4d1451a559faedee,"
        + "8052030376d47112be7f73ed7a019293dd12ad910b654455798b4667d73de166,"
        + "f1814f0e8ff1043d8a44d25babff3cedcae6c22c3edaa48f857ae70de2baae50"
  })
  void anEd25519KeyHasOneX25519Key(String seed, String secret, String publicKey) throws Exception {
    Ed25519Signer signer = Ed25519Signer.ofSeed(Bytes.ofHex(seed));
    assertThat(X25519Keys.secretOfSeed(signer.seed())).hasToString(secret);
    assertThat(X25519Keys.ofEd25519(signer.publicKey())).hasToString(publicKey);
    assertThat(X25519Keys.publicOf(Bytes.ofHex(secret))).hasToString(publicKey);
  }

  /** RFC 7748 sections 5.2 (the second has the highest bit set) and 6.1. */
  @ParameterizedTest(name = "scalar {0}")
  @CsvSource({
    "a546e36bf0527c9d3b16154b82465edd62144c0ac1fc5a18506a2244ba449ac4,"
        + "e6db6867583030db3594c1a424b15f7c726624ec26b3353b10a903a6d0ab1c4c,"
        + "c3da55379de9c6908e94ea4df28d084f32eccf03491c71f754b4075577a28552",
    "4b66e9d4d1b4673c5ad22691957d6af5c11b6421e0ea01d42ca4169e7918ba0d,"
        + "e5210f12786811d3f4b7959d0538ae2c31dbe7106fc03c3efc4cd549c715a493,"
        + "95cbde9476e8907d7aade45cb4b873f88b595a68799fa152e6f8f7647aac7957",
    "77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a,"
        + "de9edb7d7b7dc1b4d35b61c2ece435373f8343c85b78674dadfc7e146f882b4f,"
        + "4a5d9d5ba4ce2de1728e3bf480350f25e07e21c947d19e3376f09b3c1e161742"
  })
  void bothSidesDeriveTheSecretOfTheStandard(String scalar, String point, String shared)
      throws Exception {
    assertThat(X25519Keys.agree(Bytes.ofHex(scalar), Bytes.ofHex(point))).hasToString(shared);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "0100000000000000000000000000000000000000000000000000000000000000", // y = 1
        "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f", // y = p
        "01"
      })
  void invalidPublicKeysAreRefused(String publicKey) {
    assertThatThrownBy(() -> X25519Keys.ofEd25519(Bytes.ofHex(publicKey)))
        .isInstanceOf(InvalidKeyException.class);
  }

  @Test
  void nothingIsWrappedForAKeyOfSmallOrder() {
    Bytes minusOne = // y = -1, of order 2; its X25519 key is 0
        Bytes.ofHex("ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f");
    assertThatThrownBy(() -> KeyWrap.wrap(SWARM, 2, KEY, minusOne, new Random(1)))
        .isInstanceOf(KeyException.class);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void aMemberUnwrapsTheKeyWrappedForIt(int seed) throws Exception {
    Ed25519Signer member = Ed25519Signer.generate(new Random(seed));
    Bytes wrapped = KeyWrap.wrap(SWARM, seed, KEY, member.publicKey(), new Random(-seed));
    assertThat(wrapped.size()).isEqualTo(KeyWrap.BYTES).isLessThanOrEqualTo(256);
    assertThat(KeyWrap.unwrap(SWARM, seed, wrapped, member)).contains(KEY);
  }

  /** Encrypted with this code, and decrypted by another implementation (Python's cryptography). */
  @Test
  void theWrappedFormatIsStable() {
    Bytes wrapped =
        Bytes.ofHex(
            "a5404436a7bdbd39040c63bb6f5faafafbd466cdaaa6feddf910633fac4a1464fc2f490a59371dcc01769fe1542b1144073d9c3100d189e7b610b6fe56d7d5cc2a195239c930f820b4c983891ed1dc73");
    assertThat(KeyWrap.unwrap(SWARM, 2, wrapped, MEMBER)).contains(KEY);
  }

  @Test
  void unwrappingFailsForOtherKeysAndAfterAnyChangedByte() throws Exception {
    Bytes wrapped = KeyWrap.wrap(SWARM, 2, KEY, MEMBER.publicKey(), new Random(1));
    Ed25519Signer other = Ed25519Signer.generate(new Random(2));
    SwarmId elsewhere = new SwarmId(Bytes.ofHex("ff".repeat(16)));
    assertThat(KeyWrap.unwrap(SWARM, 2, wrapped, other)).isEmpty();
    assertThat(KeyWrap.unwrap(SWARM, 3, wrapped, MEMBER)).isEmpty();
    assertThat(KeyWrap.unwrap(elsewhere, 2, wrapped, MEMBER)).isEmpty();
    assertThat(KeyWrap.unwrap(SWARM, 2, wrapped.slice(0, 79), MEMBER)).isEmpty();
    assertThat(KeyWrap.unwrap(SWARM, 2, Bytes.EMPTY, MEMBER)).isEmpty();
    for (int i = 0; i < wrapped.size(); i++) {
      byte[] changed = wrapped.toArray();
      changed[i] ^= (byte) 0x80;
      assertThat(KeyWrap.unwrap(SWARM, 2, Bytes.copyOf(changed), MEMBER)).as("byte " + i).isEmpty();
    }
  }
}
