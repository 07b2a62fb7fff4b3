package io.echofield.swarmkit.app.settings.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.fixtures.BrokerKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientKeyFaultsTest {
  @TempDir Path folder;

  @Test
  void filesThatNoNodeCanLoadAreFaultsAndMissingOnesObstacles() throws IOException {
    SettingsFixture machine = new SettingsFixture(folder);
    Path work = Files.createDirectories(machine.work);
    BrokerKeys van = BrokerKeys.generate(work, "van", "dns:van");
    var _ = BrokerKeys.generate(work, "other", "dns:other");
    String key = Files.readString(van.key());
    Files.writeString(work.resolve("both.pem"), key + Files.readString(van.certificate()));
    Files.writeString(work.resolve("locked.key"), key.replace("PRIVATE", "ENCRYPTED PRIVATE"));
    Files.writeString(work.resolve("cut.key"), key.substring(0, 60));
    machine.file(
        """
        links:
          - {name: good, mqtt: "mqtts://a", client_cert: van.pem, client_key: van.key}
          - {name: both, mqtt: "mqtts://b", client_cert: both.pem}
          - {name: later, mqtt: "mqtts://c", client_cert: van.pem, client_key: missing.key}
          - {name: other, mqtt: "mqtts://d", client_cert: van.pem, client_key: other.key}
          - {name: locked, mqtt: "mqtts://e", client_cert: van.pem, client_key: locked.key}
          - {name: cut, http: "https://f", client_cert: van.pem, client_key: cut.key}
          - {name: keyless, mqtt: "mqtts://g", client_cert: van.pem}
          - {name: swapped, mqtt: "mqtts://h", client_cert: van.key, client_key: van.pem}
        """);
    SettingsResult.Loaded loaded = machine.loaded(AgentFlags.none());

    assertThat(ClientKeyFaults.of(loaded.settings(), loaded.chosen()))
        .extracting(Fault::line)
        .satisfiesExactly(
            line -> assertThat(line).contains(":5:5: the link other ", "do not belong together"),
            line -> assertThat(line).contains(":6:5: ", "is encrypted with a password"),
            line -> assertThat(line).contains(":7:5: ", "holds a damaged private key"),
            line -> assertThat(line).contains(":8:5: ", "holds no private key"),
            line -> assertThat(line).contains(":9:5: ", "holds no certificate"));
    assertThat(loaded.obstacles()).singleElement().asString().contains("missing.key");
  }
}
