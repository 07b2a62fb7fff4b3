package io.echofield.swarmkit.app.root;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.id.ActionName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootUsageCounterTest {
  private static final ActionName RESTART = new ActionName("restart-web");
  private static final long MINUTE = 60_000;

  @TempDir private Path folder;
  private long now = Instant.parse("2026-12-21T12:00:00Z").toEpochMilli();

  @Test
  void atMostThreeUsesAreAllowedInTenMinutes() throws Exception {
    assertThat(add(RESTART)).isTrue();
    assertThat(add(RESTART)).isTrue();
    assertThat(add(RESTART)).isTrue();
    assertThat(add(RESTART)).isFalse();
    assertThat(add(new ActionName("restart-db"))).as("another one").isTrue();
    now += 10 * MINUTE;
    assertThat(add(RESTART)).isTrue();
    assertThat(add(RESTART)).isTrue();
    assertThat(add(RESTART)).as("5 an hour").isFalse();
  }

  @Test
  void aClockThatJumpsBackDoesNotResetTheLimit() throws Exception {
    List<Allowance> once = List.of(new Allowance(1, 10 * MINUTE));
    assertThat(uses().add(RESTART, once)).isEmpty();
    now -= 9 * MINUTE;
    assertThat(uses().add(RESTART, once)).contains(once.get(0));
    assertThat(uses().add(RESTART, List.of(new Allowance(0, MINUTE)))).isPresent();
  }

  @Test
  void theAgentMayReadTheCountsButNotTheLock() throws Exception {
    assertThat(add(RESTART)).isTrue();
    assertThat(rights("uses")).isEqualTo("rwx--x--x");
    assertThat(rights("uses/restart-web")).isEqualTo("rw-r--r--");
    assertThat(rights("uses/.lock")).isEqualTo("rw-------");
  }

  private String rights(String file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file)));
  }

  private boolean add(ActionName action) throws IOException {
    return uses().add(action, Precautions.DEFAULT_LIMITS).isEmpty();
  }

  /** Each use is counted by a process of its own. */
  private RootUsageCounter uses() {
    InstantSource clock = () -> Instant.ofEpochMilli(now);
    return new RootUsageCounter(folder.resolve("uses"), clock);
  }
}
