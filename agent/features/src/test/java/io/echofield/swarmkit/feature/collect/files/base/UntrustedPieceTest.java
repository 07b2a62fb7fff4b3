package io.echofield.swarmkit.feature.collect.files.base;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a station sends cannot harm the receiver's real disk. */
class UntrustedPieceTest {
  private static final Bytes CONTENT = Bytes.ofHex("c0ffee");

  @TempDir private Path top;

  private static FileSegment.Builder segment(String path) {
    return FileSegment.newBuilder()
        .setPath(path)
        .setSize(3)
        .setLength(3)
        .setMode(04777)
        .setModified(1_700_000_000_123_456_000L)
        .setHash(ByteString.copyFrom(SwarmHash.sha256().digest(CONTENT.toArray())));
  }

  private static Bytes piece(FileSegment.Builder segment) {
    return PieceFormat.prefix(PieceHeader.newBuilder().addSegments(segment).build())
        .concat(CONTENT);
  }

  private static Optional<PieceHeader> header(Bytes piece) throws IOException {
    return PieceFormat.readHeader(
        (at, length) -> piece.slice((int) at, (int) at + length), piece.size());
  }

  /** Unpacks a piece with one segment, and returns whether it was stored. */
  private boolean unpack(FileSegment.Builder segment) throws IOException {
    try (FileTree tree = RealFileTree.creating(top.resolve("collected"));
        FileTree.Handle file = tree.openToWrite(".piece", FileTree.PRIVATE)) {
      SourceInbox inbox = new SourceInbox(tree, "van", "camera");
      StationQuota quota = new StationQuota(tree, "van", Optional::empty, () -> 0);
      assertThat(inbox.create(quota)).isDirectory();
      file.write(0, piece(segment));
      return !new PieceUnpacker(tree, inbox, quota)
          .unpack(
              header(piece(segment)).orElseThrow(),
              file,
              PieceOffer.newBuilder().setSize((int) file.size()).build())
          .getDiscard();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "/etc/passwd", "../other/a", "a/../../b", "a//b", "a/", ".ssh/keys", "a/.b"})
  void aPathThatLeavesItsFolderOrIsHiddenIsRefused(String path) throws IOException {
    assertThat(header(piece(segment(path)))).isEmpty();
  }

  @Test
  void aSegmentMustLieWithinItsFile() throws IOException {
    assertThat(header(piece(segment("a").setOffset(1)))).isEmpty();
    assertThat(header(piece(segment("a").setOffset(Long.MAX_VALUE)))).isEmpty();
    assertThat(header(piece(segment("a").setBase(-1)))).isEmpty();
  }

  @Test
  void aFileKeepsItsTimeButIsNeverExecutable() throws IOException {
    assertThat(unpack(segment("day/a"))).isTrue();
    Path file = top.resolve("collected/van/camera/day/a");
    assertThat(file).hasBinaryContent(CONTENT.toArray());
    assertThat((Integer) Files.getAttribute(file, "unix:mode") & 07113).isZero();
    assertThat(Files.getLastModifiedTime(file).toInstant())
        .isEqualTo("2023-11-14T22:13:20.123456Z");
  }

  @Test
  void aLinkIsNeverFollowed() throws IOException {
    Path outside = Files.createDirectory(top.resolve("outside"));
    Files.createSymbolicLink(
        Files.createDirectories(top.resolve("collected/van/camera")).resolve("day"), outside);
    assertThat(unpack(segment("day/a"))).isFalse();
    assertThat(outside).isEmptyDirectory();
  }

  @Test
  void aFarOffsetCreatesNoHugeFile() throws IOException {
    assertThat(unpack(segment("a").setOffset(1L << 40).setSize(1L << 41))).isFalse();
    assertThat(top.resolve("collected/.echofield/van/camera")).isEmptyDirectory();
  }

  @Test
  void noBytesBreakTheReader() {
    Fuzzer.test(
        new Fuzzer.Target(
            "piece",
            List.of(piece(segment("day/a")).toArray()),
            Fuzzer.NoRefusal.class,
            input -> header(Bytes.copyOf(input))));
  }
}
