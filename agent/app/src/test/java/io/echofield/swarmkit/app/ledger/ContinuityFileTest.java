package io.echofield.swarmkit.app.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.folder.FileIdentity;
import io.echofield.swarmkit.app.folder.MachineIdentity;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.ContinuityFound.Place;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file beside the store, and what the node concludes after it was copied or damaged. */
class ContinuityFileTest {
  private static final ContinuityBreak BREAK =
      new ContinuityBreak(ContinuityBreak.Kind.LOST_PARTS, 1_795_420_800_123L, "what was seen");
  private static final NodeId NODE = new NodeId("rover");
  private static final Author AUTHOR = new Author(Bytes.ofHex("a1a2a3a4a5a6"));
  private static final Continuity RECORD =
      new Continuity(AUTHOR, 0x8000_0000_0000_0001L, 17, 0xffff_fffeL, 133, Optional.of(BREAK));

  @TempDir private Path folder;
  private Path data;
  private ContinuityFile kept;
  private boolean sameInodes;
  private long changedLaterMillis;

  @BeforeEach
  void keep() throws IOException {
    data = Files.createDirectory(folder.resolve("data"));
    kept = in(data, marks("board", "b1"));
    kept.save(RECORD);
  }

  @Test
  void aSavedRecordIsFoundAgainInTheSamePlace() throws IOException {
    assertThat(kept.load())
        .isEqualTo(new ContinuityFound(false, Optional.of(RECORD), Place.SAME, ""));
    Continuity later = new Continuity(AUTHOR, 1, 18, 2, 3, Optional.empty());
    kept.save(later);
    assertThat(kept.load().savedRecord()).contains(later);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file(data))))
        .isEqualTo("rw-------");
    try (var files = Files.list(data)) {
      assertThat(files).containsExactly(file(data));
    }
  }

  @Test
  void aMissingFileGivesNoRecord() throws IOException {
    Files.delete(file(data));
    assertThat(kept.load()).isEqualTo(ContinuityFound.none());
  }

  @Test
  void everyDamagedByteIsDetected() throws IOException {
    String text = Files.readString(file(data));
    for (int i = 0; i < text.length(); i++) {
      char other = text.charAt(i) == 'x' ? 'y' : 'x';
      Files.writeString(file(data), text.substring(0, i) + other + text.substring(i + 1));
      assertThat(kept.load().damaged()).as("byte %d", i).isTrue();
      Files.writeString(file(data), text.substring(0, i));
      assertThat(kept.load().damaged()).as("cut at %d", i).isTrue();
    }
    Files.writeString(file(data), text + "x");
    assertThat(kept.load().damaged()).isTrue();
    assertThat(kept.load().detail()).contains(file(data).toString(), "damaged");
  }

  @Test
  void aFileOfALaterVersionIsNotTrusted() throws IOException {
    String text = Files.readString(file(data));
    Files.writeString(file(data), text.replace("continuity 1", "continuity 2"));
    assertThat(kept.load().damaged()).isTrue();
  }

  @Test
  @Shows("I-4")
  void aCopyInTheOriginalPlaceCountsAsRestored() throws IOException {
    Path copy = copy(data, folder.resolve("copy"));
    Files.move(data, folder.resolve("away"));
    Files.move(copy, data);
    assertThat(kept.load().place()).isEqualTo(Place.PUT_BACK);
    assertThat(kept.load().savedRecord()).contains(RECORD);
    kept.save(RECORD);
    assertThat(kept.load().place()).isEqualTo(Place.SAME);
  }

  @Test
  void aCopyWithTheOriginalInodesIsDetectedByItsChangeTime() throws IOException {
    sameInodes = true;
    kept.save(RECORD);
    assertThat(kept.load().place()).isEqualTo(Place.SAME);
    changedLaterMillis = ContinuityFile.CHANGE_TOLERANCE_MILLIS + 1_000;
    assertThat(kept.load().place()).isEqualTo(Place.PUT_BACK);
  }

  @Test
  void theChangeTimeIsIgnoredOnAVerySlowDisk() throws IOException {
    changedLaterMillis = 30_000;
    kept.save(RECORD);
    assertThat(kept.load().place()).isEqualTo(Place.SAME);
    assertThat(Files.readString(file(data))).doesNotContain("written");
  }

  @Test
  void aCopyElsewhereIsDetectedAndTheOriginalIsUnaffected() throws IOException {
    ContinuityFile copy = in(copy(data, folder.resolve("copy")), marks("board", "b1"));
    assertThat(copy.load().place()).isEqualTo(Place.COPIED);
    assertThat(copy.load().detail()).contains(data.toString());
    assertThat(kept.load().place()).isEqualTo(Place.SAME);
  }

  @Test
  void aFolderThatWasMovedIsTheSame() throws IOException {
    Path moved = Files.move(data, folder.resolve("moved"));
    assertThat(in(moved, marks("board", "b1")).load().place()).isEqualTo(Place.SAME);
  }

  @Test
  void withoutStableInodeNumbersNoCopyIsReported() throws IOException {
    Path copy = copy(data, folder.resolve("copy"));
    ContinuityFile there =
        new ContinuityFile(
            file(copy),
            marks("board", "b1"),
            path -> new FileIdentity(Optional.empty(), Optional.empty()),
            System::currentTimeMillis,
            "rover",
            NODE,
            true);
    assertThat(there.load().place()).isEqualTo(Place.SAME);
  }

  @Test
  void anotherBoardIsAnotherMachine() throws IOException {
    assertThat(in(data, marks("board", "b2")).load().place()).isEqualTo(Place.OTHER_MACHINE);
  }

  @Test
  void aFolderThatCannotBeWrittenIsNamed() throws IOException {
    Files.delete(file(data));
    Files.delete(data);
    assertThatThrownBy(() -> kept.save(RECORD))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(file(data).toString());
  }

  private ContinuityFile in(Path data, MachineIdentity machine) {
    return new ContinuityFile(
        file(data), machine, this::mark, System::currentTimeMillis, "rover", NODE, true);
  }

  /** Trusted on every file system, since these folders stay mounted. */
  private FileIdentity mark(Path path) {
    try {
      FileIdentity mark = FileIdentity.read(path);
      return new FileIdentity(
          mark.inode().map(inode -> sameInodes ? "1" : inode),
          mark.changedMillis().map(at -> at + changedLaterMillis));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path file(Path data) {
    return data.resolve("continuity");
  }

  private static Path copy(Path from, Path to) throws IOException {
    Files.createDirectory(to);
    Files.copy(file(from), file(to));
    return to;
  }

  private static MachineIdentity marks(String name, String hash) {
    TreeMap<String, String> hashes = new TreeMap<>();
    hashes.put(name, hash);
    return new MachineIdentity(hashes);
  }
}
