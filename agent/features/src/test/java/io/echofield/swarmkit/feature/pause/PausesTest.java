package io.echofield.swarmkit.feature.pause;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PausesTest {
  private static final Instant NOON = Instant.parse("2026-12-21T12:00:00Z");

  @TempDir private Path folder;
  private Instant now = NOON;
  private Pauses pauses;

  @BeforeEach
  void read() {
    pauses = new Pauses(folder, () -> now);
  }

  @Test
  void aPauseEndsAutomatically() throws Exception {
    Pause pause = new Pause(Optional.of(NOON.plusSeconds(7_200)), "new pump");
    pauses.begin(Optional.empty(), pause);
    assertThat(new Pauses(folder, () -> now).nodePause()).contains(pause);
    now = NOON.plusSeconds(7_199);
    assertThat(pauses.nodePause()).isPresent();
    now = NOON.plusSeconds(7_200);
    assertThat(pauses.nodePause()).isEmpty();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void anyFileMadeByHandPausesUntilItIsRemoved() throws Exception {
    Files.createFile(folder.resolve("STOP"));
    now = NOON.plusSeconds(1_000_000_000);
    assertThat(pauses.nodePause()).contains(new Pause(Optional.empty(), ""));
    Files.writeString(folder.resolve("STOP"), "until next week\n\0");
    assertThat(pauses.nodePause()).isPresent();
    assertThat(pauses.end(Optional.empty())).isTrue();
    assertThat(pauses.nodePause()).isEmpty();
  }

  @Test
  void aPausedCheckDoesNotRunAndSaysHowLong() throws Exception {
    Reading down = new Reading("web_up", 0, HealthState.CRITICAL);
    PausableCheck check = new PausableCheck(Optional.of("web"), deadline -> List.of(down), pauses);
    assertThat(check.run(0)).containsExactly(down);
    pauses.begin(
        Optional.of("web"), new Pause(Optional.of(NOON.plusSeconds(90)), "new certificate"));
    Findings found = check.look(0);
    assertThat(found.readings()).containsExactly(new Reading("web_pause", 2_000, HealthState.OK));
    assertThat(found.reasons().get("web_pause")).endsWith(": new certificate");
    assertThat(pauses.checkPauses()).containsOnlyKeys("web");
    assertThat(pauses.nodePause()).isEmpty();
    now = NOON.plusSeconds(90);
    assertThat(check.run(0)).containsExactly(down);
  }

  @Test
  void aPauseIsDescribedWithItsEndAndReasonIfKnown() {
    assertThat(new Pause(Optional.empty(), "").describe("web is paused", NOON))
        .isEqualTo("web is paused");
    Pause open = new Pause(Optional.empty(), "new pump");
    assertThat(open.describe("web is paused", NOON)).isEqualTo("web is paused: new pump");
    assertThat(open.details(NOON)).isEqualTo("new pump");
    assertThat(new Pause(Optional.of(NOON), "new pump").describe("it is paused", NOON))
        .matches("it is paused until \\d\\d:\\d\\d: new pump");
  }
}
