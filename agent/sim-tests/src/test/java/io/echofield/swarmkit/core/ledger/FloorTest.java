package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.ListLedger;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.testing.Shows;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Floors as values, and the notes in which they travel. */
final class FloorTest {
  private final SwarmParts swarm = new SwarmParts();
  private final ToyKeys author = ToyKeys.of("author");

  @Test
  @Shows("O-2")
  void floorsAddUpInAnyOrderAndForgetWhatEitherForgets() {
    List<Entry> entries = entries();
    for (int seed = 0; seed < 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Floor a = floor(entries, random);
      Floor b = floor(entries, random);
      Floor c = floor(entries, random);

      assertThat(a.plus(b)).isEqualTo(b.plus(a));
      assertThat(a.plus(b).plus(c)).isEqualTo(a.plus(b.plus(c)));
      assertThat(a.plus(b).plus(a)).isEqualTo(a.plus(b));
      Floor both = a.plus(b);
      assertThat(entries).allMatch(e -> both.forgets(e) == (a.forgets(e) || b.forgets(e)));
      assertThat(Floor.decode(both.encode())).contains(both);
    }
  }

  @Test
  @Shows("O-5")
  void aLogUnderAFloorCountsLikeTheWholeLogOnceItsRestIsStored() {
    List<Entry> entries = entries();
    Floor floor = floor(entries, new SplittableRandom(7));
    LogId log = entries.get(0).log();
    LogState whole = LogState.empty(log);
    LogState rest = floor.state(log);

    for (Entry entry : entries) {
      whole = entry.log().equals(log) ? whole.plus(entry) : whole;
      rest = entry.log().equals(log) && !floor.forgets(entry) ? rest.plus(entry) : rest;
    }

    assertThat(floor.forgottenEntries()).isPositive();
    assertThat(rest).isEqualTo(whole);
  }

  @Test
  void changedBytesAreRefusedOrAreAnotherFloor() {
    SplittableRandom random = new SplittableRandom(1);
    byte[] good = floor(entries(), random).encode().toArray();
    for (int i = 0; i < 5_000; i++) {
      byte[] bad = Arrays.copyOf(good, i % 4 == 0 ? random.nextInt(good.length) + 1 : good.length);
      bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));

      Floor.decode(Bytes.copyOf(bad))
          .ifPresent(read -> assertThat(read.encode()).isEqualTo(Bytes.copyOf(bad)));
    }
  }

  @Test
  @Shows("O-3")
  void onlyACompleteFloorWithTheAuthoritysSignatureCounts() {
    List<Entry> entries = entries();
    Floor floor = floor(entries, new SplittableRandom(3));
    List<FloorNotes.Note> notes = FloorNotes.write(floor, swarm.hash(), swarm.authority());
    Ledger ledger =
        new Ledger(
            swarm.hash(),
            swarm.roster(author),
            new ListLedger(),
            List.of(),
            LiveDigest.EMPTY,
            0,
            Floor.NONE);
    FloorNotes.write(floor, swarm.hash(), author).forEach(note -> merge(ledger, note, 8));
    assertThat(ledger.floors().combinedFloor()).isEqualTo(Floor.NONE);
    assertThat(ledger.floors().mayCover(entries.get(0))).isFalse();

    Ledger other =
        new Ledger(
            swarm.hash(),
            swarm.roster(author),
            new ListLedger(),
            List.of(),
            LiveDigest.EMPTY,
            0,
            Floor.NONE);
    merge(other, new FloorNotes.Note(notes.get(0).key(), notes.get(1).text()), 9);
    notes.subList(1, notes.size()).forEach(note -> merge(other, note, 9));
    assertThat(other.floors().combinedFloor()).isEqualTo(Floor.NONE);
    assertThat(other.floors().mayCover(entries.get(0))).isTrue();

    merge(other, notes.get(0), 9);
    assertThat(other.floors().combinedFloor()).isEqualTo(floor);
    assertThat(other.floors().mayCover(entries.get(0))).isFalse();
  }

  /** The values of PROTOCOL.md, section 10. */
  @Test
  @Shows({"O-1", "O-3"})
  void theTestVector() {
    SortedMap<EntryId, Long> kept =
        new TreeMap<>(Map.of(new EntryId(Bytes.ofHex("44".repeat(32))), 2L));
    Floor.Mark mark =
        new Floor.Mark(
            3,
            Bytes.ofHex("22".repeat(16)),
            3,
            IdSum.of(Bytes.ofHex("33".repeat(32))),
            new HybridTime(0x10005),
            kept);
    Floor floor =
        new Floor(1, new TreeMap<>(Map.of(LogId.ofKey(Bytes.ofHex("1111111111115eed0001")), mark)));
    SwarmHash hash = new SwarmHash(new SwarmId(Bytes.ofHex("000102030405060708090a0b0c0d0e0f")));

    assertThat(FloorNotes.write(floor, hash, Ed25519Signer.ofSeed(Bytes.ofHex("03".repeat(32)))))
        .containsExactly(
            new FloorNotes.Note(
                new TaskKey(Bytes.ofHex("2b7266832ea0abe1")),
                "floor AAAAAAAAAAAAAAAAAAAAAAAAAAERERERERFe7QABAAAAAyIiIiIiIiIiIiIiIiIiIiIAAA"
                    + "ADMzMzMzMzMzMzMzMzMzMzMzMzMzMzMzMzMzMzMzMzMzMAAAAAAAEABQAAAAFERERERERE"
                    + "RERERERERERERERERERERERERERERERERAAAAAI"),
            new FloorNotes.Note(
                FloorNotes.HEADS_KEY,
                "floor AAAAAQAAAAEAAAAAAAEABStyZoMuoKvh1bf153t5bniyQid8Sfau3lhoQbg-6iwf6IEAJe"
                    + "kHYuCdnkbmIQOR5wuQlaUAj4xUjEfqnqdHQ2XkgagJ15xvc4Exj3EyVY4L"));
  }

  private void merge(Ledger ledger, FloorNotes.Note note, int epoch) {
    assertThat(ledger.merge(note(epoch, ledger.arrivals() + 1, note))).isPresent();
  }

  private Entry note(int epoch, long seq, FloorNotes.Note note) {
    LogId log = new LogId(author.author(), epoch);
    Body body = new Body.Note(note.text());
    return swarm
        .codec()
        .compose(new Draft(log, seq, 0, note.key().bytes(), new HybridTime(seq), body), author);
  }

  /** Three logs with 40 entries each. */
  private List<Entry> entries() {
    return IntStream.range(0, 120)
        .mapToObj(
            i -> note(1 + i / 40, 1 + i % 40, new FloorNotes.Note(FloorNotes.HEADS_KEY, "any")))
        .toList();
  }

  private Floor floor(List<Entry> entries, SplittableRandom random) {
    SortedMap<LogId, Floor.Mark> marks = new TreeMap<>();
    for (int from = 0; from < entries.size(); from += 40) {
      List<Entry> covered = entries.subList(from, from + random.nextInt(1, 41));
      Bytes chain = SwarmHash.CHAIN_START;
      IdSum sum = IdSum.ZERO;
      SortedMap<EntryId, Long> kept = new TreeMap<>();
      for (Entry entry : covered) {
        chain = swarm.hash().chain(chain, entry.id());
        sum = sum.plus(entry.id());
        if (random.nextBoolean()) {
          kept.put(entry.id(), entry.seq());
        }
      }
      int seq = covered.size();
      marks.put(
          covered.get(0).log(), new Floor.Mark(seq, chain, seq, sum, new HybridTime(seq), kept));
    }
    return new Floor(random.nextInt(1, 5), marks);
  }
}
