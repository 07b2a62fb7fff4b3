package io.echofield.swarmkit.feature.transfer.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.model.TestNode;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpoolTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"RUNNING, true", "FAILED, true", "DONE, false", "CANCELLED, false"})
  void anArrivalIsRememberedBeyondTheExpiryOfItsTask(TaskStatus status, boolean remembered)
      throws IOException {
    TestNode node = new TestNode(folder);
    Transfer fetch =
        new Transfer(
            node.put(1, node.signer().author(), folder, Bytes.EMPTY, 0, status).task(),
            TransferKind.GET);
    Spool spool = new Spool(folder);
    spool.open().close();
    spool.recordArrival(fetch, "");

    spool.drop(fetch.task().id(), Optional.of(fetch));
    assertThat(spool.arrivalMillis(fetch).isPresent()).isEqualTo(remembered);
    assertThat(spool.tasks()).hasSize(remembered ? 1 : 0);

    spool.drop(fetch.task().id(), Optional.empty());
    assertThat(spool.tasks()).isEmpty();
  }
}
