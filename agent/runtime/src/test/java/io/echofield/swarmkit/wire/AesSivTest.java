package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The vector of RFC 5297, and some around the size of a block that OpenSSL's AES-SIV gives. */
final class AesSivTest {
  private final AesSiv cipher =
      new AesSiv(Bytes.ofHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"));

  @Test
  void itGivesTheVectorOfAppendixA1() {
    AesSiv rfc =
        new AesSiv(Bytes.ofHex("fffefdfcfbfaf9f8f7f6f5f4f3f2f1f0f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff"));
    Bytes associated = Bytes.ofHex("101112131415161718191a1b1c1d1e1f2021222324252627");
    Bytes plain = Bytes.ofHex("112233445566778899aabbccddee");
    Bytes encrypted = Bytes.ofHex("85632d07c6e8f37f950acd320a2ecc9340c02b9690c4dc04daef7f6afe5c");
    assertThat(rfc.encrypt(associated, plain)).isEqualTo(encrypted);
    assertThat(rfc.decrypt(associated, encrypted)).contains(plain);
  }

  @ParameterizedTest(name = "{0} bytes")
  @CsvSource({
    "15, fc08b6ee6a9632fc05936e957c1efe31",
    "16, 56ca85d39272bd77639a7715c30d896d",
    "17, bd8167575bd34cd37df98658d204a31c",
    "32, 0770a3985103c834006ca8e8559a43d4",
    "33, f45095fc3ff29d0541800bd8e45a4495"
  })
  void itGivesTheTagOfAnotherImplementation(int size, String tag) {
    Bytes encrypted = cipher.encrypt(zeros(16), zeros(size));
    assertThat(encrypted.slice(0, AesSiv.TAG_BYTES).hex()).isEqualTo(tag);
    assertThat(cipher.decrypt(zeros(16), encrypted)).contains(zeros(size));
  }

  @ParameterizedTest(name = "{0} bytes")
  @CsvSource({
    "1040, cb850b696e3eedfb94e23476ddbce0f1",
    "1055, 90ce068ddf74c87970df9d117a1e7add",
    "1056, 1db5d25180b10b63e0fc35b13305ffda",
    "32801, 71bfa34439800d9730ba4490f167761f"
  })
  void aLongMessageHasTheTagOfAnotherImplementation(int size, String tag) {
    byte[] text = new byte[size];
    for (int i = 0; i < size; i++) {
      text[i] = (byte) (i % 251);
    }

    Bytes encrypted = cipher.encrypt(zeros(16), Bytes.copyOf(text));

    assertThat(encrypted.slice(0, AesSiv.TAG_BYTES).hex()).isEqualTo(tag);
    assertThat(cipher.decrypt(zeros(16), encrypted)).contains(Bytes.copyOf(text));
  }

  @Test
  void whatIsCutOrHasOtherAssociatedDataIsRefused() {
    Bytes encrypted = cipher.encrypt(zeros(1), zeros(40));
    assertThat(cipher.decrypt(zeros(2), encrypted)).isEmpty();
    for (int size = 0; size < encrypted.size(); size++) {
      assertThat(cipher.decrypt(zeros(1), encrypted.slice(0, size))).isEmpty();
    }
  }

  private static Bytes zeros(int size) {
    return Bytes.copyOf(new byte[size]);
  }
}
