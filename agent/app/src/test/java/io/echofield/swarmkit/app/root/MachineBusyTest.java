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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineBusyTest {
  @TempDir private Path root;

  @Test
  void aMachineThatJustStartedIsNotRestarted() {
    MachineBusy young = busy(OptionalLong.of(9 * 60_000 + 59_999));
    assertThat(young.holdReason(true))
        .hasValue("this machine started 9 min ago; not before 10 min");
    assertThat(young.holdReason(false)).isEmpty();
    assertThat(busy(OptionalLong.of(10 * 60_000)).holdReason(true)).isEmpty();
    assertThat(busy(OptionalLong.empty()).holdReason(true)).isEmpty();
  }

  @Test
  void aHoldFileBlocksAllActions() throws Exception {
    MachineBusy busy = busy(OptionalLong.empty());
    assertThat(busy.holdReason(false)).isEmpty();
    Files.createFile(root.resolve("hold"));
    assertThat(busy.holdReason(false))
        .hasValue("held back while " + root.resolve("hold") + " exists");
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

  @Test
  void onlyALockOnThisDiskMeansThatPackagesAreInstalled() throws Exception {
    Path lock = Files.createDirectories(root.resolve("var/lib/dpkg")).resolve("lock");
    Object inode = Files.getAttribute(Files.createFile(lock), "unix:ino");
    Files.writeString(
        Files.createDirectories(root.resolve("proc/self")).resolve("mountinfo"),
        "22 1 254:17 / / rw,relatime - ext4 /dev/vda rw\n");
    String line = "1: POSIX  ADVISORY  WRITE 812 %s:%s 0 EOF\n";

    Files.writeString(root.resolve("proc/locks"), line.formatted("00:2f", inode));
    assertThat(busy(OptionalLong.empty()).holdReason(false)).as("a container's file").isEmpty();

    Files.writeString(root.resolve("proc/locks"), line.formatted("fe:11", inode));
    assertThat(busy(OptionalLong.empty()).holdReason(false))
        .hasValue("held back while packages are installed: " + lock + " is locked");
  }

  @ParameterizedTest
  @CsvSource({"1140, false", "15, false", "4, true", "0, true", "-60, false"})
  void aPlannedShutdownHoldsActionsOnlyInItsLastMinutes(int minutes, boolean held)
      throws Exception {
    long micros = Instant.now().plus(Duration.ofMinutes(minutes)).toEpochMilli() * 1_000;
    write("run/systemd/shutdown/scheduled", "USEC=" + micros + "\nWARN_WALL=1\nMODE=reboot\n");
    assertThat(busy(OptionalLong.empty()).holdReason(false).isPresent()).isEqualTo(held);
  }

  @Test
  void filesThatMayStayForEverHoldNothingBack() throws Exception {
    write("etc/nologin", "");
    write("run/systemd/shutdown/scheduled", "USEC=18446744073709551615\n");
    assertThat(busy(OptionalLong.empty()).holdReason(false)).isEmpty();
    write("run/nologin", "");
    assertThat(busy(OptionalLong.empty()).holdReason(false)).isPresent();
  }

  private void write(String file, String text) throws Exception {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private void rebooted(Duration ago) throws Exception {
    Path counts = Files.createDirectories(root.resolve(RootUsageCounter.FOLDER));
    Files.writeString(counts.resolve("reboot"), Instant.now().minus(ago).toEpochMilli() + "\n");
  }

  private MachineBusy busy(OptionalLong uptimeMillis) {
    return new MachineBusy(root, List.of(root.resolve("hold")), () -> uptimeMillis, true);
  }
}
