package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Body.RosterItem;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The roster that is computed step by step equals the one computed from all entries (K-2). */
class RosterLawsTest {
  private static final int VERSIONS = 12;

  private final SwarmParts swarm = new SwarmParts();
  private final List<ToyKeys> keys =
      IntStream.range(0, 6).mapToObj(i -> ToyKeys.of("member " + i)).toList();
  private final ToyKeys self = keys.get(0);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 60);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Shows("K-2")
  @Needs.Time
  @Gate
  void afterEachEntryInAnyOrderTheRosterIsThatOfAllEntries(long seed) {
    Random random = new Random(seed);
    List<Entry> entries = history(random);
    // From nearly in order, as on a good link, to no order at all.
    int swaps = List.of(3, 20, 1_000).get((int) (seed % 3));
    for (int i = 0; i < swaps; i++) {
      Collections.swap(entries, random.nextInt(entries.size()), random.nextInt(entries.size()));
    }
    RosterState book = swarm.roster(self);
    List<StoredEntry> arrived = new ArrayList<>();
    FromScratch before = new FromScratch(arrived);
    for (Entry entry : entries) {
      StoredEntry stored =
          new StoredEntry(entry, arrived.size() + 1L, book.hasValidSignature(entry));
      arrived.add(stored);
      boolean changed = book.add(stored) && book.update();
      FromScratch now = new FromScratch(arrived);
      now.isEqualTo(book);
      assertThat(changed).isEqualTo(!now.inForce().equals(before.inForce()));
      before = now;
    }
    assertThat(book.version()).isEqualTo(VERSIONS);

    RosterState started = swarm.roster(self);
    arrived.forEach(started::add);
    started.update();
    before.isEqualTo(started);
  }

  /** Returns versions of which some were written twice, and items that are not the authority's. */
  private List<Entry> history(Random random) {
    List<Entry> entries = new ArrayList<>();
    for (int version = 1; version <= VERSIONS; version++) {
      for (int writers = 1 + random.nextInt(3) / 2; writers > 0; writers--) {
        int items = 1 + random.nextInt(6);
        for (int i = 0; i < items; i++) {
          HybridTime time = HybridTime.ofWall(1_790_000_000_000L + random.nextInt(1_000_000));
          entries.add(swarm.rosterItem(version, items, item(random), time));
        }
      }
      ToyKeys forger = random.nextBoolean() ? self : self.impersonate(swarm.authority().author());
      entries.add(swarm.rosterItem(forger, version, version, 1, item(random)));
    }
    return entries;
  }

  private RosterItem.Item item(Random random) {
    ToyKeys key = keys.get(random.nextInt(keys.size()));
    byte[] bytes = new byte[80];
    random.nextBytes(bytes);
    return switch (random.nextInt(6)) {
      case 0, 1 ->
          new RosterItem.Member(
              new NodeId("n" + random.nextInt(100)),
              key.publicKey(),
              List.of(random.nextBoolean() ? Capability.R0 : Capability.OPERATOR),
              List.of(),
              0);
      case 2 ->
          new RosterItem.Revoke(
              key.author(),
              List.of(
                  new RosterItem.Head(
                      1,
                      1 + random.nextInt(9),
                      Bytes.copyOf(bytes, 0, SwarmHash.CHAIN_START.size()))));
      case 3 -> new RosterItem.Pause(1 + random.nextInt(3), random.nextBoolean());
      default ->
          new RosterItem.WrappedKey(1 + random.nextInt(20), key.author(), Bytes.copyOf(bytes));
    };
  }

  /** Computes the roster from all entries, as the first releases do for each new one. */
  private final class FromScratch {
    private final Map<Author, Member> members = new TreeMap<>();
    private final Map<Author, Member> former = new TreeMap<>();
    private final Map<Author, Long> since = new TreeMap<>();
    private final Map<Author, List<RosterItem.Head>> revoked = new TreeMap<>();
    private final Set<Author> named = new TreeSet<>();
    private final List<RosterState.KeyGrant> grants = new ArrayList<>();
    private final List<Entry> items;
    private int version;
    private int keyVersion;
    private int pauseVersion;
    private boolean paused;

    FromScratch(List<StoredEntry> arrived) {
      items =
          arrived.stream()
              .filter(StoredEntry::signatureValid)
              .map(StoredEntry::entry)
              .filter(entry -> entry.author().equals(swarm.authority().author()))
              .sorted(Comparator.comparing(Entry::id))
              .toList();
      List<Entry> next = ofVersion(1);
      while (!next.isEmpty() && next.size() >= ((RosterItem) next.get(0).body()).items()) {
        next.forEach(this::apply);
        version++;
        next = ofVersion(version + 1);
      }
    }

    private List<Entry> ofVersion(int wanted) {
      return items.stream().filter(e -> ((RosterItem) e.body()).version() == wanted).toList();
    }

    private void apply(Entry entry) {
      RosterItem.Item item = ((RosterItem) entry.body()).item();
      if (item instanceof RosterItem.Member added) {
        Author author = ToyKeys.VERIFIER.author(added.publicKey());
        named.add(author);
        revoked.remove(author);
        former.remove(author);
        since.putIfAbsent(author, entry.hlc().wallMillis());
        members.put(
            author, new Member(added.name(), author, added.publicKey(), added.capabilities()));
      } else if (item instanceof RosterItem.Revoke revoke) {
        Optional.ofNullable(members.remove(revoke.author()))
            .ifPresent(was -> former.put(revoke.author(), was));
        since.remove(revoke.author());
        revoked.computeIfAbsent(revoke.author(), any -> new ArrayList<>()).addAll(revoke.heads());
      } else if (item instanceof RosterItem.WrappedKey key) {
        keyVersion = Math.max(keyVersion, key.keyVersion());
        if (key.member().equals(self.author())) {
          grants.add(
              new RosterState.KeyGrant(key.keyVersion(), entry.log().epoch(), key.wrapped()));
        }
      } else if (item instanceof RosterItem.Pause pause && pause.version() >= pauseVersion) {
        paused = pause.paused() || (paused && pause.version() == pauseVersion);
        pauseVersion = pause.version();
      }
    }

    List<Object> inForce() {
      return List.of(version, paused, members, revoked);
    }

    void isEqualTo(RosterState book) {
      assertThat(book.version()).isEqualTo(version);
      assertThat(book.itemCount()).isEqualTo(items.size());
      assertThat(book.members()).isEqualTo(List.copyOf(members.values()));
      assertThat(book.revoked()).isEqualTo(revoked);
      assertThat(book.isPaused()).isEqualTo(paused);
      assertThat(book.pauseVersion()).isEqualTo(pauseVersion);
      assertThat(book.keyVersion()).isEqualTo(keyVersion);
      assertThat(book.keyGrants()).isEqualTo(grants.stream().sorted().toList());
      for (ToyKeys key : keys) {
        Author author = key.author();
        assertThat(book.isVerifiableByAll(author)).isEqualTo(named.contains(author));
        assertThat(book.formerMember(author)).isEqualTo(Optional.ofNullable(former.get(author)));
        assertThat(book.memberSinceMillis(author)).isEqualTo(since.getOrDefault(author, 0L));
      }
    }
  }
}
