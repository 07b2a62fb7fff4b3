package io.echofield.swarmkit.app.membership.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Body.RosterItem;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateFiles;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.EntryWire;
import io.echofield.swarmkit.wire.FrameKeys;
import io.echofield.swarmkit.wire.KeyPurpose;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Roster changes, and the keys that members take from them. */
class SwarmKeysTest {
  private static final HybridTime NOW = HybridTime.ofWall(1_800_000_000_000L);

  @TempDir Path temporary;
  private final Ed25519Signer base = Ed25519Signer.generate(new Random(1));
  private final Ed25519Signer van = Ed25519Signer.generate(new Random(2));
  private final Ed25519Signer late = Ed25519Signer.generate(new Random(3));
  private final List<Entry> entries = new ArrayList<>();
  private NewSwarm swarm;
  private Ed25519Signer authority;
  private EntryCodec codec;
  private RosterState book;
  private SwarmHash hash;

  @BeforeEach
  void makeSwarm() throws Exception {
    SwarmGenesis ceremony = new SwarmGenesis(new Random(4), id -> new EntryWire(new SwarmHash(id)));
    swarm = ceremony.create("swarm", List.of(member("base", base), member("van", van)), NOW);
    hash = new SwarmHash(swarm.credentials().swarmId());
    codec = new EntryWire(hash);
    book = book(base);
    merge(swarm.roster());
    PrivateFiles.ensureFolder(temporary.resolve("keys"));
    swarm.saveAuthorityKey(temporary.resolve("keys"));
    authority = NewSwarm.authority(temporary.resolve("keys")).orElseThrow();
  }

  @Test
  @Shows("K-5")
  void aNewKeyIsAcceptedImmediatelyAndUsedForSendingAfterTwoSeconds() throws Exception {
    SwarmKeys keys = keys(base);
    Bytes old = keys.get().current();
    AtomicInteger changes = new AtomicInteger();
    keys.onChange(changes::incrementAndGet);
    assertThat(keys.updateFrom(book, 0)).isFalse();
    assertThat(keys.keyVersion()).isEqualTo(SwarmKeys.FIRST_VERSION);

    merge(composer(5).compose(start(keys), RosterChange.rotate(), NOW));
    assertThat(keys.updateFrom(book, 10_000)).isTrue();
    assertThat(keys.updateFrom(book, 10_001)).isFalse();
    assertThat(changes).hasValue(1);
    assertThat(keys.keyVersion()).isEqualTo(2);
    assertThat(keys.currentSwarmKey()).isNotEqualTo(swarm.credentials().accountKey());
    assertThat(keys.get().current()).isEqualTo(old);
    assertThat(keys.get().accepted()).hasSize(1);
    assertThat(keys.switchIfDue(11_999)).isFalse();
    Bytes next = keys.get().accepted().get(0);
    assertThat(keys.switchIfDue(12_000)).isTrue();
    assertThat(keys.get()).isEqualTo(new FrameKeys(next, List.of(), List.of(old)));
    assertThat(keys.switchDueMono()).isEqualTo(Long.MAX_VALUE);
    assertThat(keys(van).get()).isEqualTo(keys.get());
  }

  @Test
  @Shows("K-5")
  void theOldKeyIsNotUsedOnceAnyNodeSendsWithTheNewOne() throws Exception {
    SwarmKeys keys = keys(base);
    keys.onAcceptedKeyUsed();
    Bytes old = keys.get().current();
    assertThat(keys.switchIfDue(0)).isFalse();
    merge(composer(5).compose(start(keys), RosterChange.rotate(), NOW));
    assertThat(keys.updateFrom(book, 10_000)).isTrue();
    Bytes next = keys.get().accepted().get(0);
    keys.onAcceptedKeyUsed();
    assertThat(keys.get()).isEqualTo(new FrameKeys(next, List.of(), List.of(old)));
    assertThat(keys.switchIfDue(10_001)).isTrue();
    assertThat(keys.get()).isEqualTo(new FrameKeys(next, List.of(), List.of(old)));
    assertThat(keys.switchIfDue(10_002)).isFalse();
  }

  @Test
  @Shows("K-16")
  void aNewMemberGetsEarlierKeysAndARemovedOneNoLaterKey() throws Exception {
    Bytes first = swarm.credentials().frameKey();
    assertThat(keys(van).get().encrypted()).isFalse();
    change(RosterChange.encryption());
    assertThat(keys(van).get()).as("the key stays").isEqualTo(FrameKeys.of(first).withEncryption());
    change(RosterChange.rotate());
    Bytes second = keys(base).get().current();
    change(RosterChange.remove(List.of(new RosterItem.Revoke(van.author(), List.of()))));
    change(RosterChange.add(member("late", late)));

    ClosedSwarm invited =
        new ClosedSwarm(swarm.credentials(), "North Sea", 1, false).withKey(keys(base));
    Bytes third = invited.credentials().frameKey();
    KeyChain chain = KeyChain.of(invited.credentials(), invited.keyVersion(), late, book(late));
    assertThat(chain.all()).containsExactly(third, second, first);
    assertThat(chain.newest()).isEqualTo(third);
    assertThat(chain.find(KeyPurpose.idOf(first))).contains(first);
    assertThat(KeyChain.of(swarm.credentials(), 1, van, book(van)).all())
        .containsExactly(first, second);
  }

  private void change(RosterChange change) throws KeyException {
    merge(composer(entries.size()).compose(start(keys(base)), change, NOW));
  }

  @Test
  @Shows("K-5")
  void removedMembersGetNoKeyAndAddedOnesGetTheCurrentKey() throws Exception {
    RosterComposer composer = composer(5);
    RosterItem.Revoke revoke = new RosterItem.Revoke(van.author(), List.of());
    List<Entry> second =
        composer.compose(start(keys(base)), RosterChange.remove(List.of(revoke)), NOW);
    merge(second);
    assertThat(book.version()).isEqualTo(2);
    assertThat(book.revoked()).containsOnlyKeys(van.author());
    assertThat(keys(base).keyVersion()).isEqualTo(2);
    assertThat(keys(van).currentSwarmKey()).isEqualTo(swarm.credentials().accountKey());

    List<Entry> third =
        composer.compose(
            new RosterComposer.Base(
                2, book.members(), 2, keys(base).currentSwarmKey(), second.size() + 1L, false),
            RosterChange.add(member("late", late)),
            NOW);
    merge(third);
    assertThat(third).extracting(Entry::seq).containsExactly(3L, 4L);
    assertThat(book.version()).isEqualTo(3);
    assertThat(keys(late).get().current()).isEqualTo(keys(base).get().current());
    assertThat(keys(late).keyVersion()).isEqualTo(2);
  }

  @Test
  void ofTwoKeysWithTheSameVersionTheGreaterEpochWins() throws Exception {
    RosterComposer.Base start = start(keys(base));
    List<Entry> one = composer(5).compose(start, RosterChange.rotate(), NOW);
    List<Entry> two = composer(6).compose(start, RosterChange.rotate(), NOW);
    merge(one);
    SwarmKeys running = keys(base);
    merge(two);
    var _ = running.updateFrom(book, 0);
    assertThat(running.currentSwarmKey())
        .isEqualTo(keys(base).currentSwarmKey())
        .isEqualTo(keys(van).currentSwarmKey());
  }

  @Test
  void aChangeThatDoesNotFitTheMembersIsRefused() throws Exception {
    RosterComposer.Base start = start(keys(base));
    RosterItem.Revoke stranger = new RosterItem.Revoke(late.author(), List.of());
    assertThatThrownBy(
            () -> composer(5).compose(start, RosterChange.remove(List.of(stranger)), NOW))
        .isInstanceOf(KeyException.class)
        .hasMessageContaining("is not a member");
    assertThatThrownBy(() -> composer(5).compose(start, RosterChange.add(member("van", late)), NOW))
        .isInstanceOf(KeyException.class)
        .hasMessageContaining("already has a member van");
    assertThatThrownBy(() -> new RosterChange(List.of(), List.of(), Optional.empty(), false))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(start.toString()).doesNotContain(start.swarmKey().hex());
  }

  @Test
  void anOpenSwarmHasOneKey() {
    SwarmCredentials open = SwarmCredentials.open("swarm");
    SwarmKeys keys = new SwarmKeys(open, SwarmKeys.FIRST_VERSION, base);
    keys.initialise(book);
    assertThat(keys.get()).isEqualTo(FrameKeys.of(open.frameKey()));
    assertThat(keys.currentSwarmKey()).isEqualTo(open.accountKey());
  }

  private RosterComposer composer(int seed) {
    return new RosterComposer(swarm.credentials().swarmId(), authority, codec, new Random(seed));
  }

  private RosterComposer.Base start(SwarmKeys keys) {
    return new RosterComposer.Base(
        book.version(),
        book.members(),
        keys.keyVersion(),
        keys.currentSwarmKey(),
        1,
        book.encrypts());
  }

  /** Returns the keys as after a start. */
  private SwarmKeys keys(Ed25519Signer node) {
    SwarmKeys keys = new SwarmKeys(swarm.credentials(), SwarmKeys.FIRST_VERSION, node);
    keys.initialise(book(node));
    return keys;
  }

  private void merge(List<Entry> more) {
    entries.addAll(more);
    add(book, more);
  }

  /** Returns the roster as a node has it after a start. */
  private RosterState book(Ed25519Signer node) {
    RosterState its =
        new RosterState(
            hash, new Ed25519Verifier(), swarm.credentials().authorityPublicKey(), node);
    add(its, entries);
    return its;
  }

  private static void add(RosterState to, List<Entry> more) {
    more.forEach(entry -> to.add(new StoredEntry(entry, 1, to.hasValidSignature(entry))));
    to.update();
  }

  private static RosterItem.Member member(String name, Ed25519Signer key) {
    return new RosterItem.Member(
        new NodeId(name), key.publicKey(), List.of(Capability.R0, Capability.R1), List.of(), 0);
  }
}
