package io.echofield.swarmkit.feature.carry;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.feature.transfer.model.TestNode;
import io.echofield.swarmkit.wire.carry.LoadedShipment;
import io.echofield.swarmkit.wire.carry.LoadedShipments;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParcelFeatureTest {
  @TempDir Path folder;

  @Test
  void aVansLoadIsShownBeforeTheFirstCommit() {
    TestNode node = new TestNode(folder);
    Author station = node.signer().author();
    LoadedShipment.Builder load =
        LoadedShipment.newBuilder()
            .setDestination(ProtoBytes.proto(station.bytes()))
            .setShipment("task/1")
            .setVan("van-1");
    new StateFile<>(FileTrees.REAL, folder.resolve("carry/loaded"), LoadedShipments.parser())
        .save(LoadedShipments.newBuilder().addShipments(load).build());

    Carriers started = new ParcelFeature(node, null, Set::of, null, null, Optional.empty());

    assertThat(started.carrying(station, "task/1"))
        .containsExactly(new Carriers.Loaded(Optional.of("van-1"), 0, false));
  }
}
