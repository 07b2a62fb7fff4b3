package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoomTurnsTest {
  private static final RoomTurns.Seat BUSY = new RoomTurns.Seat("busy", 1);
  private static final RoomTurns.Seat QUIET = new RoomTurns.Seat("quiet", 1);

  private final RoomTurns turns = new RoomTurns();
  private final List<String> woken = new ArrayList<>();

  @CanIgnoreReturnValue
  private long offer(RoomTurns.Seat seat, long fileBytes, long oldestNanos) {
    return turns.offer(
        seat, new RoomTurns.Offer(fileBytes, oldestNanos, () -> woken.add(seat.source())));
  }

  @Test
  void theSourceWithTheOldestFileOnTheDiskMakesRoomForAll() {
    offer(new RoomTurns.Seat("elsewhere", 2), 9_000, 1);
    offer(BUSY, 500, 20);
    assertThat(offer(QUIET, 5, 10)).isEqualTo(500);

    assertThat(turns.isTurnOf(BUSY, 0)).isFalse();
    assertThat(turns.isTurnOf(QUIET, 0)).isTrue();
    offer(QUIET, 5, Long.MAX_VALUE);
    assertThat(turns.isTurnOf(QUIET, 0)).isFalse();
    assertThat(woken).containsExactly("quiet", "busy");
  }

  @Test
  void aSourceThatDoesNotAnswerLosesItsTurn() {
    offer(QUIET, 5, 10);
    offer(BUSY, 500, 20);

    assertThat(turns.isTurnOf(BUSY, 0)).isFalse();
    assertThat(turns.isTurnOf(BUSY, 6_000)).isTrue();
  }
}
