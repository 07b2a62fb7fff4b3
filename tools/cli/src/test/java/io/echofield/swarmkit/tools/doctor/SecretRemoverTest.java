package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretRemoverTest {
  private static final String KEY = "0123456789abcdef".repeat(4);
  private static final String HASH = "fedcba9876543210".repeat(4);

  @TempDir private Path folder;

  @Test
  void removesTheSecretsOfTheNodesFiles() throws IOException {
    write("keys/swarm.key", "swarm-name: north-sea-rovers\nswarm-key: " + KEY + "\n");
    write("keys/broker.accounts", "home-assistant\t" + HASH + "\tr:homeassistant/#\n");
    write("keys/broker.password", "h4KxsMPassword-of-Broker");
    write("http.token", "only-for-commands-1");
    write("page", "only-for-the-page-2\n18481\n");

    String text =
        String.join(" ", KEY, HASH, "h4KxsMPassword-of-Broker", "only-for-commands-1", "18481");
    assertThat(SecretRemover.of(folder).redact(text + " only-for-the-page-2"))
        .isEqualTo("(secret) (secret) (secret) (secret) 18481 (secret)");
  }

  @Test
  void keepsNamesDatesAndTaskIds() throws IOException {
    String told =
        "north-sea-rovers home-assistant weather-station-12 homeassistant/status configuration"
            + " 2026-12-20T22:30:19.099Z collect-diagnostics 3f2a9c0d1e2f3a4b5c6d7e8f90a1b2c3";
    write("keys/swarm.key", "swarm-name: north-sea-rovers\nswarm-key: " + KEY + "\n");
    write("keys/broker.accounts", "home-assistant\t" + HASH + "\tr:homeassistant/status\n");
    write("keys/roster.bin", "weather-station-12");
    write("fleet.yaml", "# They hold beside the configuration.\nnode_id: weather-station-12\n");
    write("broker/data/persistence/retained_messages/0.xd", told);

    assertThat(SecretRemover.of(folder).redact(told)).isEqualTo(told);
  }

  @Test
  void aNodeWithoutDataHasNoSecrets() throws IOException {
    assertThat(SecretRemover.of(folder.resolve("none")).redact("all is well"))
        .isEqualTo("all is well");
  }

  private void write(String file, String text) throws IOException {
    Path path = folder.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }
}
