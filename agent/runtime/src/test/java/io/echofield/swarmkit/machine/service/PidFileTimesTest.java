package io.echofield.swarmkit.machine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.service.PidFile.Holder;
import org.junit.jupiter.api.Test;

/**
 * All times are in seconds. By the wall clock, the machine started at 1,000,000 and it is now
 * 1,100,000.
 */
class PidFileTimesTest {
  private static final long BOOT = 1_000_000;

  @Test
  void aProcessThatStartedBeforeItsPidFileIsTheService() {
    assertThat(holder(BOOT + 50_000, false, 49_999)).isEqualTo(Holder.SERVICE);
    assertThat(holder(BOOT + 50_000, false, 20)).isEqualTo(Holder.SERVICE);
    assertThat(holder(BOOT + 50_000, false, 50_001)).isEqualTo(Holder.SERVICE);
  }

  @Test
  void aLaterProcessWithTheSamePidIsNotTheService() {
    assertThat(holder(BOOT + 50_000, true, 50_060)).isEqualTo(Holder.OTHER);
    assertThat(holder(BOOT - 500, false, 20))
        .as("file from before a reboot")
        .isEqualTo(Holder.OTHER);
  }

  /** A board whose clock started in 1970 and was set when it found a network. */
  @Test
  void afterTheClockWasSetOnlyEarlyProcessesCanBeIdentified() {
    assertThat(afterJump(61, true, 60)).isEqualTo(Holder.SERVICE);
    assertThat(afterJump(61, false, 60)).as("perhaps an older file").isEqualTo(Holder.UNKNOWN);
    assertThat(afterJump(4_001, true, 4_000)).isEqualTo(Holder.UNKNOWN);
    assertThat(afterJump(61, true, 4_000)).isEqualTo(Holder.OTHER);
  }

  @Test
  void aPidFileFromTheFutureIsInconclusive() {
    assertThat(holder(BOOT + 200_000, false, 60)).isEqualTo(Holder.UNKNOWN);
    assertThat(holder(BOOT + 200_000, true, 60)).isEqualTo(Holder.SERVICE);
  }

  private static Holder holder(long written, boolean inMemory, long start) {
    return holder(written, inMemory, start, BOOT);
  }

  private static Holder afterJump(long written, boolean inMemory, long start) {
    return holder(written, inMemory, start, 0);
  }

  private static Holder holder(long written, boolean inMemory, long start, long firstBoot) {
    return new PidFileTimes(
            written * 1_000,
            inMemory,
            start * 1_000,
            (BOOT + 100_000) * 1_000,
            BOOT * 1_000,
            firstBoot * 1_000)
        .identify();
  }
}
