package io.echofield.swarmkit.machine.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * All times are in seconds. By the clock as it is set now, the machine started at 5,000,000 and has
 * run for 1,000.
 */
class FileClockTest {
  private static final long START = 5_000_000;

  @Test
  void datesFromBeforeTheClockWasSetAreShiftedIntoThisRun() {
    assertThat(correct(2_000_000, 2_000_000)).isEqualTo(START);
    assertThat(correct(2_000_300, 2_000_000)).isEqualTo(START + 300);
    assertThat(correct(2_001_000, 2_000_000)).isEqualTo(START + 1_000);
  }

  @Test
  void filesOfEarlierRunsKeepTheirDates() {
    assertThat(correct(1_999_999, 2_000_000)).isEqualTo(1_999_999);
    assertThat(correct(2_001_001, 2_000_000)).isEqualTo(2_001_001);
    assertThat(correct(4_999_999, 2_000_000)).isEqualTo(4_999_999);
  }

  @Test
  void filesWrittenAfterTheClockWasSetKeepTheirDates() {
    assertThat(correct(START + 10, 2_000_000)).isEqualTo(START + 10);
    assertThat(correct(START + 10, START - 500)).isEqualTo(START + 10);
  }

  @Test
  void aClockThatWasHardlySetOrSetBackChangesNothing() {
    assertThat(correct(START - 30, START - 60)).isEqualTo(START - 30);
    assertThat(correct(START - 30, START - 61)).isEqualTo(START + 31);
    assertThat(correct(START - 30, START + 90_000)).isEqualTo(START - 30);
  }

  /** It starts in 1970, then continues from a saved date, then finds a network. */
  @Test
  void aClockThatWasSetTwiceIsCorrectedByItsReadingsInBetween() {
    assertThat(correct(3_000_200, 0)).isEqualTo(3_000_200);
    assertThat(correct(3_000_200, 0, 3_000_100, 3_000_000, START + 50)).isEqualTo(START + 200);
  }

  private static long correct(long file, long... readings) {
    List<Long> millis = LongStream.of(readings).map(reading -> reading * 1_000).boxed().toList();
    return new FileClock(START * 1_000, 1_000_000, millis).correct(file * 1_000) / 1_000;
  }
}
