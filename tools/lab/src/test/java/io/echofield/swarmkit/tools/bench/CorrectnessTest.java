package io.echofield.swarmkit.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** In the same schedules the models lose what they are known to lose, and our ledger nothing. */
class CorrectnessTest {
  private static final long SEEDS = 200;

  @Test
  @Needs.Time
  @Gate
  void lastWriteWinsLosesDoneStatesAndTheTaskFoldNeverDoes() {
    assertThat(lost(seed -> DoneSchedule.losesDone(new NewestWriteWins(), seed))).isPositive();
    assertThat(lost(seed -> DoneSchedule.losesDone(new TaskLedgerReplica(), seed))).isZero();
  }

  @Test
  @Needs.Time
  void reusedCountersLoseWritesAndContentHashesNeverDo() {
    assertThat(lost(seed -> RestoreSchedule.losesWrite(new VersionVectorReplica(), seed)))
        .isPositive();
    assertThat(lost(seed -> RestoreSchedule.losesWrite(new HashLedgerReplica(), seed))).isZero();
  }

  @Test
  void manySchedulesCompleteTheirTask() {
    long ended =
        LongStream.range(0, SEEDS)
            .filter(seed -> {
              TaskLedgerReplica keeper = new TaskLedgerReplica();
              DoneSchedule.losesDone(keeper, seed);
              return keeper.wasFinished();
            })
            .count();
    assertThat(ended).isGreaterThan(SEEDS / 4);
  }

  private static long lost(LongPredicate loses) {
    return LongStream.range(0, SEEDS).filter(loses).count();
  }
}
