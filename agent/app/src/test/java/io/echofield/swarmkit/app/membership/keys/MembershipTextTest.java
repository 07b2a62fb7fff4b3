package io.echofield.swarmkit.app.membership.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A membership as a file. */
class MembershipTextTest {
  private static final MembershipText TEXT =
      new MembershipText(
          new NodeId("van-2"),
          Ed25519Signer.ofSeed(Bytes.ofHex("05".repeat(32))),
          ClosedSwarm.of(
              "farm",
              new SwarmId(Bytes.ofHex("07".repeat(16))),
              Bytes.ofHex("08".repeat(32)),
              Ed25519Signer.ofSeed(Bytes.ofHex("09".repeat(32))).publicKey(),
              "North Sea",
              3),
          "all",
          List.of());

  @Test
  void aMembershipIsReadAsItWasWritten() throws Exception {
    String text = TEXT.text();
    MembershipText read = MembershipText.parse(text);
    assertThat(MembershipText.isMembership(text)).isTrue();
    assertThat(read.text()).isEqualTo(text);
    assertThat(read.node()).isEqualTo(TEXT.node());
    assertThat(read.signer().publicKey()).isEqualTo(TEXT.signer().publicKey());
    assertThat(read.swarm()).isEqualTo(TEXT.swarm());
  }

  @Test
  void aDamagedMembershipIsRefusedWithoutShowingSecrets() throws Exception {
    String text = TEXT.text();
    for (String damaged :
        List.of(
            text.replace("van-2", "Van 2"),
            text.replace("05".repeat(32), "05".repeat(31)),
            text.replace("key-version: 3", "key-version: x"),
            text.substring(0, text.indexOf("roster")))) {
      assertThatThrownBy(() -> MembershipText.parse(damaged))
          .isInstanceOf(KeyException.class)
          .hasMessageContaining("membership file")
          .hasMessageNotContaining("0505");
    }
    assertThat(TEXT.toString()).isEqualTo("membership of van-2");
  }
}
