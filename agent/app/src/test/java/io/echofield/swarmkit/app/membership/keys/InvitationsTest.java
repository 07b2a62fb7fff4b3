package io.echofield.swarmkit.app.membership.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.membership.keys.Invitation.EndReason;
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
    Invitation made = invitations.create(ANY, 1, NOW);
    assertThat(invitations.listOpen(NOW)).containsExactly(made);
    long over = made.expiresWallMillis();
    assertThat(invitations.listOpen(over)).isEmpty();
    assertThat(invitations.allowedToLogIn(over)).isEmpty();
    assertThat(invitations.refusedAtLogin(over)).containsExactly(made);
    assertThat(made.endReason(over)).contains(EndReason.EXPIRED);
    invitations.recordJoin(made, VAN);
    assertThat(invitations.listOpen(NOW)).isEmpty();
    assertThat(stored(made).endReason(NOW)).contains(EndReason.USED);
  }

  @Test
  void aUseCountsEvenIfItCannotBeStored() throws Exception {
    Invitation made = invitations.create(ANY, 1, NOW);
    Path file = folder.resolve("keys").resolve(Invitations.FILE_NAME);
    Files.delete(file);
    Files.createDirectories(file.resolve("in-the-way"));
    assertThatThrownBy(() -> invitations.recordJoin(made, VAN)).isInstanceOf(KeyException.class);
    assertThat(invitations.listOpen(NOW)).isEmpty();
    assertThat(invitations.findById(made.id())).contains(made.withJoinedNode(VAN));
  }

  @Test
  void aSharedInvitationIsWithdrawnWithAMachineThatUsedIt() throws Exception {
    Invitation shared = invitations.create(ANY, 10, NOW);
    Invitation other = invitations.create(ANY, 1, NOW);
    invitations.recordJoin(shared, VAN);
    assertThat(invitations.withdraw(each -> each.joinedNodes().contains(VAN), NOW))
        .containsExactly(shared.withJoinedNode(VAN));
    assertThat(invitations.listOpen(NOW)).containsExactly(other);
    assertThat(invitations.allowedToLogIn(NOW)).containsExactly(other);
    assertThat(stored(shared).endReason(NOW)).contains(EndReason.WITHDRAWN);
  }

  @Test
  void aNewInvitationForTheSameNameReplacesTheOldOne() throws Exception {
    Optional<NodeId> van = Optional.of(new NodeId("van-2"));
    Invitation lost = invitations.create(van, 1, NOW);
    Invitation made = invitations.create(van, 1, NOW);
    assertThat(invitations.listOpen(NOW)).containsExactly(made);
    assertThat(stored(lost).endReason(NOW)).contains(EndReason.WITHDRAWN);
  }

  @Test
  void onlyTheLatestEndedInvitationsAreKept() throws Exception {
    Invitation first = invitations.create(ANY, 1, NOW);
    for (int i = 0; i < Invitations.ENDED_MAX; i++) {
      invitations.create(ANY, 1, NOW);
    }
    assertThat(invitations.withdraw(each -> true, NOW)).hasSize(Invitations.ENDED_MAX + 1);
    assertThat(invitations.findById(first.id())).isEmpty();
    assertThat(invitations.refusedAtLogin(NOW)).hasSize(Invitations.ENDED_MAX);
  }

  private Invitation stored(Invitation made) throws Exception {
    return new Invitations(folder.resolve("keys")).findById(made.id()).orElseThrow();
  }
}
