package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.data.delivery.FileLosses;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.status.SourceLoss;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restored or new base lacks of a source that was removed before. */
class RemovedFolderTest extends SourceStory {
  private Runnable older;

  /** Of the files after the backup, the station has deleted c and d, and still has e. */
  private void deliverAndRemoveSource() {
    delete(Deletion.after(300_000));
    take("a", "b");
    sim.run(400);
    older = sim.collected.backUp();
    take("c", "d");
    sim.run(400);
    take("e");
    sim.run(60);
    removeSource();
  }

  private void removeSource() {
    sim.sourceRemoved = true;
    sim.station.stop(false);
  }

  @CanIgnoreReturnValue
  private SourceReport retire(String... collectedFolders) throws IOException {
    sim.run(1);
    SourceReport report =
        RemovedFolder.report(sim.state, Set.of(collectedFolders)).setRetired(true).build();
    sim.report(CollectNote.newBuilder().setSource("camera").setReport(report).build());
    return report;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestoredBaseLacksItsFilesUntilANewerBackupIsPutBack(boolean keepsRegistry)
      throws IOException {
    sim.keepsRegistry = keepsRegistry;
    deliverAndRemoveSource();
    assertThat(retire().getDeliveredCount()).isEqualTo(3);
    assertThat(sim.receivedSources()).isEmpty();
    Runnable newer = sim.collected.backUp();

    sim.restoreBase(older);
    retire();
    retire();
    assertThat(lossesOnBase()).containsExactly("RESTORED 3 3..5");
    sim.restoreBase(newer);
    retire();
    assertThat(sim.receivedSources()).isEmpty();
    sim.replaceBase();
    retire();
    assertThat(lossesOnBase()).containsExactly("FORMER_DISK 5 1..5");
  }

  @Test
  void whatItSendsWhenItIsAddedAgainIsNoLoss() throws IOException {
    sim.keepsRegistry = true;
    deliverAndRemoveSource();
    sim.restoreBase(older);
    retire();
    assertThat(statusOnBase().losses()).allMatch(SourceLoss::canBeSentAgain);

    sim.sourceRemoved = false;
    sim.run(120);
    assertAllAtHome();
    assertThat(lossesOnBase()).containsExactly("RESTORED 2 3..4");
  }

  @Test
  void whatAnotherNameHasCollectedIsNoLossEvenAfterThatIsRemovedToo() throws IOException {
    deliverAndRemoveSource();
    retire("/camera");
    sim.restoreBase(older);
    retire();

    assertThat(lossesOnBase()).containsExactly("RESTORED 2 3..4");
  }

  @Test
  void aSeasonFitsIntoOneNoteAndGivesACloseEstimate() throws IOException {
    for (int piece = 1; piece <= 400; piece++) {
      write("p" + piece, sim.randomBytes(10));
      sim.run(40);
      if (piece == 150) {
        older = sim.collected.backUp();
      }
    }
    removeSource();
    sim.restoreBase(older);
    int hashBytes = Long.BYTES * FileLosses.HASHES_MAX;

    assertThat(retire().getSerializedSize() + hashBytes)
        .isLessThan(PieceTransport.NOTE_BYTES_MAX - 500);
    assertThat(statusOnBase().losses())
        .singleElement()
        .satisfies(loss -> assertThat(loss.extent().files()).isBetween(245L, 255L));
  }
}
