package io.echofield.swarmkit.app.membership.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.membership.keys.Invitation.End;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An invitation ends, and then its owner learns why. */
class InvitationsTest {
  private static final long NOW = 1_790_000_000_000L;
  private static final Author VAN = new Author(Bytes.ofHex("010203040506"));
  private static final Optional<NodeId> ANY = Optional.empty();

  @TempDir Path folder;
  private Invitations invitations;

  @BeforeEach
  void none() throws Exception {
    invitations = new Invitations(folder.resolve("keys"));
  }

  @Test
  void anExpiredOrUsedUpInvitationAdmitsNoMachine() throws Exception {
    Invitation made = invitations.make(ANY, 1, NOW);
    assertThat(invitations.open(NOW)).containsExactly(made);
    long over = made.expiresWallMillis();
    assertThat(invitations.open(over)).isEmpty();
    assertThat(invitations.atTheDoor(over)).isEmpty();
    assertThat(invitations.turnedAway(over)).containsExactly(made);
    assertThat(made.end(over)).contains(End.EXPIRED);
    invitations.joined(made, VAN);
    assertThat(invitations.open(NOW)).isEmpty();
    assertThat(stored(made).end(NOW)).contains(End.USED);
  }

  @Test
  void aUseCountsEvenIfItCannotBeStored() throws Exception {
    Invitation made = invitations.make(ANY, 1, NOW);
    Path file = folder.resolve("keys").resolve(Invitations.NAME);
    Files.delete(file);
    Files.createDirectories(file.resolve("in-the-way"));
    assertThatThrownBy(() -> invitations.joined(made, VAN)).isInstanceOf(KeyException.class);
    assertThat(invitations.open(NOW)).isEmpty();
    assertThat(invitations.named(made.id())).contains(made.with(VAN));
  }

  @Test
  void aSharedInvitationIsWithdrawnWithAMachineThatUsedIt() throws Exception {
    Invitation shared = invitations.make(ANY, 10, NOW);
    Invitation other = invitations.make(ANY, 1, NOW);
    invitations.joined(shared, VAN);
    assertThat(invitations.withdraw(each -> each.joined().contains(VAN), NOW))
        .containsExactly(shared.with(VAN));
    assertThat(invitations.open(NOW)).containsExactly(other);
    assertThat(invitations.atTheDoor(NOW)).containsExactly(other);
    assertThat(stored(shared).end(NOW)).contains(End.WITHDRAWN);
  }

  @Test
  void aNewInvitationForTheSameNameReplacesTheOldOne() throws Exception {
    Optional<NodeId> van = Optional.of(new NodeId("van-2"));
    Invitation lost = invitations.make(van, 1, NOW);
    Invitation made = invitations.make(van, 1, NOW);
    assertThat(invitations.open(NOW)).containsExactly(made);
    assertThat(stored(lost).end(NOW)).contains(End.WITHDRAWN);
  }

  @Test
  void onlyTheLatestEndedInvitationsAreKept() throws Exception {
    Invitation first = invitations.make(ANY, 1, NOW);
    for (int i = 0; i < Invitations.OVER_MAX; i++) {
      invitations.make(ANY, 1, NOW);
    }
    assertThat(invitations.withdraw(each -> true, NOW)).hasSize(Invitations.OVER_MAX + 1);
    assertThat(invitations.named(first.id())).isEmpty();
    assertThat(invitations.turnedAway(NOW)).hasSize(Invitations.OVER_MAX);
  }

  private Invitation stored(Invitation made) throws Exception {
    return new Invitations(folder.resolve("keys")).named(made.id()).orElseThrow();
  }
}
