package io.echofield.swarmkit.data.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileAccess;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.TransferMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PartialFileTest {
  private static final int PIECE = 128 * 1_024;

  @TempDir Path folder;

  static IntStream seeds() {
    return IntStream.range(0, 20);
  }

  /** Each crash leaves any bytes after the last complete piece, as a power failure may. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Shows("Y-4")
  @Needs.Time
  @Gate
  void eachCrashLosesLessThanAPieceAndTheFileAppearsWhole(int seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    byte[] content = new byte[seed < 3 ? seed * PIECE : random.nextInt(5 * PIECE)];
    random.nextBytes(content);
    Manifest manifest =
        Manifest.of(
            content.length, (at, length) -> Bytes.copyOf(content, (int) at, (int) at + length));
    long reached = 0;
    while (Files.notExists(folder.resolve("file"))) {
      try (PartialFile file =
          new PartialFile(
              FileTrees.REAL.open(folder), "part", "file", manifest, FileAccess.PRIVATE)) {
        while (!file.check()) {
          assertThat(file.written()).isLessThanOrEqualTo(content.length);
        }
        assertThat(file.written()).isGreaterThan(reached - PIECE);
        while (!file.isComplete() && random.nextInt(12) > 0) {
          int from = (int) file.written();
          int to = Math.min(content.length, from + 1 + random.nextInt(32_768));
          assertThat(file.append(Bytes.copyOf(content, from, to))).isTrue();
        }
        reached = file.written();
        if (file.isComplete()) {
          file.publish();
        } else {
          Files.write(
              folder.resolve("part"),
              new byte[random.nextInt(2 * PIECE)],
              StandardOpenOption.APPEND);
        }
      }
    }
    assertThat(folder.resolve("file")).hasBinaryContent(content);
    assertThat(folder.resolve("part")).doesNotExist();
  }

  @Test
  @Shows("Y-3")
  void theLargestFileHas1024Pieces() {
    assertThat(Manifest.hashesBytes(TransferMessage.FILE_BYTES_MAX)).isEqualTo(32 * 1_024);
    assertThat(Manifest.pieceBytes(1_024L * PIECE)).isEqualTo(PIECE);
    assertThat(Manifest.pieceBytes(1_024L * PIECE + 1)).isEqualTo(2 * PIECE);
  }

  @Test
  void aFolderThatIsReplacedByALinkRedirectsNothing() throws IOException {
    Path accepted = Files.createDirectory(folder.resolve("accepted"));
    Path other = Files.createDirectory(folder.resolve("other"));
    Path bystander = Files.writeString(other.resolve("part"), "kept");
    Bytes content = Bytes.ofHex("0102");
    Manifest manifest = Manifest.of(content.size(), Manifest.readable(content));
    FileTime time = FileTime.fromMillis(1_000_123);

    try (PartialFile file =
        new PartialFile(FileTrees.REAL.open(accepted), "part", "file", manifest, 0644)) {
      Files.move(accepted, folder.resolve("moved"));
      Files.createSymbolicLink(accepted, other);
      assertThat(file.check() && file.append(content)).isTrue();
      file.setModified(time);
      file.publish();
    }

    assertThat(Files.getLastModifiedTime(folder.resolve("moved/file"))).isEqualTo(time);
    assertThat(Files.getLastModifiedTime(bystander)).isNotEqualTo(time);
    assertThat(bystander).hasContent("kept");
  }
}
