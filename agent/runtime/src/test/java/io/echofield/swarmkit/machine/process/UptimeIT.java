package io.echofield.swarmkit.machine.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@Needs.Nothing
class UptimeIT {
  @Test
  void theStartTimeOfANewProcessEqualsTheUptime() throws Exception {
    long before = Uptime.millis();
    Process process = new ProcessBuilder("/bin/sleep", "600").start();
    long begun =
        ProcessTable.stat(process.pid()).orElseThrow().startTicks() * ProcessTable.TICK_MILLIS;
    assertThat(begun).isBetween(before, Uptime.millis());
    assertThat(before).isLessThan(TimeUnit.DAYS.toMillis(36_500));
    process.destroyForcibly();
  }
}
