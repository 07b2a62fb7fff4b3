package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.QuarantinedStore;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Xodus checks only the newest file of a bucket, so this test damages an older one. */
@Needs.Time
class DamagedBrokerStoreIT {
  @TempDir Path folder;

  @Test
  void aBrokerWhoseOlderFileIsDamagedStartsEmpty() throws Exception {
    ChildBroker broker = new ChildBroker(Swarm.settings(folder, 0));
    Path bucket =
        folder.resolve("data/persistence/publish_payload_store/040500/publish_payload_store_0");
    try {
      try (Client writer = Client.node(broker.start(state -> {}).port(), "n1")) {
        for (int i = 0; FolderListing.of(bucket, "*.xd").size() < 2; i++) {
          assertThat(writer.publish("swarm/ledger/x/n1/" + i, "m".repeat(60_000), true)).isZero();
        }
      }
      broker.stop();
      Path oldest = Collections.min(FolderListing.of(bucket, "*.xd"));
      assertThat(oldest.toFile().setWritable(true)).isTrue();
      Files.write(oldest, new byte[(int) Files.size(oldest)]);

      try (Client client = Client.node(broker.start(state -> {}).port(), "n1")) {
        assertThat(QuarantinedStore.pathIn(folder)).exists();
        assertThat(client.publish("swarm/beacon/n1", "back", true)).isZero();
        assertThat(client.subscribe("swarm/#", 0)).isZero();
        await().until(() -> client.received().contains("swarm/beacon/n1=back"));
      }
    } finally {
      broker.stop();
    }
  }
}
