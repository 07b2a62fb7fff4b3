package io.echofield.swarmkit.feature.carry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DriveAccessTest {
  private final CompletableFuture<String> answer = new CompletableFuture<>();
  private DriveAccess access;
  private int looks;

  @AfterEach
  void endTheWork() {
    answer.complete("");
  }

  @Test
  void aDriveWithoutProgressIsHung() {
    access = new DriveAccess(0, () -> looks++);

    assertThatThrownBy(() -> access.call(answer::join))
        .isInstanceOf(DriveAccess.HungException.class);
    assertThat(looks).isEqualTo(DriveAccess.SILENT_LOOKS_MAX);
  }

  @Test
  void aSlowDriveMayTakeAnyTime() throws IOException {
    access = new DriveAccess(0, this::progressSlowly);

    assertThat(access.call(answer::join)).isEqualTo("read");
  }

  @Test
  void aLinkMayWaitAsLongAsACall() throws IOException {
    access = new DriveAccess(1_000, () -> {});

    access.requireAnswer(45_000);
    assertThatThrownBy(() -> access.requireAnswer(50_000))
        .isInstanceOf(DriveAccess.HungException.class);
  }

  /** Makes progress at the last moment each time, and answers after ten such steps. */
  private void progressSlowly() {
    looks++;
    if (looks >= 10 * DriveAccess.SILENT_LOOKS_MAX) {
      answer.complete("read");
    }
    if (looks % DriveAccess.SILENT_LOOKS_MAX == 0) {
      access.onProgress();
    }
  }
}
