package io.echofield.swarmkit.feature.carry.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.RandomWrites;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.BundleCheck;
import io.echofield.swarmkit.wire.BundlePiece;
import io.echofield.swarmkit.wire.EntryWire;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Entries as files of a limited size. */
final class BundleFilesTest {
  private static final BundleAuthor MAKER =
      new BundleAuthor(
          Ed25519Signer.ofSeed(Bytes.ofHex("01".repeat(32))),
          new SwarmId(Bytes.ofHex("00".repeat(16))),
          "",
          Optional::empty);
  private static final EntryWire CODEC = new EntryWire(MAKER.hash());
  private static final int VOLUME_BYTES = 40_000;

  @TempDir private Path folder;

  private final List<StoredEntry> entries = entries(4_000);
  private boolean fails;

  @Test
  @Shows("B-8")
  void entriesThatDoNotFitOneFileContinueInAnother() throws Exception {
    Path first = folder.resolve("a.bundle");
    SeqRanges wanted = new SeqRanges(List.of(range(1, 700), range(900, 4_000)));
    BundleFiles.WriteResult written = write(first, wanted);
    assertThat(written.files())
        .hasSizeGreaterThan(2)
        .startsWith(first, folder.resolve("a.bundle.2"));
    assertThat(written.entries()).isEqualTo(3_801);
    List<Entry> taken = new ArrayList<>();
    for (Path file : written.files()) {
      assertThat(Files.size(file)).isLessThan(VOLUME_BYTES + 70_000L);
      boolean last = file.equals(written.files().getLast());
      taken.addAll(entriesOf(file, !last));
    }
    assertThat(taken)
        .isEqualTo(
            entries.stream()
                .filter(stored -> wanted.contains(stored.arrival()))
                .map(StoredEntry::entry)
                .toList());
    BundleFiles.removeExtraVolumes(first, 1);
    assertThat(names()).containsExactly("a.bundle");
  }

  @Test
  void eachFileHasItsOwnNumberOfEntries() throws Exception {
    BundleImporter taker =
        new BundleImporter(
            openSwarm(MAKER.signer().author().toString()),
            Optional.empty(),
            (doing, done, total) -> {});
    long sum = 0;
    for (Path file : write(folder.resolve("a.bundle"), SeqRanges.upTo(400)).files()) {
      long own = taker.entries(taker.check(file, false));
      assertThat(own).isBetween(1L, 399L);
      sum += own;
    }
    assertThat(sum).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"van-1, '', van-1", "van-1, base, base", "'', '', key", "'By me!', '', key"})
  void aFileSuppliesTheNameOfAnOtherwiseUnknownCreator(String told, String known, String shown)
      throws Exception {
    String key = MAKER.signer().author().toString();
    AgentCalls node = openSwarm(known.isEmpty() ? key : known);
    Path file =
        files(new BundleAuthor(MAKER.signer(), MAKER.swarm(), told, Optional::empty))
            .write(SeqRanges.upTo(1), number -> folder.resolve("a.bundle"))
            .files()
            .get(0);
    BundleImporter taker = new BundleImporter(node, Optional.empty(), (doing, done, total) -> {});
    assertThat(taker.check(file, false).authorName()).isEqualTo(shown.equals("key") ? key : shown);
  }

  /** {@code maker}: the name that the node returns for a file's author. */
  private static AgentCalls openSwarm(String maker) {
    return new AgentCalls() {
      @Override
      public ApiAnswer call(String call, Map<String, Object> arguments) {
        return new ApiAnswer(Exit.OK, Map.of("node", maker, "state", "open"));
      }

      @Override
      public void close() {
        // nothing is open
      }
    };
  }

  @Test
  void anUnfinishedFileLeavesTheExistingOneIntact() throws Exception {
    Path file = folder.resolve("a.bundle");
    Files.writeString(file, "the one before");
    Files.writeString(BundleVolume.temporaryPath(file), "of a process that was killed");
    fails = true;
    assertThatThrownBy(() -> write(file, SeqRanges.upTo(10))).hasMessage("pulled out");
    assertThat(names()).containsExactly("a.bundle");
    assertThat(file).hasContent("the one before");
  }

  private BundleFiles.WriteResult write(Path first, SeqRanges wanted) throws IOException {
    return files(MAKER).write(wanted, number -> BundleFiles.volume(first, number));
  }

  private BundleFiles files(BundleAuthor maker) {
    LedgerSource stock =
        new LedgerSource() {
          @Override
          public List<LogState> logs() {
            return List.of();
          }

          @Override
          public List<StoredEntry> entriesAfter(long arrival) throws IOException {
            if (fails) {
              throw new IOException("pulled out");
            }
            int to = (int) Math.min(entries.size(), arrival + PAGE_ENTRIES);
            return entries.subList((int) arrival, to);
          }
        };
    return new BundleFiles(maker, stock, VOLUME_BYTES, (doing, done, total) -> {});
  }

  private static List<Entry> entriesOf(Path file, boolean more) throws IOException {
    List<Entry> taken = new ArrayList<>();
    BundleCheck.Extent extent;
    try (InputStream in = Files.newInputStream(file)) {
      extent =
          new BundleCheck(
                  MAKER.hash(),
                  new Ed25519Verifier(),
                  Optional.of(MAKER.signer().publicKey()),
                  any -> {})
              .check(in);
    }
    assertThat(extent).isEqualTo(new BundleCheck.Extent(Files.size(file), more, Optional.empty()));
    try (InputStream in = Files.newInputStream(file)) {
      BundleCheck.forEachRecord(
          in,
          extent.validBytes(),
          (payload, offset) ->
              taken.addAll(
                  BundlePiece.decode(payload, CODEC).fold(BundlePiece::entries, why -> List.of())));
    }
    return taken;
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static SeqRanges.Range range(long from, long to) {
    return new SeqRanges.Range(from, to);
  }

  private static List<StoredEntry> entries(int count) {
    RandomWrites source = new RandomWrites(4, CODEC);
    List<StoredEntry> entries = new ArrayList<>();
    while (entries.size() < count) {
      for (Write write : source.batch(50)) {
        if (write instanceof Write.Append append && entries.size() < count) {
          entries.add(new StoredEntry(append.stored().entry(), entries.size() + 1, true));
        }
      }
    }
    return entries;
  }
}
