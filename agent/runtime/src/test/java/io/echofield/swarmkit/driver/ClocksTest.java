package io.echofield.swarmkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.node.event.Now;
import org.junit.jupiter.api.Test;

class ClocksTest {
  private static final long HOUR = 3_600_000;

  private long wall = 1_000;
  private long awake = 50_000;
  private long uptime = 70_000;
  private final Clocks clocks = new Clocks(() -> wall, () -> awake, () -> uptime);

  @Test
  void settingTheWallClockDoesNotMoveTheMonotonicClock() {
    pass(5);
    wall = 1_800_000_000_000L;
    assertThat(clocks.get()).isEqualTo(new Now(1_800_000_000_000L, 5));
    wall -= HOUR;
    pass(5);
    assertThat(clocks.get()).isEqualTo(new Now(1_800_000_000_005L - HOUR, 10));
  }

  @Test
  void timeSpentInSuspendIsCounted() {
    pass(5);
    for (int i = 1; i <= 2; i++) {
      wall += HOUR;
      uptime += HOUR;
      assertThat(clocks.get()).isEqualTo(new Now(1_005 + i * HOUR, 5 + i * HOUR));
    }
  }

  @Test
  void withoutKernelUptimeTheJavaClockIsUsed() {
    uptime = -1;
    Clocks blind = new Clocks(() -> wall, () -> awake, () -> -1);
    wall += HOUR;
    assertThat(blind.get()).isEqualTo(new Now(1_000 + HOUR, 0));
  }

  private void pass(long millis) {
    wall += millis;
    awake += millis;
    uptime += millis;
  }
}
