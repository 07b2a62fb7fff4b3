package io.echofield.swarmkit.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.NodeProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineFactsTest {
  @Test
  void readsTheSystemAndTheBootWhereTheMachineHasThem(@TempDir Path root) throws IOException {
    assertThat(new MachineFacts(root).get().startSeconds()).isZero();
    Files.writeString(
        Files.createDirectory(root.resolve("proc")).resolve("uptime"), "86400.51 9.00\n");
    Files.writeString(
        Files.createDirectory(root.resolve("etc")).resolve("os-release"),
        "NAME=Debian\nPRETTY_NAME=\"Debian 12 (bookworm)\"\n");
    NodeProfile.Machine facts = new MachineFacts(root).get();
    assertThat(facts.startSeconds()).isEqualTo(86_400);
    assertThat(facts.system()).startsWith("Debian 12 (bookworm), ");
  }
}
