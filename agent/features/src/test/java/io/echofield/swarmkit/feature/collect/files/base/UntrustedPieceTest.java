package io.echofield.swarmkit.feature.collect.files.base;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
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
  void aHeadMustLieWithinTheEarlierVersionAndAHashBeWhole() throws IOException {
    assertThat(header(piece(grown(16_384).setHead(zeros(16_384))))).isPresent();
    assertThat(header(piece(grown(20_000).setHead(zeros(16_385))))).isEmpty();
    assertThat(header(piece(grown(3).setHead(zeros(4))))).isEmpty();
    assertThat(header(piece(grown(3).setRenamedHash(zeros(7))))).isEmpty();
  }

  private static FileSegment.Builder grown(int base) {
    return segment("a").setBase(base).setOffset(base).setSize(base + 3L);
  }

  private static ByteString zeros(int count) {
    return ByteString.copyFrom(new byte[count]);
  }

  @Test
  void aDamagedCatalogueLeadsToNoFileOutsideTheSource() throws IOException {
    assertThat(unpack(segment("a"))).isTrue();
    Files.move(top.resolve("collected/van/camera/a"), top.resolve("collected/van/a"));
    Path catalogue = top.resolve("collected/.echofield/van/camera/catalogue.recent");
    Files.writeString(catalogue, Files.readString(catalogue).replace("=a", "=../a"));

    assertThat(
            unpack(
                grown(3)
                    .setRenamedHash(segment("a").getHash())
                    .setHash(TestInbox.hash(TestInbox.text(CONTENT).repeat(2)))))
        .isFalse();
  }

  @Test
  @Needs.Time
  @Gate
  void noPieceBreaksTheUnpackerOrCostsAStoredFile() {
    String old = "\0\0 recording";
    List<Bytes> samples =
        List.of(
            TestInbox.piece(TestInbox.whole("day/a", "new"), TestInbox.renamed("b:", old, "more")),
            TestInbox.piece(TestInbox.patched("day/a", old, "ab", "more")),
            TestInbox.piece(TestInbox.renamed("day", old, "more").range(12, 14)));
    Fuzzer.test(
        new Fuzzer.Target(
            "unpacked piece",
            samples.stream().map(Bytes::toArray).toList(),
            Fuzzer.NoRefusal.class,
            input -> {
              Bytes piece = Bytes.copyOf(input);
              if (header(piece).isPresent()) {
                TestInbox base = new TestInbox();
                base.fixed = true;
                base.unpack(TestInbox.whole("day/a", old));
                if (input.length % 2 == 0) {
                  base.salvage(piece);
                }
                base.unpack(piece);
                assertThat(base.stored()).anyMatch(file -> file.contains(" recording"));
              }
            }));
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
