package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FixedPiecesTest {
  private final SimulatedTree disk = new SimulatedTree(new SplittableRandom(1));
  private final List<StreamPosition> positions =
      new ArrayList<>(List.of(StreamPosition.getDefaultInstance()));
  private FixedPieces fixed;
  private int planned;

  @BeforeEach
  void open() throws IOException {
    fixed = new FixedPieces(disk);
    disk.syncFolder("");
  }

  /** Adds a piece whose record has about this size. */
  @CanIgnoreReturnValue
  private PlannedPiece add(int recordBytes) throws IOException {
    PlannedPiece piece =
        PlannedPiece.newBuilder()
            .setSize(++planned)
            .setHeader(
                PieceHeader.newBuilder()
                    .setAfter(positions.getLast())
                    .addSegments(
                        FileSegment.newBuilder()
                            .setPath("a".repeat(recordBytes))
                            .setSize(10)
                            .setLength(10)))
            .build();
    fixed.add(piece);
    positions.add(PieceFormat.positionOf(piece));
    return piece;
  }

  @Test
  void piecesSurviveAPowerCutAndLargeOnesSkipSmallGaps() throws IOException {
    add(10);
    PlannedPiece second = add(10);
    fixed.releaseThrough(1);
    PlannedPiece third = add(10_000);
    PlannedPiece fourth = add(10);
    disk.losePower();
    open();
    assertThat(fixed.load(positions.get(1), positions.get(4))).isTrue();
    assertThat(List.of(fixed.get(2), fixed.get(3), fixed.get(4)))
        .containsExactly(second, third, fourth);
    assertThat(fixed.files()).isEqualTo(3);
    assertThat(fixed.bytes()).isEqualTo(30);
  }

  @Test
  void aFullDiskReusesReleasedBlocks() throws IOException {
    disk.full = true;
    for (int number = 1; number <= 100; number++) {
      add(10_000);
      fixed.releaseThrough(number - 5L);
    }
    assertThat(fixed.count()).isEqualTo(5);
  }

  @Test
  void anAbandonedPieceWithTheSameNumberIsIgnored() throws IOException {
    add(10);
    add(10);
    StreamPosition abandoned = positions.remove(2);
    fixed.releaseThrough(Long.MAX_VALUE);
    PlannedPiece second = add(10);
    open();
    assertThat(fixed.load(positions.get(1), positions.get(2))).isTrue();
    assertThat(fixed.get(2)).isEqualTo(second);
    assertThat(fixed.contains(abandoned)).isFalse();
  }

  @Test
  void aDamagedRecordBreaksTheChain() throws IOException {
    add(10);
    add(10);
    disk.changeUnnoticed("fixed");
    open();
    assertThat(fixed.load(positions.get(0), positions.get(2))).isFalse();
  }
}
