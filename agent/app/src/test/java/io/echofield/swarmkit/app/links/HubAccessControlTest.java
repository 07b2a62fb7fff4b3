package io.echofield.swarmkit.app.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.links.HubAccessControl.MemberSets;
import io.echofield.swarmkit.app.membership.HubLogin;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.http.HubAuthenticator.Rank;
import io.echofield.swarmkit.link.http.HubCredentials.Proof;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HubAccessControlTest {
  private static final Bytes SWARM = Bytes.ofHex("aa".repeat(16));
  private static final Bytes KEY = Bytes.ofHex("01".repeat(32));
  private static final Bytes EARLIER_KEY = Bytes.ofHex("02".repeat(32));
  private static final Bytes INVITATION = Bytes.ofHex("03".repeat(32));
  private static final Bytes STATEMENT = Bytes.ofHex("c0ffee");
  private static final MemberSets NOBODY = new MemberSets(Set.of(), Set.of());

  private final Ed25519Signer caller = Ed25519Signer.generate(new Random(1));
  private final HubAccessControl guard =
      new HubAccessControl(
          SWARM, () -> KEY, () -> List.of(INVITATION), NOBODY, (entry, key) -> false);

  private Proof proof(Bytes swarm, Bytes secret) {
    Bytes covered = HubLogin.signedBytes(swarm, STATEMENT);
    return new Proof(HubLogin.mac(secret, covered), caller.sign(covered), Bytes.EMPTY);
  }

  private Optional<Rank> admit(Proof proof) {
    return guard.admit(caller.publicKey(), STATEMENT, proof);
  }

  @Test
  @Shows("L-2")
  void aMemberKnowsTheSwarmsKeyOrIsListedWithItsOwn() {
    assertThat(admit(proof(SWARM, KEY))).contains(Rank.MEMBER);
    assertThat(admit(proof(SWARM, EARLIER_KEY))).isEmpty();
    guard.setMemberSets(new MemberSets(Set.of(caller.author()), Set.of()));
    assertThat(admit(proof(SWARM, EARLIER_KEY))).contains(Rank.MEMBER);
  }

  @Test
  void namesOnlyTheUnknownKeysThatSignForThisSwarm() {
    assertThat(admit(proof(Bytes.ofHex("bb".repeat(16)), EARLIER_KEY))).isEmpty();
    assertThat(guard.unknownLogins().rejected()).isEmpty();
    assertThat(admit(proof(SWARM, EARLIER_KEY))).isEmpty();
    assertThat(guard.unknownLogins().rejected()).containsExactly(caller.author().toString());

    guard.setTakingOver(true);
    assertThat(admit(proof(SWARM, EARLIER_KEY))).contains(Rank.MEMBER);
    assertThat(guard.unknownLogins().rejected()).isEmpty();
    assertThat(guard.unknownLogins().admitted()).containsExactly(caller.author().toString());
  }

  @Test
  void aRemovedMemberStaysOutThoughItKnowsTheKey() {
    guard.setMemberSets(new MemberSets(Set.of(), Set.of(caller.author())));
    assertThat(admit(proof(SWARM, KEY))).isEmpty();
    assertThat(guard.mayStay(caller.publicKey(), Rank.MEMBER)).isFalse();
  }

  @Test
  @Shows("K-22")
  void duringATakeoverAnUnknownKeyPassesButOnlyAMemberStays() {
    guard.setTakingOver(true);
    assertThat(admit(proof(Bytes.ofHex("bb".repeat(16)), EARLIER_KEY)))
        .as("another swarm")
        .isEmpty();
    assertThat(admit(proof(SWARM, EARLIER_KEY))).contains(Rank.MEMBER);
    guard.setMemberSets(new MemberSets(Set.of(), Set.of(caller.author())));
    assertThat(admit(proof(SWARM, EARLIER_KEY))).as("removed").isEmpty();

    guard.setTakingOver(false);
    guard.setMemberSets(NOBODY);
    assertThat(guard.mayStay(caller.publicKey(), Rank.MEMBER)).isFalse();
    guard.setMemberSets(new MemberSets(Set.of(caller.author()), Set.of()));
    assertThat(guard.mayStay(caller.publicKey(), Rank.MEMBER)).isTrue();
  }

  @Test
  void anInvitationAdmitsGuests() {
    assertThat(admit(proof(Bytes.EMPTY, INVITATION))).contains(Rank.GUEST);
    assertThat(admit(proof(SWARM, INVITATION))).isEmpty();
  }

  @Test
  void aForeignSignatureProvesNothing() {
    Proof good = proof(SWARM, KEY);
    Ed25519Signer other = Ed25519Signer.generate(new Random(2));
    assertThat(guard.admit(other.publicKey(), STATEMENT, good)).isEmpty();
  }
}
