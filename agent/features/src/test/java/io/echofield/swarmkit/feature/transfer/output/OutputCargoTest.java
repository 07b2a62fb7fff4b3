package io.echofield.swarmkit.feature.transfer.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.transfer.model.TestNode;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputCargoTest {
  @TempDir Path folder;
  private TestNode station;
  private TestNode base;
  private Optional<TaskView> task;
  private String attempt;

  @BeforeEach
  void beginTask() throws IOException {
    station = new TestNode(Files.createDirectory(folder.resolve("station")));
    base =
        new TestNode(
            Files.createDirectory(folder.resolve("base")),
            Ed25519Signer.generate(new SplittableRandom(2)));
    setStatus(TaskStatus.RUNNING);
    attempt = TaskOutputs.latestAttemptName(task.orElseThrow());
    start(station).add(attempt, base.signer().author());
  }

  /** Without parameters, the task is no transfer. */
  private void setStatus(TaskStatus status) {
    task = Optional.of(station.put(1, base.signer().author(), Map.of(), status).task());
  }

  private OutputCargo start(TestNode node) {
    return new OutputCargo(node, new OutputTexts(node, null, log -> false, null), id -> task);
  }

  private void print() throws IOException {
    new TaskOutputs(station.dataDir()).write(attempt, new TaskOutputs.Output("all of it"));
  }

  private static void carry(Cargo from, TestNode origin, Cargo to) throws IOException {
    Shipment shipment = from.shipments().get(0);
    Bytes status = shipment.status().orElseThrow();
    Parcel parcel =
        new Parcel(
            origin.signer().author(),
            shipment.heading().destination(),
            shipment.heading().name(),
            0,
            0,
            status.size(),
            Bytes.EMPTY,
            0);
    assertThat(to.unload(parcel, Manifest.readable(status))).isTrue();
  }

  @Test
  @Shows("Y-30")
  void anOutputTravelsOverRestartsUntilItsReceiptArrives() throws IOException {
    assertThat(start(station).shipments().get(0).status()).as("while it runs").isEmpty();
    print();
    carry(start(station), station, start(base));
    assertThat(new TaskOutputs(base.dataDir()).read(attempt))
        .contains(new TaskOutputs.Output("all of it"));

    OutputCargo home = start(base);
    carry(start(station), station, home);
    carry(home, base, start(station));
    home.refresh();

    assertThat(start(station).shipments()).isEmpty();
    assertThat(home.shipments()).isEmpty();
  }

  @Test
  @Shows("Y-30")
  void onlyTheTasksMachineCanSupplyItsOutput() throws IOException {
    print();
    carry(
        start(station),
        new TestNode(folder, Ed25519Signer.generate(new SplittableRandom(3))),
        start(base));

    assertThat(new TaskOutputs(base.dataDir()).read(attempt)).isEmpty();
  }

  @ParameterizedTest(name = "forgotten: {0}")
  @ValueSource(booleans = {false, true})
  void nothingTravelsIfTheLedgerHasItAllOrHasForgottenTheTask(boolean isForgotten)
      throws IOException {
    print();
    setStatus(TaskStatus.DONE);
    task = isForgotten ? Optional.empty() : task;

    assertThat(start(station).shipments().get(0).status()).isEmpty();
    assertThat(start(station).shipments()).isEmpty();
  }
}
