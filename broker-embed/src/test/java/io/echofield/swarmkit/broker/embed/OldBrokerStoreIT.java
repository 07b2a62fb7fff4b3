package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.QuarantinedStore;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The broker of release 0.4.0, HiveMQ 2025.5, wrote {@code store-2025.5.zip}. It has retained
 * messages in each bucket, because a hash of the topic decides where HiveMQ looks.
 */
@Needs.Time
@Gate
class OldBrokerStoreIT {
  private static final int MESSAGES = 40;
  private static final String TOPIC = "swarm/ledger/kept/n1/";

  @TempDir Path folder;

  @Test
  void eachRetainedMessageIsFoundByItsTopic() throws Exception {
    try (var zip = new ZipInputStream(getClass().getResourceAsStream("/store-2025.5.zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = folder.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
    List<String> stored =
        IntStream.range(0, MESSAGES).mapToObj(i -> TOPIC + i + "=message " + i).toList();
    ChildBroker broker = new ChildBroker(Swarm.settings(folder, 0));
    try (Client reader = Client.node(broker.start(_ -> {}).port(), "n2")) {
      assertThat(QuarantinedStore.pathIn(folder)).doesNotExist();
      for (int i = 0; i < MESSAGES; i++) {
        assertThat(reader.subscribe(TOPIC + i, 0)).isZero();
      }
      await()
          .untilAsserted(
              () -> assertThat(reader.received()).containsExactlyInAnyOrderElementsOf(stored));
    } finally {
      broker.stop();
    }
  }
}
