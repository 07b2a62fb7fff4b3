package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RosterStateTest {
  private final SwarmParts swarm = new SwarmParts();
  private final ToyKeys a = ToyKeys.of("a");
  private final ToyKeys b = ToyKeys.of("b");
  private final ToyKeys c = ToyKeys.of("c");
  private final RosterState book = swarm.roster(a);
  private final Set<EntryId> added = new TreeSet<>();

  @Test
  @Shows("K-2")
  void aVersionIsAcceptedOnceAllItsItemsHaveArrived() {
    List<Entry> roster = swarm.roster(1, List.of(a, b), 1);
    assertThat(update(roster.subList(0, 1))).isFalse();
    assertThat(book.version()).isZero();
    assertThat(book.members()).isEmpty();
    assertThat(update(roster)).isTrue();
    assertThat(book.version()).isEqualTo(1);
    assertThat(book.members()).extracting(Member::author).contains(a.author(), b.author());
    assertThat(book.member(a.author()).orElseThrow().hasCapability(Capability.OPERATOR)).isTrue();
    assertThat(book.member(b.author()).orElseThrow().hasCapability(Capability.OPERATOR)).isFalse();
    assertThat(update(roster)).isFalse();
  }

  @Test
  @Shows("K-2")
  void aVersionWaitsForTheOnesBefore() {
    List<Entry> first = swarm.roster(1, List.of(a), 1);
    List<Entry> third = swarm.roster(3, List.of(c), 0);
    List<Entry> known = new ArrayList<>(first);
    known.addAll(third);
    update(known);
    assertThat(book.version()).isEqualTo(1);
    known.addAll(swarm.roster(2, List.of(b), 0));
    Collections.reverse(known);
    update(known);
    assertThat(book.version()).isEqualTo(3);
    assertThat(book.members()).hasSize(3);
  }

  @Test
  @Shows("K-2")
  void onlyTheAuthorityMakesMembers() {
    Body.RosterItem.Item item =
        new Body.RosterItem.Member(
            new NodeId("evil"), b.publicKey(), List.of(Capability.OPERATOR), List.of(), 0);
    update(List.of(swarm.rosterItem(b, 1, 1, 1, item)));
    assertThat(book.version()).isZero();
    update(List.of(swarm.rosterItem(b.impersonate(swarm.authority().author()), 1, 1, 1, item)));
    assertThat(book.version()).isZero();
    assertThat(book.publicKey(b.author())).isEmpty();
  }

  @Test
  @Shows("K-6")
  void aRevokedMemberLosesMembershipButItsKeyStaysKnown() {
    List<Entry> known = new ArrayList<>(swarm.roster(1, List.of(a, b), 1));
    known.add(swarm.rosterItem(2, 1, new Body.RosterItem.Revoke(b.author(), List.of())));
    update(known);
    assertThat(book.version()).isEqualTo(2);
    assertThat(book.member(b.author())).isEmpty();
    assertThat(book.publicKey(b.author())).contains(b.publicKey());
    assertThat(book.publicKey(a.author())).contains(a.publicKey());
  }

  @Test
  void itVouchesForPresentAndFormerMembersAndInAnOpenSwarmForAll() {
    assertThat(book.isVerifiableByAll(a.author())).isFalse();
    List<Entry> known = new ArrayList<>(swarm.roster(1, List.of(a, b), 1));
    update(known.subList(0, 1));
    assertThat(book.isVerifiableByAll(a.author())).isFalse();
    known.add(swarm.rosterItem(2, 1, new Body.RosterItem.Revoke(b.author(), List.of())));
    update(known);
    assertThat(book.isVerifiableByAll(a.author())).isTrue();
    assertThat(book.isVerifiableByAll(b.author())).isTrue();
    assertThat(book.isVerifiableByAll(c.author())).isFalse();
    RosterState open = new RosterState(swarm.hash(), ToyKeys.VERIFIER, Optional.empty(), a);
    assertThat(open.isVerifiableByAll(c.author())).isTrue();
  }

  @Test
  void moreItemsThanAnnouncedAreNoticedWithoutANewVersion() {
    List<Entry> known = new ArrayList<>(swarm.roster(1, List.of(a), 1));
    update(known);
    known.addAll(swarm.roster(1, List.of(b), 0));
    assertThat(update(known)).isTrue();
    assertThat(book.members()).hasSize(2);
  }

  @Test
  @Shows("K-1")
  void anOpenSwarmLearnsKeysButHasNoMembers() {
    RosterState open = new RosterState(swarm.hash(), ToyKeys.VERIFIER, Optional.empty(), a);
    assertThat(open.isOpen()).isTrue();
    assertThat(open.learnKey(b.publicKey())).isTrue();
    assertThat(open.learnKey(b.publicKey())).isFalse();
    assertThat(open.learnKey(a.publicKey())).isFalse();
    assertThat(open.learnKey(Bytes.EMPTY)).isFalse();
    assertThat(open.publicKey(b.author())).contains(b.publicKey());
    assertThat(open.member(b.author())).isEmpty();
    stored(swarm.roster(1, List.of(a, b), 2)).forEach(open::add);
    open.update();
    assertThat(open.members()).isEmpty();
    assertThat(book.learnKey(b.publicKey())).isFalse();
  }

  @Test
  void learnedKeysAreBounded() {
    RosterState open = new RosterState(swarm.hash(), ToyKeys.VERIFIER, Optional.empty(), a);
    for (int i = 0; i < RosterState.LEARNED_KEYS_MAX; i++) {
      assertThat(open.learnKey(ToyKeys.of("stranger " + i).publicKey())).isTrue();
    }
    assertThat(open.learnKey(b.publicKey())).isFalse();
  }

  /** Adds those of the entries that are new; returns whether the roster changed. */
  private boolean update(List<Entry> entries) {
    stored(entries).stream().filter(each -> added.add(each.entry().id())).forEach(book::add);
    return book.update();
  }

  /**
   * Returns the entries as they arrive at this node, with the results of their signature checks.
   */
  private List<StoredEntry> stored(List<Entry> entries) {
    List<StoredEntry> stored = new ArrayList<>();
    for (Entry entry : entries) {
      stored.add(new StoredEntry(entry, stored.size() + 1L, book.hasValidSignature(entry)));
    }
    return stored;
  }
}
