package io.echofield.swarmkit.feature.collect.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KnownFailuresTest {
  private final SourceCheckpoint.Builder checkpoint = SourceCheckpoint.newBuilder();

  @Test
  void aFailureStandsNeitherForEarlierOnesNorForTheRestOfItsPiece() {
    add(inPart(5));

    assertThat(knows(inPart(5))).isTrue();
    assertThat(knownPieces(6)).isEmpty();

    add(whole(2));
    add(whole(5));

    assertThat(knownPieces(6)).containsExactly(2L, 5L);
    assertThat(knows(whole(2).toBuilder().setLast(5).build())).isTrue();
    assertThat(checkpoint.getLastFailure()).isEqualTo(5);
  }

  @Test
  void twoFailuresOfOnePieceStayKnownWhenTheyAreJoined() {
    add(inPart(3));
    add(inPart(3).toBuilder().setRefused(true).build());

    assertThat(knownPieces(4)).containsExactly(3L);
  }

  @Test
  void failuresStayKnownWhenTheyLeaveTheList() {
    LongStream.rangeClosed(1, 100).forEach(piece -> add(whole(piece)));

    assertThat(checkpoint.getFailedPiecesList()).hasSize(32);
    assertThat(knownPieces(101)).hasSize(100);
  }

  @Test
  void failuresThatAnEarlierReleaseHandledAreKnown() {
    add(whole(1));
    checkpoint.setLastFailure(3);

    assertThat(knownPieces(4)).containsExactly(1L, 2L, 3L);
  }

  private void add(PieceFailure failure) {
    KnownFailures.add(checkpoint, failure.getLast(), failure);
  }

  private boolean knows(PieceFailure failure) {
    return KnownFailures.of(checkpoint).contains(failure);
  }

  private LongStream knownPieces(long last) {
    return LongStream.rangeClosed(1, last).filter(piece -> knows(whole(piece)));
  }

  private static PieceFailure whole(long piece) {
    return PieceFailures.ofPiece(piece).build();
  }

  private static PieceFailure inPart(long piece) {
    return PieceFailures.ofPiece(piece).setSegments(ByteString.copyFrom(new byte[] {1})).build();
  }
}
