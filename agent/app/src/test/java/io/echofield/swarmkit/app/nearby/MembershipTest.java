package io.echofield.swarmkit.app.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.links.HubAccessControl;
import io.echofield.swarmkit.app.membership.HubLogin;
import io.echofield.swarmkit.app.membership.keys.RosterChange;
import io.echofield.swarmkit.app.membership.keys.RosterComposer;
import io.echofield.swarmkit.app.membership.keys.Secrets;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.link.http.HubAuthenticator.Rank;
import io.echofield.swarmkit.link.http.HubCredentials.Proof;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.EntryWire;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A hub whose roster is older than its caller's membership. */
class MembershipTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final SwarmId swarm = SwarmCredentials.open("one").swarmId();
  private final SwarmHash hash = new SwarmHash(swarm);
  private final Ed25519Signer authority = Ed25519Signer.generate(random);
  private final Ed25519Signer van = Ed25519Signer.generate(random);
  private final Ed25519Signer stranger = Ed25519Signer.generate(random);

  @Test
  @Shows("N-11")
  void onlyTheAuthoritysEntryAdmitsACallerAndOnlyItsOwnKey() throws KeyException {
    Bytes entry = entry(authority, van);

    assertThat(admit(van, entry, Set.of())).contains(Rank.MEMBER);
    assertThat(admit(van, Bytes.EMPTY, Set.of())).isEmpty();
    assertThat(admit(van, entry.slice(0, 40), Set.of())).isEmpty();
    assertThat(admit(stranger, entry, Set.of())).isEmpty();
    assertThat(admit(stranger, entry(stranger, stranger), Set.of())).isEmpty();
  }

  @Test
  void aKnownRemovalWins() throws KeyException {
    assertThat(admit(van, entry(authority, van), Set.of(van.author()))).isEmpty();
  }

  private Bytes entry(Ed25519Signer by, Ed25519Signer member) throws KeyException {
    Body.RosterItem.Member item =
        new Body.RosterItem.Member(
            new NodeId("van"), member.publicKey(), List.of(Capability.R0), List.of(), 0);
    return new RosterComposer(swarm, by, new EntryWire(hash), random)
        .compose(
            new RosterComposer.Base(4, List.of(), 1, Secrets.random(random, 32), 1, false),
            RosterChange.add(item),
            HybridTime.ofWall(1))
        .get(0)
        .canonical();
  }

  private Optional<Rank> admit(Ed25519Signer caller, Bytes entry, Set<Author> removed) {
    HubAccessControl guard =
        new HubAccessControl(
            swarm.bytes(),
            () -> Secrets.random(random, 32),
            List::of,
            new HubAccessControl.MemberSets(Set.of(), removed),
            (shown, key) -> Membership.enrols(shown, key, hash, authority.publicKey()));
    Bytes statement = Secrets.random(random, 32);
    Bytes signature = caller.sign(HubLogin.signedBytes(swarm.bytes(), statement));
    return guard.admit(
        caller.publicKey(), statement, new Proof(Secrets.random(random, 32), signature, entry));
  }
}
