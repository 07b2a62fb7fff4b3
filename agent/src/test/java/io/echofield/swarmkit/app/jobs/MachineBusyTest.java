package io.echofield.swarmkit.app.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineBusyTest {
  @TempDir private Path root;

  @Test
  void aMachineThatJustStartedIsNotRestarted() {
    MachineBusy young = busy(OptionalLong.of(9 * 60_000 + 59_999));
    assertThat(young.held(true)).hasValue("this machine started 9 min ago; not before 10 min");
    assertThat(young.held(false)).isEmpty();
    assertThat(busy(OptionalLong.of(10 * 60_000)).held(true)).isEmpty();
    assertThat(busy(OptionalLong.empty()).held(true)).isEmpty();
  }

  @Test
  void aHoldFileBlocksAllActions() throws Exception {
    MachineBusy busy = busy(OptionalLong.empty());
    assertThat(busy.held(false)).isEmpty();
    Files.createFile(root.resolve("hold"));
    assertThat(busy.held(false)).hasValue("held back while " + root.resolve("hold") + " exists");
  }

  private MachineBusy busy(OptionalLong uptimeMillis) {
    return new MachineBusy(root, List.of(root.resolve("hold")), () -> uptimeMillis);
  }
}
