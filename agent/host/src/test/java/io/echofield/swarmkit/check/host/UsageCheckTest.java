package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsageCheckTest {
  @TempDir Path proc;

  private UsageCheck check(ResourceUsage.Resource resource, Limit limit) {
    return new UsageCheck(proc, new ResourceUsage(resource, Optional.ofNullable(limit)));
  }

  private Findings after(UsageCheck check, String file, String text) throws Exception {
    Files.writeString(proc.resolve(file), text);
    return check.look(Long.MAX_VALUE);
  }

  private List<Reading> cpu(UsageCheck check, String times) throws Exception {
    return after(check, "stat", "cpu  " + times + "\ncpu0 1 2 3 4 5 6 7 8 9 10\n").readings();
  }

  @Test
  void cpuUsageIsTheBusyTimeSinceTheCheckBefore() throws Exception {
    UsageCheck check = check(ResourceUsage.Resource.CPU, Limit.of(80, 95));
    assertThat(cpu(check, "9000 0 0 1000 0 0 0 0 0 0"))
        .containsExactly(new Reading("cpu_pct", 0, HealthState.OK));
    // Guests are counted in user already; waiting for a disk is idle.
    assertThat(cpu(check, "9010 5 5 1035 40 1 1 3 10 0"))
        .containsExactly(new Reading("cpu_pct", 25_000, HealthState.OK));
    assertThat(cpu(check, "9095 5 5 1050 40 1 1 3 10 0"))
        .containsExactly(new Reading("cpu_pct", 85_000, HealthState.DEGRADED));
    // The count of iowait goes back.
    assertThat(cpu(check, "9195 5 5 1050 30 1 1 3 10 0"))
        .containsExactly(new Reading("cpu_pct", 100_000, HealthState.CRITICAL));
  }

  @Test
  void swapIsJudgedOnlyWithLimits() throws Exception {
    String text = "SwapCached: 1 kB\nSwapTotal:  1000 kB\nSwapFree:    50 kB\n";
    assertThat(
            after(check(ResourceUsage.Resource.SWAP, Limit.of(50, 90)), "meminfo", text).readings())
        .containsExactly(new Reading("swap_pct", 95_000, HealthState.CRITICAL));
    Findings forRules = after(check(ResourceUsage.Resource.SWAP, null), "meminfo", text);
    assertThat(forRules.readings()).isEmpty();
    assertThat(forRules.details()).containsExactly(new Reading("swap_pct", 95_000, HealthState.OK));
  }

  @Test
  void aMachineWithoutSwapUsesNone() throws Exception {
    UsageCheck check = check(ResourceUsage.Resource.SWAP, Limit.of(50, 90));
    assertThat(after(check, "meminfo", "SwapTotal: 0 kB\nSwapFree: 0 kB\n").readings())
        .containsExactly(new Reading("swap_pct", 0, HealthState.OK));
  }

  @Test
  void anUnknownFileIsNamed() {
    assertThatThrownBy(() -> after(check(ResourceUsage.Resource.CPU, null), "stat", "cpu 1 2\n"))
        .isInstanceOf(CheckException.class)
        .hasMessageContaining("stat does not begin with CPU times");
  }
}
