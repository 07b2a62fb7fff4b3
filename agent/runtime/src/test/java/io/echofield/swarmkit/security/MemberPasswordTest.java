package io.echofield.swarmkit.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.testing.Shows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberPasswordTest {
  private static final Ed25519Signer MEMBER = Ed25519Signer.ofSeed(Bytes.copyOf(new byte[32]));
  private static final Bytes PIN = Bytes.copyOf(new byte[32]);
  private static final NodeId NODE = new NodeId("van-2");

  @Test
  @Shows("K-10")
  void aPasswordIsValidForOneMemberBrokerAndName() {
    String password = MemberPassword.of(MEMBER, PIN, NODE);
    Bytes other = Bytes.ofHex("01".repeat(32));
    assertThat(password).hasSize(86).matches("[A-Za-z0-9_-]+");
    assertThat(MemberPassword.isValid(MEMBER.publicKey(), PIN, NODE, password)).isTrue();
    assertThat(MemberPassword.isValid(MEMBER.publicKey(), other, NODE, password)).isFalse();
    assertThat(MemberPassword.isValid(MEMBER.publicKey(), PIN, new NodeId("van-3"), password))
        .isFalse();
    assertThat(MemberPassword.isValid(Ed25519Signer.ofSeed(other).publicKey(), PIN, NODE, password))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "ä", "====", "AAAA"})
  void anythingElseIsAWrongPassword(String password) {
    assertThat(MemberPassword.isValid(MEMBER.publicKey(), PIN, NODE, password)).isFalse();
  }
}
