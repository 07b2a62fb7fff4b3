package io.echofield.swarmkit.feature.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradeGuardTest {
  @Test
  void aFailedRollbackIsAProblemUntilItsFileIsRemoved(@TempDir Path root) throws IOException {
    UpgradeGuard guard = new UpgradeGuard(root);
    Path folder = Files.createDirectories(root.resolve("var/lib/echofield-upgrade"));
    Path file = Files.writeString(folder.resolve("rollback-failed"), "0.4.0\n");
    assertThat(guard.problem())
        .contains(UpgradeProblem.ROLLBACK_FAILED.reason().with("version", "0.4.0"));
    Files.delete(file);
    assertThat(guard.problem()).isEmpty();
  }
}
