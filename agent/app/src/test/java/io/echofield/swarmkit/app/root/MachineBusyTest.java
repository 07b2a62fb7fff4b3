package io.echofield.swarmkit.app.root;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.PrecautionPolicy;
import io.echofield.swarmkit.remedy.RiskClass;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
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

  @Test
  void aRebootThatRootWillRefuseIsKnownBeforeTheWaitEnds() throws Exception {
    Action reboot = Action.of("reboot", "reboot", RiskClass.R2, Map.of(), List.of());
    Precautions usual = new PrecautionPolicy(new TreeMap<>()).precautions(reboot);
    MachineBusy young = busy(OptionalLong.of(2 * 60_000));
    assertThat(young.refusal(reboot, usual)).isEmpty();

    rebooted(Duration.ofMinutes(3));
    assertThat(young.refusal(reboot, usual)).hasValue("refused: the limit of reboot is 1 in 6h");
    assertThat(new MachineBusy(root, List.of(), OptionalLong::empty, false).refusal(reboot, usual))
        .as("a node beside the service")
        .isEmpty();

    rebooted(Duration.ofHours(6).minusMinutes(7));
    assertThat(young.refusal(reboot, usual)).as("the limit ends before the wait").isEmpty();

    rebooted(Duration.ofMinutes(3));
    Files.createFile(root.resolve("hold"));
    assertThat(young.refusal(reboot, usual)).as("deferred by the owner").isEmpty();
  }

  private void rebooted(Duration ago) throws Exception {
    Path counts = Files.createDirectories(root.resolve(RootUsageCounter.FOLDER));
    Files.writeString(counts.resolve("reboot"), Instant.now().minus(ago).toEpochMilli() + "\n");
  }

  private MachineBusy busy(OptionalLong uptimeMillis) {
    return new MachineBusy(root, List.of(root.resolve("hold")), () -> uptimeMillis, true);
  }
}
