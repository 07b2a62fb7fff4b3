package io.echofield.swarmkit.feature.collect.files.base;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PieceUnpackerTest {
  private static final String HOME = "station/camera/";

  private final SplittableRandom random = new SplittableRandom(1);
  private SimulatedTree disk = new SimulatedTree(random);
  private boolean fixed;

  /** A segment, and the bytes that travel for it. */
  private record Part(FileSegment segment, Bytes bytes) {
    Part damaged() {
      return new Part(segment, text("?".repeat(bytes.size())));
    }
  }

  private static Bytes text(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Part whole(String path, String content) {
    return part(path, content, 0, 0, content.length());
  }

  /** Returns a range of a version whose first {@code base} bytes were delivered before. */
  private static Part part(String path, String content, int base, int from, int to) {
    return new Part(
        FileSegment.newBuilder()
            .setPath(path)
            .setSize(content.length())
            .setHash(ByteString.copyFrom(SwarmHash.sha256().digest(text(content).toArray())))
            .setBase(base)
            .setOffset(from)
            .setLength(to - from)
            .build(),
        text(content).slice(from, to));
  }

  @CanIgnoreReturnValue
  private PieceReceipt unpack(Part... parts) throws IOException {
    PieceHeader header =
        PieceHeader.newBuilder()
            .addAllSegments(Stream.of(parts).map(Part::segment).toList())
            .build();
    Bytes piece =
        Stream.of(parts).map(Part::bytes).reduce(PieceFormat.prefix(header), Bytes::concat);
    SourceInbox inbox = new SourceInbox(disk, "station", "camera");
    StationQuota quota = new StationQuota(disk, "station", Optional::empty, () -> 0);
    Path unused = inbox.create(quota);
    return new PieceUnpacker(disk, inbox, quota)
        .unpack(
            header,
            Manifest.readable(piece),
            PieceOffer.newBuilder().setSize(piece.size()).setFixed(fixed).build())
        .build();
  }

  /** Returns the files that survive any power cut, as {@code path=content}. */
  private List<String> stored() {
    return disk.syncedFiles().entrySet().stream()
        .map(
            file ->
                file.getKey().substring(HOME.length())
                    + "="
                    + new String(file.getValue().toArray(), StandardCharsets.UTF_8))
        .toList();
  }

  @Test
  void aLongerVersionIsAppendedAndAnyOtherSetsTheOldOneAside() throws IOException {
    unpack(whole("day/a.txt", "one"));
    unpack(part("day/a.txt", "one two", 3, 3, 7));
    unpack(whole("day/a.txt", "one"));
    unpack(whole("day/a.txt", "new"));

    assertThat(stored())
        .containsExactlyInAnyOrder(
            "day/a.txt=new",
            "day/a~19700101-000000.txt=one two",
            "day/a~19700101-000000-2.txt=one");
  }

  @Test
  void aSplitFileAppearsOnlyWhenItIsComplete() throws IOException {
    unpack(part("a", "abcdef", 0, 0, 2));
    assertThat(unpack(part("a", "abcdef", 0, 4, 6)).getDiscard()).as("after a gap").isTrue();
    assertThat(disk.files()).isEmpty();

    unpack(part("a", "abcdef", 0, 2, 6));
    assertThat(stored()).containsExactly("a=abcdef");
  }

  @Test
  void newBytesAreRejectedIfTheStoredBeginningDiffers() throws IOException {
    unpack(whole("a", "six"));

    assertThat(unpack(part("a", "one two", 3, 3, 7)).getRejected().toByteArray())
        .containsExactly(0b1);
    assertThat(stored()).containsExactly("a=six");
  }

  @Test
  void oneWrongHashDiscardsAPieceFromALink() throws IOException {
    PieceReceipt receipt = unpack(whole("a", "one"), whole("b", "two").damaged());

    assertThat(receipt.getDiscard()).isTrue();
    assertThat(receipt.getRejected().toByteArray()).containsExactly(0b10);
    assertThat(disk.files()).isEmpty();
  }

  @Test
  void aFixedPieceStoresItsGoodFilesAndListsTheOthers() throws IOException {
    fixed = true;
    disk.denied.add(HOME + "c");

    PieceReceipt receipt =
        unpack(whole("a", "one").damaged(), whole("b", "two"), whole("c", "six"));

    assertThat(receipt.getDiscard()).isFalse();
    assertThat(receipt.getFailures(0).getSegments().toByteArray()).containsExactly(0b101);
    assertThat(stored()).containsExactly("b=two");
  }

  @ParameterizedTest(name = "power cut: {0}")
  @ValueSource(booleans = {false, true})
  void unpackingCanBeRepeatedAfterACrashAtAnyPoint(boolean powerCut) throws IOException {
    Part[] piece = {whole("a", "new"), whole("day/b", "two")};
    int crashes = 0;
    for (boolean finished = false; !finished; ) {
      disk = new SimulatedTree(random);
      unpack(whole("a", "old"));
      AtomicInteger changesLeft = new AtomicInteger(crashes);
      disk.beforeChange =
          () -> {
            if (changesLeft.getAndDecrement() == 0) {
              throw new CancellationException();
            }
          };
      try {
        unpack(piece);
        finished = true;
      } catch (CancellationException e) {
        crashes++;
        if (powerCut) {
          disk.losePower();
        }
        unpack(piece);
      }

      assertThat(stored())
          .as("after crash %d", crashes)
          .containsExactly("a=new", "a~19700101-000000=old", "day/b=two");
    }
    assertThat(crashes).isGreaterThan(10);
  }
}
